// Loads the data for the network page, including the places that the reader has selected. The selection is kept in the
// URL.
import { materialCustody, type CustodyTables } from '#custody';
import { mandatesView } from '#governance';
import {
  networkView,
  placeInNetwork,
  standingBarriers,
  type BarrierRow,
  type NetworkPlace,
  type NetworkPlaceRow,
} from '../index.ts';
import type { Page } from '#runtime';
import { listIn } from '#governance/enactment/pages/guardian.ts';
import { byName } from '#web/kit/order.ts';
import { address, pageOf } from '#custody/ledger/pages/links.tsx';
import type { Visit } from '#web/visit.ts';

const MOST_DRAWN = 24;
const MOST_GATES_DRAWN = 6;
const ROWS = 30;

export interface NetworkSeen {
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
function worthDrawing(rows: readonly NetworkPlaceRow[]): NetworkPlaceRow[] {
  const busiest = rows.toSorted((a, b) => b.loads - a.loads);
  const gates = busiest.filter(({ gate }) => gate).slice(0, MOST_GATES_DRAWN);
  const drawn = new Set([...gates, ...busiest.filter(({ gate }) => !gate)].slice(0, MOST_DRAWN));
  return rows.filter((row) => drawn.has(row));
}

export async function networkSeen(visit: Visit): Promise<NetworkSeen> {
  const [tables, mandates, custody] = await Promise.all([
    visit.read(networkView),
    visit.read(mandatesView),
    visit.read(materialCustody),
  ]);
  const barriers = standingBarriers(mandates, visit.now);
  const rows = [...tables.place.scan()];
  const all = new Map(byName(rows).map((row) => [row.key, row]));
  const read = new Map<string, NetworkPlace>();
  const inFull = (row: NetworkPlaceRow): NetworkPlace => {
    const place = read.get(row.key) ?? placeInNetwork(tables, row, barriers);
    read.set(row.key, place);
    return place;
  };
  const page = pageOf(visit, [...all.values()], ROWS);
  return {
    visit,
    custody,
    all,
    barriers,
    drawn: worthDrawing(rows).map(inFull),
    listed: { ...page, rows: page.rows.map(inFull) },
    chosen: listIn(visit.query['places'])
      .flatMap((id) => all.get(id) ?? [])
      .map(inFull),
  };
}

export const isChosen = ({ chosen }: NetworkSeen, id: string): boolean => chosen.some(({ key }) => key === id);

/** The URL of the same page with one place selected or deselected. */
export function toggling(seen: NetworkSeen, id: string): string {
  const others = seen.chosen.map(({ key }) => key).filter((key) => key !== id);
  const places = isChosen(seen, id) ? others : [...others, id];
  return address(seen.visit, '/network', { places: places.join() || undefined, cursor: seen.visit.query['cursor'] });
}

/** Whether the active barriers cover all, some or none of a place's lots. */
export function coverOf({ stored }: NetworkPlace): 'all' | 'some' | undefined {
  if (stored.every(({ covered }) => covered === 0)) return undefined;
  return stored.every(({ covered, lots }) => covered === lots) ? 'all' : 'some';
}
