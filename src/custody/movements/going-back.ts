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

/** If the heap has left or is locked, the material stays in `part`, unless a count of the heap has included it. */
export function goBack(act: Movement['act'], part: HeldLot, { heap, at, position }: Home, portion?: Portion): Movement {
  const count = firstCountAfter(heap.counts, at, position);
  // A movement comes after every count of its own instant, but this one has to come before.
  const movement = new Movement(act, [part, heap], count?.at === at ? instantOf(msOf(at) - 1) : at);
  if (canTakeBack(heap, part, act)) {
    const carrier = portion ? movement.takeOut(part.lot, portion.carrier, portion.quantity, true) : part;
    movement.merge(carrier.lot, heap.lot);
  } else if (count?.owner === part.owner) {
    movement.bookAgainst(part.lot, [], { lot: heap, count, change: negated((portion ?? part).quantity) });
  }
  return movement;
}
