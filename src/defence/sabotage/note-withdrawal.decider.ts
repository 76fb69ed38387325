// Withdraws the words of a note on an incident. A report often starts as a copy of its author's notes, so the words of
// her reports that quote the note go with it.
import { isMember, membership, memberStream, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act, type Fold } from '#kernel';
import type { Encrypted, Load } from '#runtime';
import type { WithdrawIncidentNote } from '../incidents/incident.commands.ts';
import { incidentFold, incidentRejections, incidentStream, type IncidentEvent } from '../incidents/index.ts';
import { isQuotedIn, sabotageStream, type SabotageEvent } from './sabotage.ts';

type NoteEvent = IncidentEvent | SabotageEvent;

interface Written {
  /** The notes whose words stand, by their log position. */
  readonly notes: Readonly<Record<string, { readonly by: string; readonly text: Encrypted } | undefined>>;
  readonly reports: readonly { readonly by: string; readonly sabotage: string }[];
}

const writtenFold: Fold<NoteEvent, Written> = {
  name: 'incident-notes',
  initial: { notes: {}, reports: [] },
  evolve(state, { type, data, position }) {
    const { notes, reports } = state;
    if (type === 'IncidentNoteAdded' && data.text !== undefined)
      return { reports, notes: { ...notes, [position]: { by: data.by, text: data.text } } };
    if (type === 'IncidentNoteWithdrawn') return { reports, notes: { ...notes, [data.note]: undefined } };
    if ((type === 'IncidentOpened' || type === 'AlarmJoined' || type === 'IncidentReportAdded') && data.sabotage)
      return { notes, reports: [...reports, { by: data.by, sabotage: data.sabotage }] };
    return state;
  },
};

interface Statement {
  readonly sabotage: string;
  readonly facility?: string;
  readonly statement: Encrypted;
}

/** A report's words, while they stand. */
const statementFold: Fold<SabotageEvent, Statement | null> = {
  name: 'sabotage-statement',
  initial: null,
  evolve(state, { type, data }) {
    if (type === 'SabotageReported' || type === 'SabotageReportCorrected') return data;
    if (type === 'SabotageStatementWithdrawn') return null;
    return state;
  },
};

/** The incidents that share a page with this one, also after they were closed. */
function listIncidentsOnPage(id: string, load: Load): string[] {
  const own = load(incidentFold, incidentStream(id));
  const wholeId = (own.status !== 'absent' && own.partOf) || id;
  const whole = load(incidentFold, incidentStream(wholeId));
  return whole.status === 'absent' ? [] : [wholeId, ...new Set(whole.joinedBy)];
}

export function loadNoteContext({ incident, note }: WithdrawIncidentNote, load: Load, { actor }: Act, state: Written) {
  const written = state.notes[note];
  const text = written?.by === actor ? load.open(written.text) : undefined;
  const quoting = listIncidentsOnPage(incident, load)
    .flatMap((id) => load(writtenFold, incidentStream(id)).reports)
    .filter(({ by }) => by === actor)
    .flatMap(({ sabotage }) => load(statementFold, sabotageStream(sabotage)) ?? [])
    .filter(({ statement }) => text !== undefined && isQuotedIn(load.open(statement) ?? null, text));
  return { membership: load(membership, memberStream(actor)), quoting };
}

type NoteContext = Act & { readonly membership: Membership; readonly quoting: readonly Statement[] };

export const noteWithdrawalDecider = decider<NoteEvent, Written>()({
  ...writtenFold,
  decide: {
    WithdrawIncidentNote({ incident, note }: WithdrawIncidentNote, { notes }: Written, context: NoteContext) {
      const { actor: by, quoting } = context;
      if (!isMember(context.membership)) return refuse(incidentRejections.NoSuchIncident());
      if (notes[note]?.by !== by) return refuse(incidentRejections.NotYourNote());
      return accept<NoteEvent>(
        { type: 'IncidentNoteWithdrawn', data: { incident, note: Number(note), by } },
        ...quoting.map(({ sabotage, facility }): NoteEvent => ({
          type: 'SabotageStatementWithdrawn',
          data: { sabotage, by, ...defined({ facility }) },
        })),
      );
    },
  },
});
