// The page behind a call's link. It needs no account: a cookie remembers the receipts of this browser's pledges.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { WithdrawPledge, ConfirmPledge } from '#defence/calls-for-help/call.commands.ts';
import {
  toPublicBoard,
  callByLink,
  callRejections,
  callsView,
  callLinkPath,
  pledgeByReceipt,
  PLEDGES_AN_HOUR,
  listPledges,
  createPledgeReceipt,
  type Link,
} from '#defence/calls-for-help';
import { Acting, Command, cookieHeader, HourlyLimits, Public, PublicUrl, Secrets, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { PublicCallPage } from './call.page.tsx';
import { loadOccasionDetails } from './occasions.ts';
import { isOwnPledge, readPledgeForm } from './pledge.form.tsx';
import { describeCallStatus } from './wording.ts';

const COOKIE = 'pledges';
const MAX_REMEMBERED = 20;
const REMEMBERED_SECONDS = 90 * 86_400;

const readLinkParams = ({ params: { call = '', code = '' } }: Visit): Link => ({ call, code });

const receiptsFromCookie = (visit: Visit): string[] =>
  (visit.cookie(COOKIE)?.match(/[0-9a-f.-]+/g) ?? []).slice(-MAX_REMEMBERED);

@Controller('help/:call/:code')
export class CallLinkPages {
  constructor(
    private readonly forms: Forms,
    private readonly hourly: HourlyLimits,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async board(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(callsView);
    const seen = callByLink(tables, this.secrets, readLinkParams(visit), visit.now);
    const call = seen.key;
    const link = callLinkPath(this.secrets, seen.key);
    const asked = visit.params['receipt'];
    const byAccount = visit.viewer.linked
      ? listPledges(tables, call, visit.now).filter((one) => isOwnPledge(visit, one))
      : [];
    const receipts = new Set([
      ...receiptsFromCookie(visit),
      ...byAccount.map(({ key }) => createPledgeReceipt(this.secrets, key)),
      ...(asked === undefined ? [] : [asked]),
    ]);
    const own = [...receipts].flatMap((receipt) => {
      const pledge = pledgeByReceipt(tables, this.secrets, { call, receipt }, visit.now);
      if (!pledge && receipt === asked) throw callRejections.NoSuchPledge();
      return pledge ? [{ pledge, path: `${link}/pledges/${receipt}` }] : [];
    });
    // People with the link may not be members. They are told a gathering's start and place, which are public, and nothing
    // else about the incident, gathering or rally.
    const gathering = seen.occasion === 'gathering' ? await loadOccasionDetails(visit, seen) : undefined;
    const board = toPublicBoard(seen);
    const main = PublicCallPage({ visit, board, link, own, cause: gathering });
    const preview = { url: this.site.url + link, description: describeCallStatus(visit, board) };
    return this.pages.show(visit, { title: seen.title, scripts: ['share'], preview, main });
  }

  @Page('pledges/:receipt')
  own(@Visiting() visit: Visit): Promise<Html> {
    return this.board(visit);
  }

  @Form('pledges', 'board')
  @Public()
  async pledge(@Visiting() visit: Visit, @Req() request: FastifyRequest, @Acting() acting: Acting): Promise<SeeOther> {
    this.hourly.take('pledge', request, PLEDGES_AN_HOUR);
    const command = await readPledgeForm(visit, request, readLinkParams(visit));
    const receipts = receiptsFromCookie(visit);
    // Redirect to the call's page, not the pledge's own page. People share the URL they are on, and the pledge's URL
    // would let anybody withdraw the pledge.
    const { location } = await this.forms.carryOut(command, acting, ({ id }) => {
      receipts.push(createPledgeReceipt(this.secrets, id as string));
      return callLinkPath(this.secrets, command.call);
    });
    if (visit.viewer.linked) return new SeeOther(location);
    return new SeeOther(location, cookieHeader(request, COOKIE, receipts.join('_'), REMEMBERED_SECONDS));
  }

  @Form('pledges/:receipt/withdrawal', 'own')
  @Public()
  withdraw(
    @Command(WithdrawPledge) command: WithdrawPledge,
    @Acting() acting: Acting,
    @Visiting() { viewer }: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, this.pathAfterAnswer(viewer, command));
  }

  @Form('pledges/:receipt/confirmation', 'own')
  @Public()
  confirm(
    @Command(ConfirmPledge) command: ConfirmPledge,
    @Acting() acting: Acting,
    @Visiting() { viewer }: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, this.pathAfterAnswer(viewer, command));
  }

  private pathAfterAnswer({ member }: Visit['viewer'], { call, receipt }: WithdrawPledge | ConfirmPledge): string {
    return member ? `/calls-for-help/${call}` : `${callLinkPath(this.secrets, call)}/pledges/${receipt}`;
  }
}
