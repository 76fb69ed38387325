// Deciders for an incident after the alarm: adding notes and photos, and closing it.
import { evidenceRejections, holdsRole, isMember, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act, type Decision } from '#kernel';
import type { AddIncidentNote, CloseFalseAlarm, CloseIncident } from './incident.commands.ts';
import { sceneOf, type IncidentEvent } from './incident.events.ts';
import { incidentFold, type Incident, type KnownIncident } from './incident.ts';
import { incidentRejections } from './rejections.ts';

type MemberContext = Act & { readonly membership: Membership };
type ClosingContext = MemberContext & { readonly parts: readonly KnownIncident[] };
type ClosingDetails = Omit<Extract<IncidentEvent, { type: 'IncidentClosed' }>['data'], 'incident' | 'scene' | 'by'>;

export const incidentNoteDecider = decider<IncidentEvent, Incident>()({
  ...incidentFold,
  decide: {
    /** Allowed even after the incident is closed, so that nobody loses a note they were still writing. */
    AddIncidentNote(
      { incident, text, evidence = [] }: AddIncidentNote,
      state: Incident,
      { membership, actor, missing }: MemberContext & { readonly missing: readonly string[] },
    ) {
      if (!isMember(membership) || state.status === 'absent') return refuse(incidentRejections.NoSuchIncident());
      if (text === undefined && evidence.length === 0) return refuse(incidentRejections.EmptyNote());
      if (missing.length > 0) return refuse(evidenceRejections.EvidenceNotFiled({ missing }));
      return accept({ type: 'IncidentNoteAdded', data: { incident, by: actor, ...defined({ text }), evidence } });
    },
  },
});

function decideClosing(
  state: Incident,
  { membership, actor, parts }: ClosingContext,
  ending: ClosingDetails,
): Decision<IncidentEvent> {
  if (!isMember(membership) || state.status === 'absent') return refuse(incidentRejections.NoSuchIncident());
  if (state.status !== 'open') return refuse(incidentRejections.IncidentOver());
  if (state.partOf !== undefined) return refuse(incidentRejections.PartOfAnotherIncident({ incident: state.partOf }));
  const all = [state, ...parts];
  const isOfficer = (['keeper', 'steward', 'guardian'] as const).some((role) => holdsRole(membership, role));
  // A member who tapped by mistake can close their own false alarm, unless somebody else has raised the alarm too.
  const isOwnFalseAlarm =
    ending.outcome === 'false-alarm' && all.flatMap(({ raisers }) => raisers).every((person) => person === actor);
  if (!isOfficer && !all.some(({ contacts }) => contacts.includes(actor)) && !isOwnFalseAlarm)
    return refuse(incidentRejections.MayNotCloseIncident());
  const data = { scene: sceneOf(state, state.kind), by: actor, ...ending };
  return accept(...all.map(({ incident }): IncidentEvent => ({ type: 'IncidentClosed', data: { incident, ...data } })));
}

export const closeIncidentDecider = decider<IncidentEvent, Incident>()({
  ...incidentFold,
  decide: {
    CloseIncident: ({ cause, lost, change }: CloseIncident, state: Incident, act: ClosingContext) =>
      decideClosing(state, act, { outcome: 'closed', cause, ...defined({ lost, change }) }),
    CloseFalseAlarm: ({ reason }: CloseFalseAlarm, state: Incident, act: ClosingContext) =>
      decideClosing(state, act, { outcome: 'false-alarm', cause: reason }),
  },
});
