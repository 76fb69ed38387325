// Finds the emptied heaps that pages offer for late entries.
import { materialCustodyView } from '#custody';
import { heapsView, listEmptiedHeaps, type EmptiedHeap } from '#custody/heaps';
import type { Visit } from '#web/visit.ts';

/** The caller must check that the reader may see these custodians' lots. */
export async function loadEmptiedHeaps(visit: Visit, custodians: readonly string[]): Promise<EmptiedHeap[]> {
  if (visit.isPast) return [];
  const [heaps, custody] = await Promise.all([visit.read(heapsView), visit.read(materialCustodyView)]);
  return [...new Set(custodians)].flatMap((custodian) => listEmptiedHeaps(heaps, custody, custodian, visit.now));
}
