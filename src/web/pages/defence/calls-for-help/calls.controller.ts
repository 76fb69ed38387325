// Members' pages for calls for help.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { toPageOptions, readPageOfDecisions } from '#runtime';
import { MarkPledgeArrived } from '#defence/calls-for-help/call.commands.ts';
import {
  callLinkCode,
  callsView,
  listCalls,
  callLinkPath,
  listPledges,
  listRunningCalls,
  createPledgeReceipt,
  type PledgeRow,
} from '#defence/calls-for-help';
import { mandatesView } from '#governance';
import { Acting, Command, ForLinkedPersons, Secrets, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { requireCall } from './call.forms.ts';
import { CallPage } from './call.page.tsx';
import { CallListPage } from './list.page.tsx';
import { listAvailableOccasions, loadOccasionDetails } from './occasions.ts';
import { isOwnPledge, readPledgeForm } from './pledge.form.tsx';
import { assertMembersOnly } from '#community';
import { mayPropose } from '#web/pages/governance/proposals/proposing/links.ts';
import { maySee, seesAllDecisions, seesDecision } from '#kernel';

const ROWS = 12;

@Controller('calls-for-help')
export class CallPages {
  constructor(
    private readonly forms: Forms,
    private readonly histories: Histories,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query, now } = visit;
    // Calls that were decided by a vote are as public as decisions are. The others are for members.
    if (!seesAllDecisions(viewer)) assertMembersOnly(viewer);
    const tables = maySee(viewer, ['community']) ? await visit.read(callsView) : undefined;
    const { rally } = await visit.read(mandatesView);
    const voted = readPageOfDecisions(viewer, (later) =>
      rally.list({ ...toPageOptions({ after: query['voted'] || undefined, limit: ROWS }, later), order: 'newest' }),
    );
    const subjects = [
      ...(tables ? listRunningCalls(tables, now) : []).map(({ key, occasion, subject }) =>
        occasion === 'rally' ? subject : key,
      ),
      ...rally
        .list({ order: 'newest' })
        .rows.flatMap(({ key, until }) => (now < until && seesDecision(viewer, key) ? key : [])),
    ];
    const main = CallListPage({
      visit,
      running: new Set(subjects).size,
      calls: tables ? listCalls(tables, now, { after: query['cursor'] || undefined, limit: ROWS }) : { rows: [] },
      voted,
      causes: mayPropose(visit) ? await listAvailableOccasions(visit) : [],
    });
    return this.pages.show(visit, { title: visit.words.callsForHelp.title, main });
  }

  @Page(':call')
  async one(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const board = await requireCall(visit);
    const link = callLinkPath(this.secrets, board.key);
    const cause = await loadOccasionDetails(visit, board);
    const tables = await visit.read(callsView);
    const pledges = listPledges(tables, board.key, visit.now);
    const all = board.state === 'ended' ? [] : [...tables.pledge.scan({ call: board.key })];
    const released = all.filter(({ key }) => tables.released.get(key));
    const pathOf = ({ key }: PledgeRow): string => `${link}/pledges/${createPledgeReceipt(this.secrets, key)}`;
    const own = pledges
      .filter((pledge) => isOwnPledge(visit, pledge))
      .map((pledge) => ({ pledge, path: pathOf(pledge) }));
    return this.pages.show(visit, {
      title: board.title,
      scripts: ['share'],
      replay: await this.histories.loadReplayControls(visit, board.key),
      main: CallPage({ visit, board, link, cause, pledges, released, own, pathOf }),
    });
  }

  @Form(':call/pledges', 'one')
  @ForLinkedPersons()
  async pledge(@Visiting() visit: Visit, @Req() request: FastifyRequest, @Acting() acting: Acting): Promise<SeeOther> {
    const { key: call, href } = await requireCall(visit);
    const command = await readPledgeForm(visit, request, { call, code: callLinkCode(this.secrets, call) });
    return this.forms.carryOut(command, acting, href);
  }

  @Form(':call/pledges/:pledge/arrival', 'one')
  @ForLinkedPersons()
  arrived(@Command(MarkPledgeArrived) command: MarkPledgeArrived, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/calls-for-help/${command.call}#pledges`);
  }
}
