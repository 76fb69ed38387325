// Routes for anybody who has the link of a call for help.
import { Controller, Get, Post, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  HourlyLimits,
  LogReader,
  momentOf,
  PathId,
  Public,
  Reading,
  Rejects,
  Secrets,
  ServiceClock,
  timeDependentAnswer,
  Views,
} from '#http';
import { PledgeHelp, WithdrawPledge, ConfirmPledge } from './call.commands.ts';
import { toPublicBoard, callByLink, pledgeByReceipt } from './calls.queries.ts';
import { board, ownPledge, PledgeAnswer } from './calls.schemas.ts';
import { callsView } from './calls.view.ts';
import { isCallCode, createPledgeReceipt } from './links.ts';
import { callRejections, PLEDGES_AN_HOUR } from './rejections.ts';

const CallIdParam = () => PathId('call', 'The call’s id.');
const LinkCodeParam = () => PathId('code', 'The secret part of the call’s link.');

@Controller('help/:call/:code')
export class CallLinkController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    private readonly hourly: HourlyLimits,
  ) {}

  @Get()
  @Public()
  @Describes('Get a call for help by its shared link', 'Shows only the needs and what the organiser wrote.')
  @Answers('HelpBoard', board)
  @Rejects('NoSuchCall')
  async board(@CallIdParam() call: string, @LinkCodeParam() code: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(callsView, at);
    const now = momentOf(at, this.log, this.clock);
    return timeDependentAnswer(position, toPublicBoard(callByLink(tables, this.secrets, { call, code }, now)));
  }

  @Post('pledges')
  @Public()
  @Describes('Pledge help', `For anybody with the link. One IP address can pledge ${PLEDGES_AN_HOUR} times an hour.`)
  @Creates()
  @Answers(PledgeAnswer)
  @Rejects(
    'NoSuchCall',
    'CallEnded',
    'NoSuchNeed',
    'EnoughPledged',
    'PledgeTooLarge',
    'PledgeNotInTime',
    'HelperNeedsName',
    'TooManyPledges',
  )
  async pledge(
    @Command(PledgeHelp) command: PledgeHelp,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<PledgeAnswer> {
    this.hourly.take('pledge', request, PLEDGES_AN_HOUR);
    const done = await this.commands.run(command, acting);
    return new PledgeAnswer(done, createPledgeReceipt(this.secrets, done.id as string));
  }

  @Get('pledges/:receipt')
  @Public()
  @Describes('Get your pledge by its receipt')
  @Answers('OwnPledge', ownPledge)
  @Rejects('NoSuchPledge')
  async own(
    @CallIdParam() call: string,
    @LinkCodeParam() code: string,
    @PathId('receipt', 'The receipt that you got for the pledge.') receipt: string,
    @Reading() at: Reading,
  ) {
    const { position, tables } = await this.views.read(callsView, at);
    const found = pledgeByReceipt(tables, this.secrets, { call, receipt }, momentOf(at, this.log, this.clock));
    if (!found || !isCallCode(this.secrets, call, code)) throw callRejections.NoSuchPledge();
    const { need, amount, dueAt } = found;
    return timeDependentAnswer(position, { need, amount, dueAt, state: found.state });
  }

  @Post('pledges/:receipt/confirmation')
  @Public()
  @Describes('Say that you are still coming', 'For a pledge that is `unconfirmed`, because its gathering has moved.')
  @Rejects('NoSuchCall', 'NoSuchPledge', 'CallEnded', 'PledgeCountsAlready')
  confirm(@Command(ConfirmPledge) command: ConfirmPledge, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('pledges/:receipt/withdrawal')
  @Public()
  @Describes('Withdraw your pledge', 'What you pledged counts as missing again.')
  @Rejects('NoSuchCall', 'NoSuchPledge', 'PledgeArrivedAlready')
  withdraw(@Command(WithdrawPledge) command: WithdrawPledge, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
