// Command handlers for alarms, incidents and alarm plans.
import { CommandHandler } from '@nestjs/cqrs';
import { evidenceDecider, evidenceStream } from '#community';
import { lotStream } from '#custody';
import { DeciderHandler } from '#http';
import { alarmPlanDecider, emergencyNumberDecider } from './alarm-plan.decider.ts';
import { EMERGENCY_NUMBER_STREAM, planStream } from './alarm-plan.ts';
import { alarmDecider } from './alarm.decider.ts';
import { findingDecider } from './finding.decider.ts';
import { closeIncidentDecider, incidentNoteDecider } from './follow-up.decider.ts';
import {
  AddIncidentNote,
  AgreeWithFinding,
  CloseFalseAlarm,
  CloseIncident,
  CorrectClosingNote,
  CorrectFalseAlarmReason,
  LinkTheft,
  LocateIncident,
  RaiseAlarm,
  RaiseAlarmFromLockedPhone,
  ReopenIncident,
  SaveAlarmPlan,
  SetEmergencyNumber,
  UnlinkTheft,
} from './incident.commands.ts';
import {
  loadChosenScene,
  loadIncidentContext,
  loadIncidentsTogether,
  isInGoodStanding,
  loadMembership,
  loadScene,
  loadSite,
  incidentStreamForCommand,
} from './incident.context.ts';
import { incidentStream } from './incident.events.ts';
import { incidentFold } from './incident.ts';
import { locateIncidentDecider } from './locating.decider.ts';
import { bookedTheftsFold, theftLinkDecider, theftLinkStream } from './theft-link.ts';
import type { StreamsOf } from '#runtime';

const alarmStreams: StreamsOf<typeof alarmDecider> = {
  stream: ({ site, kind }) => `alarms-${site ?? kind}`,
  context(command, load, act) {
    const { site, kind } = command;
    const actor = command instanceof RaiseAlarmFromLockedPhone ? command.lockedPhoneOf : act.actor;
    return {
      ...loadMembership(load, { ...act, actor }),
      scene: loadScene(site === undefined ? {} : loadSite(site, load), kind, act.newId(), load, act),
    };
  },
};

@CommandHandler(RaiseAlarm)
export class RaiseAlarmHandler extends DeciderHandler(alarmDecider, RaiseAlarm, alarmStreams) {}

@CommandHandler(RaiseAlarmFromLockedPhone)
export class RaiseAlarmFromLockedPhoneHandler extends DeciderHandler(
  alarmDecider,
  RaiseAlarmFromLockedPhone,
  alarmStreams,
) {}

@CommandHandler(LocateIncident)
export class LocateIncidentHandler extends DeciderHandler(locateIncidentDecider, LocateIncident, {
  stream: incidentStreamForCommand,
  async context(command, load, act, state) {
    // Alarms that are split off open this incident, and an event may only be written to streams that were loaded.
    load(incidentFold, incidentStream(act.newId('incident')));
    return {
      ...loadIncidentContext(command, load, act, state),
      together: loadIncidentsTogether(command.incident, load),
      scene: await loadChosenScene(command, load, act),
    };
  },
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
  context: loadIncidentContext,
}) {}

@CommandHandler(CloseFalseAlarm)
export class CloseFalseAlarmHandler extends DeciderHandler(closeIncidentDecider, CloseFalseAlarm, {
  stream: incidentStreamForCommand,
  context: loadIncidentContext,
}) {}

@CommandHandler(CorrectClosingNote)
export class CorrectClosingNoteHandler extends DeciderHandler(closeIncidentDecider, CorrectClosingNote, {
  stream: incidentStreamForCommand,
  context: loadIncidentContext,
}) {}

@CommandHandler(CorrectFalseAlarmReason)
export class CorrectFalseAlarmReasonHandler extends DeciderHandler(closeIncidentDecider, CorrectFalseAlarmReason, {
  stream: incidentStreamForCommand,
  context: loadIncidentContext,
}) {}

@CommandHandler(AgreeWithFinding)
export class AgreeWithFindingHandler extends DeciderHandler(findingDecider, AgreeWithFinding, {
  stream: incidentStreamForCommand,
  context: loadIncidentContext,
}) {}

@CommandHandler(ReopenIncident)
export class ReopenIncidentHandler extends DeciderHandler(findingDecider, ReopenIncident, {
  stream: incidentStreamForCommand,
  context: loadIncidentContext,
}) {}

const theftLinkStreams: StreamsOf<typeof theftLinkDecider> = {
  stream: ({ lot }) => theftLinkStream(lot),
  context(command, load, act) {
    const incident = load(incidentFold, incidentStreamForCommand(command));
    const thefts = load(bookedTheftsFold, lotStream(command.lot));
    return { ...loadIncidentContext(command, load, act, incident), incident, thefts };
  },
};

@CommandHandler(LinkTheft)
export class LinkTheftHandler extends DeciderHandler(theftLinkDecider, LinkTheft, theftLinkStreams) {}

@CommandHandler(UnlinkTheft)
export class UnlinkTheftHandler extends DeciderHandler(theftLinkDecider, UnlinkTheft, theftLinkStreams) {}

@CommandHandler(SaveAlarmPlan)
export class SaveAlarmPlanHandler extends DeciderHandler(alarmPlanDecider, SaveAlarmPlan, {
  stream: ({ site }) => planStream(site),
  context: ({ site, contacts = [] }, load, act) => ({
    ...loadMembership(load, act),
    isSite: loadSite(site, load) !== undefined,
    strangers: contacts.filter((person) => !isInGoodStanding(load, person)),
  }),
}) {}

@CommandHandler(SetEmergencyNumber)
export class SetEmergencyNumberHandler extends DeciderHandler(emergencyNumberDecider, SetEmergencyNumber, {
  stream: () => EMERGENCY_NUMBER_STREAM,
  context: (_, load, act) => loadMembership(load, act),
}) {}
