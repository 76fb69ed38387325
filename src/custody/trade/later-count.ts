// Finds the heap that a cancelled line goes back into. It does so as of the sale, so a later count stands.
import { dimensionOf, isPositive, type Act, type Instant } from '#kernel';
import type { Load } from '#runtime';
import { stockCountsView } from '../counts/counts.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { firstCountAfter } from '../lot-state/standing-counts.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold, type HeldLot } from '../lot-state/lot.ts';
import { tradeRejections } from './rejections.ts';

export interface Sold {
  /** The line's lot just before the sale. */
  readonly before: HeldLot;
  /** The heap that it was split off. */
  readonly parent: string | undefined;
  readonly position: number;
  readonly at: Instant;
}

const isAtPlaceOf = ({ place, location }: HeldLot, other: { place: string | null; location: string }): boolean =>
  place === undefined ? other.location === location : other.place === place;

/** @throws Rejection FoundSinceSale, since nobody can tell whether that is the same material */
async function assertNotFoundAsNewLot({ before, position, at: soldAt }: Sold, load: Load, { now }: Act): Promise<void> {
  const lots = await load.closedSet(ledgerView, load.positionAt(now), ({ entry }) => {
    const found: string[] = [];
    const seek = entry.seeker({ material: before.material }, 'newest');
    for (let at = seek(Infinity); at !== undefined && at > position; at = seek(at - 1)) {
      const row = entry.require(`${at}.0`);
      const isNewLot = row.kind === 'found' && row.provenance !== null;
      if (isNewLot && row.owner === before.owner && isAtPlaceOf(before, row)) found.push(row.lot);
    }
    return found;
  });
  for (const id of lots) {
    const lot = load(lotFold, lotStream(id));
    if (lot.status === 'held' && lot.opening && lot.opening.at > soldAt && isPositive(lot.opening.difference))
      throw tradeRejections.FoundSinceSale({ found: id });
  }
}

/** The heap that the line came from. A whole lot has none, but a later count may have found it in a neighbour. */
export async function loadHomeOfLine(sold: Sold, load: Load, act: Act): Promise<HeldLot | undefined> {
  const { before, parent, at } = sold;
  await assertNotFoundAsNewLot(sold, load, act);
  const loadHeld = (id: string) => [load(lotFold, lotStream(id))].filter((lot) => lot.status === 'held');
  if (parent !== undefined) return loadHeld(parent)[0];
  const neighbours = await load.closedSet(stockCountsView, load.positionAt(act.now), ({ count, line }) =>
    [...count.scan()]
      .filter((one) => one.occurredAt > at && isAtPlaceOf(before, one))
      .flatMap(({ key }) => [...line.scan({ count: key })].filter(({ material }) => material === before.material))
      .map(({ lot, outcome }) => ({ lot, outcome })),
  );
  if (neighbours.some(({ outcome }) => outcome === 'waiting')) throw tradeRejections.CountWaits();
  const counted = neighbours
    .flatMap(({ lot }) => loadHeld(lot))
    .filter(({ quantity }) => dimensionOf(quantity.unit) === dimensionOf(before.quantity.unit))
    .flatMap((heap) => [firstCountAfter(heap.counts, at) ?? []].flat().map((count) => ({ heap, count })));
  return (counted.find(({ count }) => isPositive(count.difference)) ?? counted[0])?.heap;
}
