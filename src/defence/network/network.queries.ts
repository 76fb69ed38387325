// Queries on the network: a place's routes, the materials stored there, and how many lots the barriers protect.
import { coversMaterial } from '#community';
import type { BarrierRow } from '#governance';
import type { Read, ReaderOf } from '#runtime';
import type { networkView } from './network.view.ts';

export type NetworkTables = ReaderOf<typeof networkView.tables>;
export type NetworkPlaceRow = Read<typeof networkView.tables.place.columns>;

export interface Route {
  readonly other: string;
  readonly loads: number;
}

export interface StoredMaterial {
  readonly material: string;
  readonly lots: number;
  /** How many of the lots a barrier covers. */
  readonly covered: number;
}

export interface NetworkPlace extends NetworkPlaceRow {
  readonly routes: readonly Route[];
  readonly stored: readonly StoredMaterial[];
}

/**
 * The materials stored at a place, sorted by number of lots, largest first. A lot counts as covered if a barrier names
 * its material or anything that it was made from.
 */
function materialsStoredAt(
  { stored }: NetworkTables,
  place: NetworkPlaceRow,
  barriers: readonly BarrierRow[],
): StoredMaterial[] {
  const isUnderBarrier = (material: string) => barriers.some((barrier) => coversMaterial(barrier.scope, material));
  const sums = new Map<string, StoredMaterial>();
  for (const { material, madeOf, lots } of [place.key, place.name].flatMap((spot) => [...stored.scan({ spot })])) {
    const sum = sums.get(material) ?? { lots: 0, covered: 0 };
    const covered = [material, ...madeOf].some(isUnderBarrier) ? lots : 0;
    sums.set(material, { material, lots: sum.lots + lots, covered: sum.covered + covered });
  }
  return [...sums.values()].toSorted((a, b) => b.lots - a.lots);
}

/** Adds the stored materials and the routes to a place's row. The busiest route comes first. */
export function toNetworkPlace(
  tables: NetworkTables,
  row: NetworkPlaceRow,
  barriers: readonly BarrierRow[],
): NetworkPlace {
  const routes = Array.from(tables.route.scan({ place: row.key }), ({ other, loads }) => ({ other, loads }));
  return {
    ...row,
    routes: routes.toSorted((a, b) => b.loads - a.loads),
    stored: materialsStoredAt(tables, row, barriers),
  };
}
