// Command handlers for alarms, incidents and sabotage reports.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  evidence,
  evidenceStream,
  isKnown,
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
import { closing, noting } from './following-up.ts';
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
import { EMERGENCY_NUMBER_STREAM, planFold, planStream } from './plan.ts';
import { numbering, planning } from './preparing.ts';
import { raising, reportingWithAlarm, type Scene } from './raising.ts';
import { plannedFor, siteOf, type SiteLookup } from './site.ts';

const standing = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });
const isInGoodStanding = (load: Load, person: string): boolean => isMember(load(membership, memberStream(person)));

const inLog = (load: Load): SiteLookup => ({
  facility(id) {
    const known = load(party, partyStream(id));
    if (!isKnown(known) || known.kind !== 'facility') return undefined;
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
function loadScene(named: string | undefined, kind: IncidentKind, fresh: string, load: Load): Scene {
  const site = named === undefined ? {} : siteOf(named, inLog(load));
  const plan = plannedFor(site ?? {})
    .map((id) => load(planFold, planStream(id)))
    .find((one) => one !== null);
  const open = load(sceneFold, sceneStream(sceneOf(site ?? {}, kind)));
  return {
    site,
    contacts: (plan?.contacts ?? []).filter((person) => isInGoodStanding(load, person)),
    open: load(incidentFold, incidentStream(open ?? fresh)),
  };
}

@CommandHandler(RaiseAlarm)
export class RaiseAlarmHandler extends DeciderHandler(raising, RaiseAlarm, {
  stream: ({ site, kind }) => `alarms-${site ?? kind}`,
  context: ({ site, kind }, load, act) => ({
    ...standing(load, act),
    scene: loadScene(site, kind, act.newId(), load),
  }),
}) {}

/** Records a sabotage report for other members to corroborate, and raises the alarm at the facility. */
@CommandHandler(ReportSabotage)
export class ReportSabotageHandler extends DeciderHandler(reportingWithAlarm, ReportSabotage, {
  stream: (_, act) => sabotageStream(act.newId()),
  context: (command, load, act) => ({
    ...standing(load, act),
    charter: load(charter, CHARTER_STREAM),
    facility: load(party, partyStream(command.facility)),
    evidence: command.evidence.map((hash) => load(evidence, evidenceStream(hash))),
    scene: loadScene(command.facility, 'sabotage', act.newId('incident'), load),
  }),
}) {}

const stream = ({ incident }: { readonly incident: string }): string => incidentStream(incident);

@CommandHandler(AddIncidentNote)
export class AddIncidentNoteHandler extends DeciderHandler(noting, AddIncidentNote, {
  stream,
  context: (command, load, act) => ({
    ...standing(load, act),
    missing: (command.evidence ?? []).filter((hash) => load(evidence, evidenceStream(hash)).status !== 'filed'),
  }),
}) {}

/** Loads the scene's stream as well, because the closing event touches it. */
function context(_: object, load: Load, act: Act, state: Incident) {
  if (state.status !== 'absent') load(sceneFold, sceneStream(sceneOf(state, state.kind)));
  return standing(load, act);
}

@CommandHandler(CloseIncident)
export class CloseIncidentHandler extends DeciderHandler(closing, CloseIncident, { stream, context }) {}

@CommandHandler(CloseFalseAlarm)
export class CloseFalseAlarmHandler extends DeciderHandler(closing, CloseFalseAlarm, { stream, context }) {}

@CommandHandler(SaveAlarmPlan)
export class SaveAlarmPlanHandler extends DeciderHandler(planning, SaveAlarmPlan, {
  stream: ({ site }) => planStream(site),
  context: ({ site, contacts = [] }, load, act) => ({
    ...standing(load, act),
    isSite: siteOf(site, inLog(load)) !== undefined,
    strangers: contacts.filter((person) => !isInGoodStanding(load, person)),
  }),
}) {}

@CommandHandler(SetEmergencyNumber)
export class SetEmergencyNumberHandler extends DeciderHandler(numbering, SetEmergencyNumber, {
  stream: () => EMERGENCY_NUMBER_STREAM,
  context: (_, load, act) => standing(load, act),
}) {}
