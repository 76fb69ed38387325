import { CommandHandler } from '@nestjs/cqrs';
import { CHARTER_STREAM, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { incidentFold, incidentStream } from '../incidents/index.ts';
import { escalationDecider, loadEscalation } from './escalation.ts';
import { liftHoldDecider, orderHoldDecider } from './hold.decider.ts';
import {
  AddIncidentTask,
  CorrectIncidentTask,
  EscalateAlarms,
  FinishIncidentTask,
  GiveBackIncidentTask,
  LiftHold,
  OrderHold,
  ReleaseResponder,
  ReopenOverdueTasks,
  ReportOnIncidentTask,
  SetCountdown,
  SetOutForIncident,
  StopCountdown,
  TakeIncidentTask,
  TurnBackFromIncident,
} from './response.commands.ts';
import { resendingCommands } from './resending.ts';
import { responseStream } from './response.events.ts';
import { responseDecider } from './response.ts';

type OnIncident = { readonly incident: string };

const loadResponseContext = ({ incident }: OnIncident, load: Load, { actor }: Act) => ({
  incident: load(incidentFold, incidentStream(incident)),
  escalation: loadEscalation(incident, load),
  membership: load(membership, memberStream(actor)),
});

const streams = { stream: ({ incident }: OnIncident) => responseStream(incident), context: loadResponseContext };

@CommandHandler(SetOutForIncident)
export class SetOutForIncidentHandler extends DeciderHandler(responseDecider, SetOutForIncident, streams) {}

@CommandHandler(TurnBackFromIncident)
export class TurnBackFromIncidentHandler extends DeciderHandler(responseDecider, TurnBackFromIncident, streams) {}

@CommandHandler(SetCountdown)
export class SetCountdownHandler extends DeciderHandler(responseDecider, SetCountdown, streams) {}

@CommandHandler(StopCountdown)
export class StopCountdownHandler extends DeciderHandler(responseDecider, StopCountdown, streams) {}

@CommandHandler(AddIncidentTask)
export class AddIncidentTaskHandler extends DeciderHandler(responseDecider, AddIncidentTask, streams) {}

@CommandHandler(CorrectIncidentTask)
export class CorrectIncidentTaskHandler extends DeciderHandler(responseDecider, CorrectIncidentTask, streams) {}

@CommandHandler(TakeIncidentTask)
export class TakeIncidentTaskHandler extends DeciderHandler(responseDecider, TakeIncidentTask, streams) {}

@CommandHandler(ReportOnIncidentTask)
export class ReportOnIncidentTaskHandler extends DeciderHandler(responseDecider, ReportOnIncidentTask, streams) {}

@CommandHandler(FinishIncidentTask)
export class FinishIncidentTaskHandler extends DeciderHandler(responseDecider, FinishIncidentTask, streams) {}

@CommandHandler(GiveBackIncidentTask)
export class GiveBackIncidentTaskHandler extends DeciderHandler(responseDecider, GiveBackIncidentTask, streams) {}

@CommandHandler(OrderHold)
export class OrderHoldHandler extends DeciderHandler(orderHoldDecider, OrderHold, {
  stream: () => CHARTER_STREAM,
  context: loadResponseContext,
}) {}

@CommandHandler(LiftHold)
export class LiftHoldHandler extends DeciderHandler(liftHoldDecider, LiftHold, {
  stream: () => CHARTER_STREAM,
  context: (_, load, { actor }) => ({ membership: load(membership, memberStream(actor)) }),
}) {}

export const serviceCommands = [
  handles(responseDecider, [ReopenOverdueTasks, ReleaseResponder], streams),
  handles(escalationDecider, [EscalateAlarms], streams),
  resendingCommands,
];
