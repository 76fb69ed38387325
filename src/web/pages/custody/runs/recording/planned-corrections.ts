// A run's correction is a correction of each of its entries, and so can reach a sale.
import { ledgerView } from '#custody';
import type { Quantity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { PlannedCorrection } from '#custody/trade/reached-lines.ts';

/** The run's inputs and products, each with the log position of its entry. */
export async function listEntriesOfRun(visit: Visit, run: string): Promise<PlannedCorrection[]> {
  const { entry } = await visit.read(ledgerView);
  return [...entry.scan({ run })]
    .filter(({ kind, corrects }) => corrects === null && (kind === 'used' || kind === 'made'))
    .map(({ lot, since }) => ({ lot, entry: since }));
}

/** Keeps the entries that get a new amount. */
export const withNewAmounts = (
  entries: readonly PlannedCorrection[],
  lines: readonly { readonly lot: string; readonly quantity?: Quantity }[],
): PlannedCorrection[] =>
  entries.flatMap((entry) => {
    const quantity = lines.find(({ lot }) => lot === entry.lot)?.quantity;
    return quantity ? { ...entry, quantity } : [];
  });
