import { CommandHandler } from '@nestjs/cqrs';
import { loadViewer } from '#community';
import { DeciderHandler } from '#http';
import { isUuid, type Act } from '#kernel';
import { handles, type Load } from '#runtime';
import {
  ChangeCallForHelp,
  ConfirmPledge,
  EndCallForHelp,
  MarkPledgeArrived,
  OpenCallForHelp,
  PledgeHelp,
  ReleasePledge,
  RemovePledge,
  WithdrawPledge,
} from './call.commands.ts';
import { callStream } from './call.events.ts';
import type { Call } from './call.ts';
import { openCallDecider, organiseCallDecider } from './call.decider.ts';
import { isCallCode, pledgeIdFromReceipt } from './links.ts';
import { isCalledOff, whyCannotCallForHelp, loadMoves } from './occasion.ts';
import { confirmPledgeDecider, pledgeDecider, releasePledgeDecider, withdrawPledgeDecider } from './pledge.decider.ts';

const streamForCommand = ({ call }: { readonly call: string }): string => callStream(call);

const loadOrganiserContext = (_: object, load: Load, { actor, now }: Act, state: Call) => ({
  viewer: loadViewer(actor, load, now),
  isCalledOff: state.status !== 'absent' && isCalledOff(state, load),
});

const loadOccasionContext = (state: Call, load: Load) => ({
  isCalledOff: state.status !== 'absent' && isCalledOff(state, load),
  moves: loadMoves(state, load),
});

@CommandHandler(OpenCallForHelp)
export class OpenCallForHelpHandler extends DeciderHandler(openCallDecider, OpenCallForHelp, {
  stream: (_, act) => callStream(act.newId()),
  context: (command, load, { actor, now }) => ({
    obstacle: whyCannotCallForHelp(command, loadViewer(actor, load, now), load, now),
  }),
}) {}

@CommandHandler(ChangeCallForHelp)
export class ChangeCallForHelpHandler extends DeciderHandler(organiseCallDecider, ChangeCallForHelp, {
  stream: streamForCommand,
  context: loadOrganiserContext,
}) {}

@CommandHandler(EndCallForHelp)
export class EndCallForHelpHandler extends DeciderHandler(organiseCallDecider, EndCallForHelp, {
  stream: streamForCommand,
  context: loadOrganiserContext,
}) {}

@CommandHandler(MarkPledgeArrived)
export class MarkPledgeArrivedHandler extends DeciderHandler(organiseCallDecider, MarkPledgeArrived, {
  stream: streamForCommand,
  context: loadOrganiserContext,
}) {}

@CommandHandler(RemovePledge)
export class RemovePledgeHandler extends DeciderHandler(organiseCallDecider, RemovePledge, {
  stream: streamForCommand,
  context: loadOrganiserContext,
}) {}

@CommandHandler(PledgeHelp)
export class PledgeHelpHandler extends DeciderHandler(pledgeDecider, PledgeHelp, {
  stream: streamForCommand,
  context: ({ call, code }, load, { actor, now }, state) => ({
    hasLink: isCallCode(load, call, code),
    hasAccount: isUuid(actor) && loadViewer(actor, load, now).linked,
    ...loadOccasionContext(state, load),
  }),
}) {}

@CommandHandler(ConfirmPledge)
export class ConfirmPledgeHandler extends DeciderHandler(confirmPledgeDecider, ConfirmPledge, {
  stream: streamForCommand,
  context: ({ call, code, receipt }, load, _, state) => ({
    hasLink: isCallCode(load, call, code),
    pledge: pledgeIdFromReceipt(load, receipt),
    ...loadOccasionContext(state, load),
  }),
}) {}

@CommandHandler(WithdrawPledge)
export class WithdrawPledgeHandler extends DeciderHandler(withdrawPledgeDecider, WithdrawPledge, {
  stream: streamForCommand,
  context: ({ call, code, receipt }, load) => ({
    hasLink: isCallCode(load, call, code),
    pledge: pledgeIdFromReceipt(load, receipt),
  }),
}) {}

export const serviceCommands = [handles(releasePledgeDecider, [ReleasePledge], { stream: streamForCommand })];
