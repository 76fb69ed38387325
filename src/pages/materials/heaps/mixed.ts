// A lot's row names only the source of its first load, so pages ask here before they show it.
import { hasOtherLoads, type ChangeRow, type HeapTables } from '../../../custody/heaps/index.ts';

/** Whether other loads went into the lot, or into a heap before the lot was split from it. */
export function isMixed(heaps: HeapTables, lot: string): boolean {
  const first = (of: string, kind: string) => heaps.change.list({ where: { lot: of, kind }, limit: 1 }).rows[0] as ChangeRow | undefined;
  if (hasOtherLoads(heaps, lot)) return true;
  let split = first(lot, 'splitFrom');
  while (split?.change.kind === 'splitFrom') {
    const merge = first(split.change.other, 'mergedFrom');
    if (merge && merge.since < split.since) return true;
    split = first(split.change.other, 'splitFrom');
  }
  return false;
}
