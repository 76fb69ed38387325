// The amount of a loan or of its return.
import type { LotRow } from '#custody';
import { quantityOf } from '#kernel';
import { AmountField, formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';

/**
 * Required, because the browser's Back button empties the field, and empty would mean the whole lot. A single piece
 * needs no amount.
 */
export function LoanAmountField({
  visit,
  row,
  label,
}: {
  readonly visit: Visit;
  readonly row: LotRow;
  readonly label: string;
}) {
  const held = quantityOf(row);
  if (held.unit === 'H87' && held.amount === '1') return null;
  const hint = visit.words.custody.loans.amountHint({ amount: formatExactQuantity(visit, held) });
  return <AmountField visit={visit} name="amount" label={label} hint={hint} unit={held.unit} required />;
}
