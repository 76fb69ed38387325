// Finds the heap that a cancelled line goes back into. It does so as of the sale, so a later count stands.
import { dimensionOf, isPositive, type Act } from '#kernel';
import type { Load } from '#runtime';
import type { FormerStock } from '../corrections/never-left.ts';
import { stockCountsView } from '../counts/counts.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { firstCountAfter } from '../lot-state/standing-counts.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold, type HeldLot } from '../lot-state/lot.ts';
import type { Home } from '../movements/going-back.ts';
import { tradeRejections } from './rejections.ts';

const isAtPlaceOf = ({ place, location }: HeldLot, other: { place: string | null; location: string }): boolean =>
  place === undefined ? other.location === location : other.place === place;

/** @throws Rejection FoundSinceSale, since nobody can tell whether that is the same material */
async function assertNotFoundAsNewLot(
  { before, acceptance, at: soldAt }: FormerStock,
  load: Load,
  { now }: Act,
): Promise<void> {
  const lots = await load.closedSet(ledgerView, load.positionAt(now), ({ entry }) => {
    const found: string[] = [];
    const seek = entry.seeker({ material: before.material }, 'newest');
    for (let at = seek(Infinity); at !== undefined && at > acceptance; at = seek(at - 1)) {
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

/**
 * The heap at the same place in which a later count found more than the books had. That may be the lot that was sold.
 * @throws Rejection CountWaits
 */
async function loadNeighbourWithSurplus({ before, at, acceptance: position }: FormerStock, load: Load, { now }: Act) {
  const counted = await load.closedSet(stockCountsView, load.positionAt(now), ({ count, line }) =>
    [...count.scan()]
      .filter((one) => one.occurredAt > at && isAtPlaceOf(before, one))
      .flatMap(({ key }) => [...line.scan({ count: key })].filter(({ material }) => material === before.material))
      .map(({ lot, outcome }) => ({ lot, outcome })),
  );
  if (counted.some(({ outcome }) => outcome === 'waiting')) throw tradeRejections.CountWaits();
  const hasSurplus = ({ counts, quantity }: HeldLot): boolean => {
    const count = firstCountAfter(counts, at, position);
    const isSameDimension = dimensionOf(quantity.unit) === dimensionOf(before.quantity.unit);
    return isSameDimension && count !== undefined && isPositive(count.difference);
  };
  const neighbours = counted.map(({ lot }) => load(lotFold, lotStream(lot))).filter((lot) => lot.status === 'held');
  const heap = neighbours.find(hasSurplus);
  return heap && { heap, at, position };
}

/** A part goes back into its own heap. A whole lot stays by itself, unless a count has found it in a neighbour. */
export async function loadHomeOfLine(sold: FormerStock, load: Load, act: Act): Promise<Home | undefined> {
  await assertNotFoundAsNewLot(sold, load, act);
  return sold.home ?? loadNeighbourWithSurplus(sold, load, act);
}
