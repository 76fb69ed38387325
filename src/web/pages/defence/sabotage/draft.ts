// A report that is made from an incident starts with its author's notes there.
import type { Visit } from '#web/visit.ts';
import { defenceLogView, type SabotageRow } from '#defence/defence-log';
import { incidentsView, listIncidentEntries, maySeeIncidents } from '#defence/incidents';
import type { IncidentEntries, NoteRow } from '#defence/incidents';
import { isQuotedIn } from '#defence/sabotage';
import { requireIncident } from '../incidents/subject.ts';

/** The notes that a member wrote between their last report and a log position. */
function listNotesBefore({ alarms, notes }: IncidentEntries, author: string | undefined, position: number): NoteRow[] {
  const last = alarms.findLast(({ by, sabotage, since }) => by === author && sabotage !== null && since < position);
  return notes.filter(({ by, key }) => by === author && Number(key) > (last?.since ?? 0) && Number(key) < position);
}

/**
 * The keys of the notes that a report started with, but no longer quotes in full. Printing them would bring back what
 * their author has taken out.
 */
export function listOutdatedNotes(entries: IncidentEntries, { key, reporter, statement }: SabotageRow): string[] {
  const made = entries.alarms.find(({ sabotage, isReportOnly }) => sabotage === key && isReportOnly);
  const notes = made ? listNotesBefore(entries, reporter, made.since) : [];
  return notes.flatMap((note) => (isQuotedIn(statement, note.text) ? [] : note.key));
}

/** Undefined unless the form names an incident. */
export async function loadReportDraft(visit: Visit) {
  const id = visit.submittedField('incident') ?? visit.query['incident'];
  if (!id || !maySeeIncidents(visit.viewer)) return undefined;
  const incident = await requireIncident(visit, id);
  const entries = listIncidentEntries(await visit.read(incidentsView), incident.row, visit);
  const notes = listNotesBefore(entries, visit.viewer.person, Infinity);
  const { evidence } = await visit.read(defenceLogView);
  const hashes = new Set(notes.flatMap((note) => note.evidence));
  return {
    incident,
    statement: notes.flatMap(({ text }) => text ?? []).join('\n\n'),
    files: [...hashes].flatMap((hash) => evidence.get(hash) ?? []),
  };
}

export type ReportDraft = Awaited<ReturnType<typeof loadReportDraft>>;
