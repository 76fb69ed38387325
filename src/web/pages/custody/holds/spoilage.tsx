// Warns members about lots whose hold has run out while its incident is still open. Nothing is refused.
import type { VNode } from 'preact';
import { holdsView, isCoveredByHold, type HoldRow, type LotRow } from '#custody';
import { incidentsView, listIncidents } from '#defence/incidents';
import type { Visit } from '#web/visit.ts';
import { readsCommunity } from '#kernel';

const MAX_INCIDENTS = 500;

export type FindExpiredHold = (lot: LotRow) => HoldRow | undefined;

/** Undefined if there is none. A hold that a steward lifted has not run out: somebody has decided that its lots may go. */
export async function loadExpiredHolds(visit: Visit): Promise<FindExpiredHold | undefined> {
  const tables = await visit.read(holdsView);
  if (!readsCommunity(visit.viewer) || tables.hold.list({ limit: 1 }).rows.length === 0) return undefined;
  const open = listIncidents(
    await visit.read(incidentsView),
    visit.viewer,
    { state: 'open' },
    { limit: MAX_INCIDENTS },
  );
  const expired = open.rows
    .flatMap(({ key }) => [...tables.hold.scan({ incident: key })].slice(-1))
    .filter(({ lifted, until }) => !lifted && until <= visit.now);
  if (expired.length === 0) return undefined;
  return (lot) => (lot.amount === '0' ? undefined : expired.find((hold) => isCoveredByHold(tables, lot, hold)));
}

export const describeSpoilage = ({ words, say }: Visit, { location, until }: HoldRow): string =>
  words.holds.ranOut({ place: location, until: say.end.moment(until) });

/** One warning for each place among the lots. Undefined if there is none. */
export async function renderSpoilageWarning(visit: Visit, lots: Iterable<LotRow>): Promise<VNode | undefined> {
  const { holds: words } = visit.words;
  const find = await loadExpiredHolds(visit);
  const warnings = [...new Set(find && Array.from(lots, find))].flatMap((hold) =>
    hold ? (
      <p class="wrong slim no-print">
        <b>{words.mayBeSpoiled}.</b> {describeSpoilage(visit, hold)}{' '}
        <a href={visit.to(`/incidents/${hold.incident}`)}>{words.seeIncident}</a>
      </p>
    ) : (
      []
    ),
  );
  return warnings.length > 0 ? <>{warnings}</> : undefined;
}

/** Puts the warning above a form that uses the lots. */
export const withSpoilageWarning = async (visit: Visit, lots: Iterable<LotRow>, form: VNode): Promise<VNode> => (
  <>
    {await renderSpoilageWarning(visit, lots)}
    {form}
  </>
);
