// Command handlers for alarms, incidents and sabotage reports.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  evidenceDecider,
  evidenceStream,
  isKnownParty,
  isMember,
  membership,
  memberStream,
  party,
  partyStream,
} from '#community';
import { placeFold, placeStream } from '#custody';
import { facilityFold, facilityStream } from '#custody/runs';
import { ReportSabotage } from '../sabotage/commands/index.ts';
import { sabotageStream } from '../sabotage/index.ts';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { closeIncidentDecider, incidentNoteDecider } from './follow-up.decider.ts';
import {
  AddIncidentNote,
  CloseFalseAlarm,
  CloseIncident,
  RaiseAlarm,
  SaveAlarmPlan,
  SetEmergencyNumber,
} from './incident.commands.ts';
import { incidentStream, sceneOf, sceneStream, type IncidentKind } from './incident.events.ts';
import { incidentFold, sceneFold, type Incident } from './incident.ts';
import { EMERGENCY_NUMBER_STREAM, planFold, planStream } from './alarm-plan.ts';
import { emergencyNumberDecider, alarmPlanDecider } from './alarm-plan.decider.ts';
import { alarmDecider, sabotageAlarmDecider, type Scene } from './alarm.decider.ts';
import { planSiteIds, resolveSite, type SiteLookup } from './site.ts';

const loadMembership = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });
const isInGoodStanding = (load: Load, person: string): boolean => isMember(load(membership, memberStream(person)));

const siteLookupInLog = (load: Load): SiteLookup => ({
  facility(id) {
    const known = load(party, partyStream(id));
    if (!isKnownParty(known) || known.kind !== 'facility') return undefined;
    return { name: known.name, place: load(facilityFold, facilityStream(id)).description?.place };
  },
  place(id) {
    const place = load(placeFold, placeStream(id));
    return place.status === 'absent' ? undefined : place;
  },
});

/**
 * Loads the site, its contacts and any open incident there. This guards the append on the scene's stream, so if two
 * alarms race, the second is retried and joins the first. `newIncidentId` is loaded too, because an event may only
 * touch loaded streams.
 */
function loadScene(siteId: string | undefined, kind: IncidentKind, newIncidentId: string, load: Load): Scene {
  const site = siteId === undefined ? {} : resolveSite(siteId, siteLookupInLog(load));
  const plan = planSiteIds(site ?? {})
    .map((id) => load(planFold, planStream(id)))
    .find((one) => one !== null);
  const open = load(sceneFold, sceneStream(sceneOf(site ?? {}, kind)));
  return {
    site,
    contacts: (plan?.contacts ?? []).filter((person) => isInGoodStanding(load, person)),
    open: load(incidentFold, incidentStream(open ?? newIncidentId)),
  };
}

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

const stream = ({ incident }: { readonly incident: string }): string => incidentStream(incident);

@CommandHandler(AddIncidentNote)
export class AddIncidentNoteHandler extends DeciderHandler(incidentNoteDecider, AddIncidentNote, {
  stream,
  context: (command, load, act) => ({
    ...loadMembership(load, act),
    missing: (command.evidence ?? []).filter((hash) => load(evidenceDecider, evidenceStream(hash)).status !== 'filed'),
  }),
}) {}

/** Loads the scene's stream as well, because the closing event touches it. */
function closingContext(_: object, load: Load, act: Act, state: Incident) {
  if (state.status !== 'absent') load(sceneFold, sceneStream(sceneOf(state, state.kind)));
  return loadMembership(load, act);
}

@CommandHandler(CloseIncident)
export class CloseIncidentHandler extends DeciderHandler(closeIncidentDecider, CloseIncident, {
  stream,
  context: closingContext,
}) {}

@CommandHandler(CloseFalseAlarm)
export class CloseFalseAlarmHandler extends DeciderHandler(closeIncidentDecider, CloseFalseAlarm, {
  stream,
  context: closingContext,
}) {}

@CommandHandler(SaveAlarmPlan)
export class SaveAlarmPlanHandler extends DeciderHandler(alarmPlanDecider, SaveAlarmPlan, {
  stream: ({ site }) => planStream(site),
  context: ({ site, contacts = [] }, load, act) => ({
    ...loadMembership(load, act),
    isSite: resolveSite(site, siteLookupInLog(load)) !== undefined,
    strangers: contacts.filter((person) => !isInGoodStanding(load, person)),
  }),
}) {}

@CommandHandler(SetEmergencyNumber)
export class SetEmergencyNumberHandler extends DeciderHandler(emergencyNumberDecider, SetEmergencyNumber, {
  stream: () => EMERGENCY_NUMBER_STREAM,
  context: (_, load, act) => loadMembership(load, act),
}) {}
