// A part that never left after all goes back into its heap as of when it was split off, so a later count stands.
import { negated } from '#kernel';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import type { LotId } from '../lot-state/lot.events.ts';
import { firstCountAfter } from '../lot-state/standing-counts.ts';
import { lotsMix, type Movement } from './movement.ts';

/**
 * If the heap has left or is locked, the part stays a lot of its own, unless a count has included it.
 * @param through a new lot to carry the material, if the part must stay open for later entries
 */
export function goBack(movement: Movement, id: LotId, into: LotId, at: string, through?: LotId): void {
  const [part, heap] = [movement.lot(id), movement.lot(into)];
  const isLocked =
    heap.offer ?? heap.loan ?? heap.container ?? heap.mergedInto ?? rejectionIfOnHold(heap, movement.act);
  const count = firstCountAfter(heap.counts, at);
  if (!isLocked && lotsMix(part, heap) && heap.place === part.place)
    movement.merge(through ? movement.takeOut(id, through, part.quantity, true).lot : id, into);
  else if (count?.owner === part.owner)
    movement.bookAgainst(id, [], { lot: heap, count, change: negated(part.quantity) });
}
