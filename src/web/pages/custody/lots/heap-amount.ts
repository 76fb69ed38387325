// The amount that a form for a sale or a handover sends if the keeper leaves it empty.
import { lotFold, lotStream } from '#custody';
import { isPositive, type Instant, type Quantity } from '#kernel';
import type { CommandExecutor } from '#runtime';

export type Folds = CommandExecutor['folds'];

/**
 * All of a heap, because a stated amount leaves the heap behind for the slips that are typed later. Any lot may be a
 * heap if the entry is late. Otherwise a single load goes whole, and keeps the number on its label.
 */
export function findHeapAmount(folds: Folds, id: string, occurredAt: Instant | undefined): Quantity | undefined {
  const lot = folds.load(lotFold, lotStream(id)).state;
  if (lot.status === 'absent' || !isPositive(lot.quantity)) return undefined;
  return lot.isHeap || lot.counts || occurredAt ? lot.quantity : undefined;
}
