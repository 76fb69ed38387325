// A count stands when an earlier sale is cancelled. The line takes the place of what the count found, and the rest of
// it was not there, so it is lost at that count.
import {
  addAmounts,
  compare,
  convert,
  dimensionOf,
  isPositive,
  negated,
  subtract,
  type Act,
  type Instant,
  type Quantity,
} from '#kernel';
import type { Load } from '#runtime';
import { stockCountsView } from '../counts/counts.view.ts';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import type { CountDifference, LastCount } from '../lot-state/late-entry.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold, type HeldLot } from '../lot-state/lot.ts';
import { lotsMix, type Movement } from '../movements/movement.ts';
import { tradeRejections } from './rejections.ts';

export interface Sold {
  /** The line's lot just before the sale. */
  readonly before: HeldLot;
  /** The heap that it was split off. */
  readonly parent: string | undefined;
  readonly position: number;
  readonly at: Instant;
}

export interface CountedHeap {
  readonly heap: HeldLot;
  readonly count: LastCount;
  /** What counts since the sale found, and nothing has explained yet. */
  readonly finds: readonly CountDifference[];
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
    if (lot.status === 'held' && lot.opening && lot.opening.at > soldAt && isPositive(lot.opening.change))
      throw tradeRejections.FoundSinceSale({ found: id });
  }
}

/** A find can also have been reversed on the line of another sale, which its heap does not know. */
const loadRestOfFinds = (finds: readonly CountDifference[], load: Load, { now }: Act) =>
  load.closedSet(ledgerView, load.positionAt(now), ({ entry }) =>
    finds.map((find) => {
      const { day, amount, unit } = entry.require(`${find.position}.0`);
      const later = [...entry.scan({ day: day ?? '' })].filter(({ corrects }) => corrects === find.position);
      return { ...find, change: { amount: later.reduce((sum, one) => addAmounts(sum, one.amount), amount), unit } };
    }),
  );

/** The heap that stood for the line in a count since its sale: one with a find, or else its own, or else a neighbour. */
export async function loadCountedHeap(sold: Sold, load: Load, act: Act): Promise<CountedHeap | undefined> {
  const { before, parent, at } = sold;
  await assertNotFoundAsNewLot(sold, load, act);
  const neighbours = await load.closedSet(stockCountsView, load.positionAt(act.now), ({ count, line }) =>
    [...count.scan()]
      .filter((one) => one.occurredAt > at && isAtPlaceOf(before, one))
      .flatMap(({ key }) => [...line.scan({ count: key })].filter(({ material }) => material === before.material))
      .map(({ lot, outcome }) => ({ lot, outcome })),
  );
  if (neighbours.some(({ outcome }) => outcome === 'waiting')) throw tradeRejections.CountWaits();
  const counted: CountedHeap[] = [];
  for (const id of new Set([parent ?? [], neighbours.map(({ lot }) => lot)].flat())) {
    const heap = load(lotFold, lotStream(id));
    if (heap.status === 'absent' || dimensionOf(heap.quantity.unit) !== dimensionOf(before.quantity.unit)) continue;
    const { lastCount: count, differences = [] } = heap.owner === before.owner ? heap : (heap.formerCounts ?? {});
    if (!count || count.at <= at) continue;
    const found = differences.filter((one) => one.at > at && isPositive(one.change));
    const finds = (await loadRestOfFinds(found, load, act)).filter(({ change }) => isPositive(change));
    counted.push({ heap, count, finds });
  }
  return counted.find(({ finds }) => finds.length > 0) ?? counted[0];
}

/**
 * The line goes into the counted heap. If that has left or is locked, the bookings are made on the line itself.
 * @param remaining what the sale's other lines have left of each find, by its log position
 */
export function keepCount(
  movement: Movement,
  id: string,
  { heap, count, finds }: CountedHeap,
  remaining: Map<number, Quantity>,
  act: Parameters<typeof rejectionIfOnHold>[1],
): void {
  const line = movement.lot(id);
  const isLocked = heap.offer ?? heap.loan ?? heap.container ?? heap.mergedInto ?? rejectionIfOnHold(heap, act);
  let rest = line.quantity;
  const reversals = finds.map(({ position, change, at, count: of }) => {
    const left = convert(remaining.get(position) ?? change, rest.unit);
    const part = compare(left, rest) < 0 ? left : rest;
    rest = subtract(rest, part);
    remaining.set(position, subtract(left, part));
    const partOf = { kind: 'count', id: of } as const;
    return { cause: 'found', change: negated(part), corrects: position, partOf, occurredAt: at } as const;
  });
  const partOf = { kind: 'count', id: count.count } as const;
  const loss = { cause: 'lost', change: negated(rest), partOf, occurredAt: count.at } as const;
  movement.keepCount(id, !isLocked && lotsMix(line, heap) ? heap.lot : id, [...reversals, loss]);
}
