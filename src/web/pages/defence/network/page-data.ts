// Loads the data for the network page, including the places that the reader has selected. The selection is kept in the
// URL.
import { materialCustodyView, type CustodyTables } from '#custody';
import { activeBarriers, mandatesView, type BarrierRow } from '#governance';
import { paginate } from '#web/kit/pager.tsx';
import { parseQueryList } from '#web/kit/query.ts';
import { networkView, toNetworkPlace, type NetworkPlace, type NetworkPlaceRow } from '#defence/network';
import type { Page } from '#runtime';
import { sortByName } from '#web/kit/order.ts';
import { buildHref } from '#web/pages/custody/ledger/links.tsx';
import type { Visit } from '#web/visit.ts';

const MAX_DRAWN = 24;
const MAX_GATES_DRAWN = 6;
const ROWS = 30;

export interface NetworkPageData {
  readonly visit: Visit;
  readonly custody: CustodyTables;
  /** All places by id, sorted by name. */
  readonly all: ReadonlyMap<string, NetworkPlaceRow>;
  readonly drawn: readonly NetworkPlace[];
  readonly listed: Page<NetworkPlace>;
  readonly chosen: readonly NetworkPlace[];
  readonly barriers: readonly BarrierRow[];
}

/** Picks the gates and the busiest places for the map, keeping their order of registration. */
function placesToDraw(rows: readonly NetworkPlaceRow[]): NetworkPlaceRow[] {
  const busiest = rows.toSorted((a, b) => b.loads - a.loads);
  const gates = busiest.filter(({ gate }) => gate).slice(0, MAX_GATES_DRAWN);
  const drawn = new Set([...gates, ...busiest.filter(({ gate }) => !gate)].slice(0, MAX_DRAWN));
  return rows.filter((row) => drawn.has(row));
}

export async function loadNetworkPage(visit: Visit): Promise<NetworkPageData> {
  const [tables, mandates, custody] = await Promise.all([
    visit.read(networkView),
    visit.read(mandatesView),
    visit.read(materialCustodyView),
  ]);
  const barriers = activeBarriers(mandates, visit.now);
  const rows = [...tables.place.scan()];
  const all = new Map(sortByName(rows).map((row) => [row.key, row]));
  const read = new Map<string, NetworkPlace>();
  const loadPlaceDetails = (row: NetworkPlaceRow): NetworkPlace => {
    const place = read.get(row.key) ?? toNetworkPlace(tables, row, barriers);
    read.set(row.key, place);
    return place;
  };
  const page = paginate(visit, [...all.values()], ROWS);
  return {
    visit,
    custody,
    all,
    barriers,
    drawn: placesToDraw(rows).map(loadPlaceDetails),
    listed: { ...page, rows: page.rows.map(loadPlaceDetails) },
    chosen: parseQueryList(visit.query['places'])
      .flatMap((id) => all.get(id) ?? [])
      .map(loadPlaceDetails),
  };
}

export const isPlaceSelected = ({ chosen }: NetworkPageData, id: string): boolean =>
  chosen.some(({ key }) => key === id);

/** The URL of the same page with one place selected or deselected. */
export function toggleSelectionUrl(seen: NetworkPageData, id: string): string {
  const others = seen.chosen.map(({ key }) => key).filter((key) => key !== id);
  const places = isPlaceSelected(seen, id) ? others : [...others, id];
  return buildHref(seen.visit, '/network', { places: places.join() || undefined, cursor: seen.visit.query['cursor'] });
}

/** Whether the active barriers cover all, some or none of a place's lots. */
export function barrierCoverage({ stored }: NetworkPlace): 'all' | 'some' | undefined {
  if (stored.every(({ covered }) => covered === 0)) return undefined;
  return stored.every(({ covered, lots }) => covered === lots) ? 'all' : 'some';
}
