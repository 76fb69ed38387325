// Deciders for an incident after the alarm: adding notes and photos, closing it, and correcting the closing note.
import { checkCorrection, evidenceRejections, isMember, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act, type Decision } from '#kernel';
import { agreeAsReporter, isOfficer } from './finding.decider.ts';
import type {
  AddIncidentNote,
  CloseFalseAlarm,
  CloseIncident,
  CorrectClosingNote,
  CorrectFalseAlarmReason,
} from './incident.commands.ts';
import { sceneOf, type ClosingNote, type IncidentEvent, type IncidentEnding } from './incident.events.ts';
import { incidentFold, type Incident, type KnownIncident } from './incident.ts';
import { incidentRejections } from './rejections.ts';
import { findingOf } from './standing.ts';

type MemberContext = Act & { readonly membership: Membership };
export type ClosingContext = MemberContext & { readonly parts: readonly KnownIncident[] };
type ClosingDetails = ClosingNote & { readonly outcome: IncidentEnding };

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
      // Nobody but its author would read it.
      if (text !== undefined && state.finding?.isAgreed) return refuse(incidentRejections.NotesEnded());
      if (missing.length > 0) return refuse(evidenceRejections.EvidenceNotFiled({ missing }));
      return accept({ type: 'IncidentNoteAdded', data: { incident, by: actor, ...defined({ text }), evidence } });
    },
  },
});

/** @param all an incident and its parts */
export function mayClose(
  all: readonly KnownIncident[],
  outcome: IncidentEnding,
  { membership, actor }: MemberContext,
): boolean {
  // A member who tapped by mistake can close their own false alarm, unless somebody else has raised the alarm too.
  const isOwnFalseAlarm =
    outcome === 'false-alarm' && all.flatMap(({ raisers }) => raisers).every((person) => person === actor);
  return isOfficer(membership) || all.some(({ contacts }) => contacts.includes(actor)) || isOwnFalseAlarm;
}

function decideClosing(state: Incident, context: ClosingContext, ending: ClosingDetails): Decision<IncidentEvent> {
  const { membership, actor, parts } = context;
  if (!isMember(membership) || state.status === 'absent') return refuse(incidentRejections.NoSuchIncident());
  if (state.status !== 'open') return refuse(incidentRejections.IncidentOver());
  if (state.partOf !== undefined) return refuse(incidentRejections.PartOfAnotherIncident({ incident: state.partOf }));
  const all = [state, ...parts];
  if (!mayClose(all, ending.outcome, context)) return refuse(incidentRejections.MayNotCloseIncident());
  const data = { scene: sceneOf(state, state.kind), by: actor, ...ending };
  const isFinding = findingOf({ state: ending.outcome, isAccident: ending.isAccident }) !== undefined;
  return accept(
    ...all.map(({ incident }): IncidentEvent => ({ type: 'IncidentClosed', data: { incident, ...data } })),
    ...(isFinding ? agreeAsReporter(all, context) : []),
  );
}

/** An incident's parts were closed with the same note, so they are corrected with it. */
function decideCorrection(
  state: Incident,
  context: ClosingContext,
  { outcome, ...note }: ClosingDetails,
): Decision<IncidentEvent> {
  const { membership, actor: by, parts } = context;
  if (!isMember(membership) || state.status === 'absent') return refuse(incidentRejections.NoSuchIncident());
  const { closing, status, partOf } = state;
  if (!closing || status !== outcome || partOf !== undefined) return refuse(incidentRejections.NoSuchClosingNote());
  const all = [state, ...parts];
  if (closing.by !== by && !mayClose(all, outcome, context))
    return refuse(incidentRejections.MayNotCorrectClosingNote());
  const fault = checkCorrection(closing);
  if (fault) return refuse(fault);
  return accept(
    ...all.map(({ incident }): IncidentEvent => ({ type: 'ClosingNoteCorrected', data: { incident, by, ...note } })),
    ...(note.isAccident && !state.finding ? agreeAsReporter(all, context) : []),
  );
}

const toClosing = ({ cause, lost, change, isAccident }: CloseIncident): ClosingDetails => ({
  outcome: 'closed',
  cause,
  ...defined({ lost, change }),
  ...(isAccident && { isAccident }),
});

export const closeIncidentDecider = decider<IncidentEvent, Incident>()({
  ...incidentFold,
  decide: {
    CloseIncident: (command: CloseIncident, state: Incident, act: ClosingContext) =>
      decideClosing(state, act, toClosing(command)),
    CloseFalseAlarm: ({ reason }: CloseFalseAlarm, state: Incident, act: ClosingContext) =>
      decideClosing(state, act, { outcome: 'false-alarm', cause: reason }),
    CorrectClosingNote: (command: CorrectClosingNote, state: Incident, act: ClosingContext) =>
      decideCorrection(state, act, toClosing(command)),
    CorrectFalseAlarmReason: ({ reason }: CorrectFalseAlarmReason, state: Incident, act: ClosingContext) =>
      decideCorrection(state, act, { outcome: 'false-alarm', cause: reason }),
  },
});
