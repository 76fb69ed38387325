// Incidents that are over. Somebody who saw the alarm on Today must see there how it ended.
import { hasNewerOpenIncident, incidentById, incidentsView, withKindsOfParts } from '#defence/incidents';
import { incidentTitle } from '#web/pages/defence/incidents/subject.ts';
import { after, type Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { DatedEntry } from './entries.ts';

/** For this long, the all-clear stands where the alarm stood. Afterwards it is news like any other. */
const ALL_CLEAR_LASTS = { days: 1 };
const MAX_CLOSING_NOTES = 30;

/** The incidents closed after `since`, the latest first. There is no all-clear where a newer incident is open. */
export async function listClosedIncidents(visit: Visit, since: Instant): Promise<DatedEntry[]> {
  const { viewer, words, say } = visit;
  const { outcome } = words.incidents;
  const tables = await visit.read(incidentsView);
  // Incidents are listed by when they opened, but their closing notes by when they were written.
  const notes = tables.wording.list({ order: 'newest', limit: MAX_CLOSING_NOTES }).rows;
  const entries = [...new Set(notes.map(({ of }) => of))].flatMap((id): DatedEntry[] => {
    const row = incidentById(tables, viewer, id);
    if (!row?.closedAt || row.closedAt <= since || row.partOf !== null) return [];
    if (hasNewerOpenIncident(tables, row)) return [];
    const href = `/incidents/${id}`;
    const closing = { name: visit.name(row.closedBy ?? ''), when: say.dayAndTime(row.closedAt) };
    const detail = outcome.by(closing);
    return [
      { subject: href, href, at: row.closedAt, title: incidentTitle(visit, withKindsOfParts(tables, row)), detail },
    ];
  });
  return entries.toSorted((a, b) => b.at.localeCompare(a.at));
}

export const isFreshAllClear = ({ at }: DatedEntry, now: Instant): boolean => now < after(at, ALL_CLEAR_LASTS);
