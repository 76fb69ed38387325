// Opening stock is booked as found. These rows tell it from other finds.
import { addAmounts } from '#kernel';
import { temporal, type ReaderOf, type RowsOf } from '#runtime';
import { accountKey, type Posting } from './equation.ts';

export const openingTables = {
  /** Keyed by the log position of each entry of opening stock, so that its corrections count as such too. */
  opening: temporal({}),
  /** The part of an account's `found` that is opening stock, under the account's key. */
  openingStock: temporal({ amount: 'text' }),
};

/** @param datedBy the entry's own log position or, for a correction, that of the entry which it corrects */
export function addToOpeningStock(rows: RowsOf<typeof openingTables>, datedBy: number, posting: Posting): void {
  if (posting.term !== 'found' || !rows.opening.current(String(datedBy))) return;
  const key = accountKey(posting);
  rows.openingStock.put(key, {
    amount: addAmounts(rows.openingStock.cell(key, 'amount') ?? '0', posting.quantity.amount),
  });
}

/** Whether a ledger entry enters opening stock, or corrects it. */
export const isOfOpeningStock = (
  { opening }: ReaderOf<typeof openingTables>,
  { kind, since, corrects }: { readonly kind: string; readonly since: number; readonly corrects: number | null },
): boolean => kind === 'found' && opening.get(String(corrects ?? since)) !== undefined;
