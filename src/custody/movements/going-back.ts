// What never left after all goes back into its heap as of when it was taken out, so a later count stands.
import { instantOf, msOf, negated, type Instant, type Quantity } from '#kernel';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import type { LotId } from '../lot-state/lot.events.ts';
import type { HeldLot } from '../lot-state/lot.ts';
import { firstCountAfter } from '../lot-state/standing-counts.ts';
import { lotsMix, Movement } from './movement.ts';

/** The heap that would have the material if it had never left, and since when. */
export interface Home {
  readonly heap: HeldLot;
  readonly at: Instant;
  readonly position: number;
}

/** Some of a lot that must stay open for later entries. A new lot carries it to the heap. */
interface Portion {
  readonly quantity: Quantity;
  readonly carrier: LotId;
}

function canTakeBack(heap: HeldLot, part: HeldLot, act: Movement['act']): boolean {
  const lock = heap.offer ?? heap.loan ?? heap.container ?? heap.mergedInto ?? rejectionIfOnHold(heap, act);
  return !lock && lotsMix(part, heap) && heap.place === part.place;
}

/** A count makes every such correction wait for a second person, so none has to wait again. */
function beginAtParting(act: Movement['act'], part: HeldLot, { heap, at, position }: Home) {
  const count = firstCountAfter(heap.counts, at, position);
  // A movement comes after every count of its own instant, but this one has to come before.
  const occurredAt = count?.at === at ? instantOf(msOf(at) - 1) : at;
  return { count, movement: new Movement({ ...act, isSeconded: true }, [part, heap], occurredAt) };
}

/** The opposite of `goBack`: more had left the heap with this part. Undefined if the heap has left or is locked. */
export function takeMore(act: Movement['act'], part: HeldLot, home: Home, more: Portion): Movement | undefined {
  if (!canTakeBack(home.heap, part, act)) return undefined;
  const { movement } = beginAtParting(act, part, home);
  movement.merge(movement.takeOut(home.heap.lot, more.carrier, more.quantity, true).lot, part.lot);
  return movement;
}

/** If the heap has left or is locked, the material stays in `part`, unless a count of the heap has included it. */
export function goBack(act: Movement['act'], part: HeldLot, home: Home, portion?: Portion): Movement {
  const { heap } = home;
  const { movement, count } = beginAtParting(act, part, home);
  if (canTakeBack(heap, part, act)) {
    const carrier = portion ? movement.takeOut(part.lot, portion.carrier, portion.quantity, true) : part;
    movement.merge(carrier.lot, heap.lot);
  } else if (count?.owner === part.owner) {
    movement.bookAgainst(part.lot, [], { lot: heap, count, change: negated((portion ?? part).quantity) });
  }
  return movement;
}
