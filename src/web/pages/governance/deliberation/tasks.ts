// Asks members to support the proposals that wait to be admitted, or that a steward has declined.
import { after } from '#kernel';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { sponsorKey, sponsorsView } from '#governance/deliberation/sponsors.view.ts';
import { proposalsAwaitingAdmission, proposalsDeclinedSince } from '#governance/protocol-status/awaiting.queries.ts';
import { findRecordInPlaceOf } from '#governance/sessions/records/standing.ts';
import { readRecordTables } from '../council-table/standing.ts';

const MAX_ROWS = 100;
const DAYS_AFTER_DECLINING = 7;

/** Stewards get only the declined ones, because they are asked to admit the others. */
export async function sponsorshipTasks(visit: Visit): Promise<Task[]> {
  const { person, parties, member, roles } = visit.viewer;
  if (person === undefined || !member) return [];
  const [records, { sponsor }] = await Promise.all([readRecordTables(visit), visit.read(sponsorsView)]);
  const tables = records.governance;
  const { needsSupport } = visit.words.decisions;
  const since = after(visit.now, { days: -DAYS_AFTER_DECLINING });
  const declined = proposalsDeclinedSince(tables, { person, parties }, since, MAX_ROWS);
  const submitted = roles.includes('steward') ? [] : proposalsAwaitingAdmission(tables, { person, parties }, MAX_ROWS);
  return [...declined, ...submitted]
    .filter((row) => !findRecordInPlaceOf(records, row, visit.now))
    .filter(({ key, textRevision }) => sponsor.get(sponsorKey(key, person))?.textRevision !== textRevision)
    .map(({ key, title, state }) => ({
      kind: 'sponsorships',
      urgency: state === 'submitted' ? 'low' : 'normal',
      title: needsSupport[state === 'submitted' ? 'title' : 'declined']({ title }),
      action: needsSupport.act,
      href: `/proposals/${key}`,
    }));
}
