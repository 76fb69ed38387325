// Command handlers for calls for help.
import { CommandHandler } from '@nestjs/cqrs';
import { viewerOf } from '#community';
import { DeciderHandler } from '#http';
import { isUuid, type Act } from '#kernel';
import type { Load } from '#runtime';
import {
  ChangeCallForHelp,
  EndCallForHelp,
  MarkPledgeArrived,
  OpenCallForHelp,
  PledgeHelp,
  RemovePledge,
  WithdrawPledge,
} from './call.commands.ts';
import { callStream } from './call.events.ts';
import type { Call } from './call.ts';
import { openCallDecider, organiseCallDecider } from './call.decider.ts';
import { isCallCode, pledgeIdFromReceipt } from './links.ts';
import { isCalledOff, whyCannotCallForHelp } from './occasion.ts';
import { pledgeDecider, withdrawPledgeDecider } from './pledge.decider.ts';

const stream = ({ call }: { readonly call: string }): string => callStream(call);

const context = (_: object, load: Load, { actor, now }: Act, state: Call) => ({
  viewer: viewerOf(actor, load, now),
  isCalledOff: state.status !== 'absent' && isCalledOff(state, load),
});

@CommandHandler(OpenCallForHelp)
export class OpenCallForHelpHandler extends DeciderHandler(openCallDecider, OpenCallForHelp, {
  stream: (_, act) => callStream(act.newId()),
  context: (command, load, { actor, now }) => ({
    obstacle: whyCannotCallForHelp(command, viewerOf(actor, load, now), load, now),
  }),
}) {}

@CommandHandler(ChangeCallForHelp)
export class ChangeCallForHelpHandler extends DeciderHandler(organiseCallDecider, ChangeCallForHelp, {
  stream,
  context,
}) {}

@CommandHandler(EndCallForHelp)
export class EndCallForHelpHandler extends DeciderHandler(organiseCallDecider, EndCallForHelp, { stream, context }) {}

@CommandHandler(MarkPledgeArrived)
export class MarkPledgeArrivedHandler extends DeciderHandler(organiseCallDecider, MarkPledgeArrived, {
  stream,
  context,
}) {}

@CommandHandler(RemovePledge)
export class RemovePledgeHandler extends DeciderHandler(organiseCallDecider, RemovePledge, { stream, context }) {}

@CommandHandler(PledgeHelp)
export class PledgeHelpHandler extends DeciderHandler(pledgeDecider, PledgeHelp, {
  stream,
  context: ({ call, code }, load, { actor, now }, state) => ({
    hasLink: isCallCode(load, call, code),
    hasAccount: isUuid(actor) && viewerOf(actor, load, now).linked,
    isCalledOff: state.status !== 'absent' && isCalledOff(state, load),
  }),
}) {}

@CommandHandler(WithdrawPledge)
export class WithdrawPledgeHandler extends DeciderHandler(withdrawPledgeDecider, WithdrawPledge, {
  stream,
  context: ({ call, code, receipt }, load) => ({
    hasLink: isCallCode(load, call, code),
    pledge: pledgeIdFromReceipt(load, receipt),
  }),
}) {}
