// Nothing is paid on a sale whose figures are in doubt: it is left for the next payday.
import type { CorrectionTables } from '../corrections/corrections.queries.ts';
import { correctionsView } from '../corrections/corrections.view.ts';
import type { SalesTables } from '../trade/sales.queries.ts';
import { salesView } from '../trade/sales.view.ts';
import { findPaydayOfSale } from './coverage.ts';
import type { PaydayTerms } from './payday.events.ts';
import type { SoldLine } from './step.ts';
import type { ReadView } from './view-reader.ts';

interface DoubtTables {
  readonly sales: SalesTables;
  readonly corrections: CorrectionTables;
}

export const readDoubts = async (read: ReadView, position: number): Promise<DoubtTables> => ({
  sales: await read(salesView, position),
  corrections: await read(correctionsView, position),
});

/** The sales that are due, but for a correction that waits: of the sale, or of an entry of a lot that it sold. */
export function listPostponed(
  { sales, corrections }: DoubtTables,
  earlier: readonly PaydayTerms[],
  lines: readonly SoldLine[],
): string[] {
  const lots = new Set(Array.from(corrections.correction.scan({ state: 'waiting' }), ({ lot }) => lot));
  const waiting = new Set(Array.from(sales.waiting.scan(), ({ key }) => key));
  const inDoubt = lines.filter(({ sale, lot }) => waiting.has(sale) || lots.has(lot));
  const due = inDoubt.filter((line) => line.value && findPaydayOfSale(earlier, line) < 0);
  return [...new Set(due.map(({ sale }) => sale))];
}

/** Whether a correction that was proposed after this log position still waits. */
export const hasDoubtAfter = ({ sales, corrections }: DoubtTables, position: number): boolean =>
  [...sales.waiting.scan(), ...corrections.correction.scan({ state: 'waiting' })].some(({ since }) => since > position);
