// Command handlers for alarms, incidents and sabotage reports.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, evidenceDecider, evidenceStream, party, partyStream } from '#community';
import { DeciderHandler } from '#http';
import { ReportSabotage } from '../sabotage/sabotage.commands.ts';
import { sabotageStream } from '../sabotage/index.ts';
import { alarmPlanDecider, emergencyNumberDecider } from './alarm-plan.decider.ts';
import { EMERGENCY_NUMBER_STREAM, planStream } from './alarm-plan.ts';
import { alarmDecider, sabotageAlarmDecider } from './alarm.decider.ts';
import { closeIncidentDecider, incidentNoteDecider } from './follow-up.decider.ts';
import {
  AddIncidentNote,
  CloseFalseAlarm,
  CloseIncident,
  RaiseAlarm,
  SaveAlarmPlan,
  SetEmergencyNumber,
} from './incident.commands.ts';
import {
  loadClosingContext,
  isInGoodStanding,
  loadMembership,
  loadScene,
  createSiteLookup,
  incidentStreamForCommand,
} from './incident.context.ts';
import { resolveSite } from './site.ts';

@CommandHandler(RaiseAlarm)
export class RaiseAlarmHandler extends DeciderHandler(alarmDecider, RaiseAlarm, {
  stream: ({ site, kind }) => `alarms-${site ?? kind}`,
  context: ({ site, kind }, load, act) => ({
    ...loadMembership(load, act),
    scene: loadScene(site, kind, act.newId(), load),
  }),
}) {}

/** Records a sabotage report for other members to corroborate, and raises the alarm at the facility. */
@CommandHandler(ReportSabotage)
export class ReportSabotageHandler extends DeciderHandler(sabotageAlarmDecider, ReportSabotage, {
  stream: (_, act) => sabotageStream(act.newId()),
  context: (command, load, act) => ({
    ...loadMembership(load, act),
    charter: load(charter, CHARTER_STREAM),
    facility: load(party, partyStream(command.facility)),
    evidence: command.evidence.map((hash) => load(evidenceDecider, evidenceStream(hash))),
    scene: loadScene(command.facility, 'sabotage', act.newId('incident'), load),
  }),
}) {}

@CommandHandler(AddIncidentNote)
export class AddIncidentNoteHandler extends DeciderHandler(incidentNoteDecider, AddIncidentNote, {
  stream: incidentStreamForCommand,
  context: (command, load, act) => ({
    ...loadMembership(load, act),
    missing: (command.evidence ?? []).filter((hash) => load(evidenceDecider, evidenceStream(hash)).status !== 'filed'),
  }),
}) {}

@CommandHandler(CloseIncident)
export class CloseIncidentHandler extends DeciderHandler(closeIncidentDecider, CloseIncident, {
  stream: incidentStreamForCommand,
  context: loadClosingContext,
}) {}

@CommandHandler(CloseFalseAlarm)
export class CloseFalseAlarmHandler extends DeciderHandler(closeIncidentDecider, CloseFalseAlarm, {
  stream: incidentStreamForCommand,
  context: loadClosingContext,
}) {}

@CommandHandler(SaveAlarmPlan)
export class SaveAlarmPlanHandler extends DeciderHandler(alarmPlanDecider, SaveAlarmPlan, {
  stream: ({ site }) => planStream(site),
  context: ({ site, contacts = [] }, load, act) => ({
    ...loadMembership(load, act),
    isSite: resolveSite(site, createSiteLookup(load)) !== undefined,
    strangers: contacts.filter((person) => !isInGoodStanding(load, person)),
  }),
}) {}

@CommandHandler(SetEmergencyNumber)
export class SetEmergencyNumberHandler extends DeciderHandler(emergencyNumberDecider, SetEmergencyNumber, {
  stream: () => EMERGENCY_NUMBER_STREAM,
  context: (_, load, act) => loadMembership(load, act),
}) {}
