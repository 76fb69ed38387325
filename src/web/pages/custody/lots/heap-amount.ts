// The amount that a form for a sale or a handover sends if the keeper leaves it empty.
import { lotStream } from '#custody';
import { lotAsOf } from '#custody/counts/lot-as-of.ts';
import { lotBookFold } from '#custody/movements/lot-book.ts';
import { isPositive, type Instant, type Quantity } from '#kernel';
import type { CommandExecutor } from '#runtime';

export type Folds = CommandExecutor['folds'];

/**
 * All that a heap had at that time, because a stated amount leaves the heap behind for the slips that are typed later. Any lot may be a
 * heap if the entry is late. Otherwise a single load goes whole, and keeps the number on its label.
 */
export function findHeapAmount(folds: Folds, id: string, occurredAt: Instant | undefined): Quantity | undefined {
  const book = folds.load(lotBookFold, lotStream(id)).state;
  const { lot, forgottenUpTo = '' } = book;
  if (lot.status === 'absent') return undefined;
  const then = occurredAt && occurredAt >= forgottenUpTo ? lotAsOf(lot, book, occurredAt).quantity : undefined;
  if (then && isPositive(then)) return then;
  return isPositive(lot.quantity) && (lot.isHeap || lot.counts || occurredAt) ? lot.quantity : undefined;
}
