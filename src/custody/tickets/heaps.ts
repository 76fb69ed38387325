// Chooses the heaps that a ticket file's loads go into.
import { communityRejections } from '#community';
import { compare, dimensionOf, quantityOf } from '#kernel';
import type { EmptiedHeap } from '../heaps/heaps.queries.ts';
import { findLotUnchecked } from '../material-custody/lots.queries.ts';
import type { CustodyTables, LotRow } from '../material-custody/material-custody.queries.ts';
import { movementRejections } from '../movements/rejections.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { splitAnswer } from './matching.ts';
import type { Destination, TicketIntake } from './ticket-file.events.ts';

/** What a keeper can choose instead of an existing heap: merge the loads into a new heap, or keep each as a lot. */
export const NEW_HEAP = 'new';
export const NO_HEAP = 'none';

/**
 * How many of the oldest lots to search, and how many of the newest. The oldest matter because a heap keeps its id, so
 * a busy heap is often old.
 */
const LOTS_SEARCHED = 100;

/**
 * The lots that a load could be merged into, largest first.
 * @param emptied The custodian's emptied heaps. Each is a candidate only for a load that came before it was emptied.
 */
export function candidateHeapsFor(
  { lot }: CustodyTables,
  { material, quantity, occurredAt }: TicketIntake,
  to: Destination,
  emptied: readonly EmptiedHeap[],
): LotRow[] {
  const wasThere = (heap: EmptiedHeap): boolean =>
    heap.material === material && heap.place === to.place && heap.owner === to.owner && occurredAt <= heap.emptiedAt;
  const search = { where: { ...to, material }, limit: LOTS_SEARCHED };
  const rows = new Map(
    [...lot.find(search).rows, ...lot.find({ ...search, order: 'newest' }).rows].map((row) => [row.key, row]),
  );
  const isAvailable = (row: LotRow): boolean =>
    row.transfer === null && row.container === null && row.inTrustFor === null;
  const canMixWithLoad = (row: LotRow): boolean =>
    row.model !== 'identity-preserved' && dimensionOf(row.unit) === dimensionOf(quantity.unit);
  return [...rows.values(), ...emptied.filter(wasThere)]
    .filter(isAvailable)
    .filter(canMixWithLoad)
    .toSorted((a, b) => compare(quantityOf(b), quantityOf(a)));
}

/**
 * Assigns each load to the heap chosen for its material. For a new heap, the first load becomes the heap.
 * @throws Rejection NotInTheCatalogue, NoSuchLot, LotsDoNotMix
 */
export function assignHeaps(
  intakes: readonly TicketIntake[],
  answers: readonly string[],
  custody: CustodyTables,
): TicketIntake[] {
  const chosen = new Map(answers.map(splitAnswer));
  for (const [material, into] of chosen) {
    if (!custody.material.get(material)) throw communityRejections.NotInTheCatalogue({ materials: [material] });
    if (into === NEW_HEAP || into === NO_HEAP) continue;
    const heap = findLotUnchecked(custody, into);
    if (!heap) throw custodyRejections.NoSuchLot({ lot: into });
    if (heap.material !== material) throw movementRejections.LotsDoNotMix({ material, into });
  }
  const started = new Map<string, string>();
  return intakes.map((intake) => {
    const choice = chosen.get(intake.material) ?? NO_HEAP;
    if (choice === NO_HEAP) return intake;
    const kind = `${intake.material} ${dimensionOf(intake.quantity.unit)}`;
    const into = choice === NEW_HEAP ? started.get(kind) : choice;
    if (into) return { ...intake, into };
    started.set(kind, intake.lot);
    return intake;
  });
}
