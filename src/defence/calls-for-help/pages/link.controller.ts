// The page behind a call's link. It needs no account: a cookie remembers the receipts of this browser's pledges.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { WithdrawPledge } from '../call.commands.ts';
import {
  boardOf,
  callByLink,
  callRejections,
  callsView,
  linkPath,
  pledgeByReceipt,
  PLEDGES_AN_HOUR,
  pledgesTo,
  receiptOf,
  type Link,
} from '../index.ts';
import { Acting, Command, cookieHeader, HourlyLimits, Public, Secrets, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { LinkPage } from './call.page.tsx';
import { describeCause } from './occasions.ts';
import { isOwnPledge, readPledgeForm } from './pledge.form.tsx';

const COOKIE = 'pledges';
const MOST_REMEMBERED = 20;
const REMEMBERED_SECONDS = 90 * 86_400;

const linkOf = ({ params: { call = '', code = '' } }: Visit): Link => ({ call, code });

const receiptsFromCookie = (visit: Visit): string[] =>
  (visit.cookie(COOKIE)?.match(/[0-9a-f.-]+/g) ?? []).slice(-MOST_REMEMBERED);

@Controller('help/:call/:code')
export class CallLinkPages {
  constructor(
    private readonly forms: Forms,
    private readonly hourly: HourlyLimits,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
  ) {}

  @Page('')
  async board(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(callsView);
    const seen = callByLink(tables, this.secrets, linkOf(visit), visit.now);
    const [call, link, asked] = [seen.key, linkPath(this.secrets, seen.key), visit.params['receipt']];
    const byAccount = visit.viewer.linked
      ? pledgesTo(tables, call, visit.now).filter((one) => isOwnPledge(visit, one))
      : [];
    const receipts = new Set([
      ...receiptsFromCookie(visit),
      ...byAccount.map(({ key }) => receiptOf(this.secrets, key)),
      ...(asked === undefined ? [] : [asked]),
    ]);
    const own = [...receipts].flatMap((receipt) => {
      const pledge = pledgeByReceipt(tables, this.secrets, { call, receipt }, visit.now);
      if (!pledge && receipt === asked) throw callRejections.NoSuchPledge();
      return pledge ? [{ pledge, path: `${link}/pledges/${receipt}` }] : [];
    });
    // Show only the gathering's start time, which is public. Everything else about the occasion stays hidden.
    const from = seen.occasion === 'gathering' ? (await describeCause(visit, seen))?.from : undefined;
    const main = LinkPage({ visit, board: boardOf(seen), link, own, from });
    return this.pages.show(visit, { title: seen.title, scripts: ['share'], main });
  }

  @Page('pledges/:receipt')
  own(@Visiting() visit: Visit): Promise<Html> {
    return this.board(visit);
  }

  @Form('pledges', 'board')
  @Public()
  async pledge(@Visiting() visit: Visit, @Req() request: FastifyRequest, @Acting() acting: Acting): Promise<SeeOther> {
    this.hourly.take('pledge', request, PLEDGES_AN_HOUR);
    const command = await readPledgeForm(visit, request, linkOf(visit));
    const receipts = receiptsFromCookie(visit);
    // Do not redirect to the pledge's own page: people share the URL they are on, and that one lets anybody withdraw
    // the pledge.
    const { location } = await this.forms.carryOut(command, acting, ({ id }) => {
      receipts.push(receiptOf(this.secrets, id as string));
      return linkPath(this.secrets, command.call);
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
    const { call, receipt } = command;
    const next = viewer.member ? `/calls-for-help/${call}` : `${linkPath(this.secrets, call)}/pledges/${receipt}`;
    return this.forms.carryOut(command, acting, next);
  }
}
