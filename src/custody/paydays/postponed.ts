// Nothing is paid on a sale whose figures are in doubt: it is left for the next payday.
import type { CorrectionTables } from '../corrections/corrections.queries.ts';
import type { SalesTables } from '../trade/sales.queries.ts';
import { findPaydayOfSale } from './coverage.ts';
import type { PaydayTerms } from './payday.events.ts';
import type { SoldLine } from './step.ts';

export interface DoubtTables {
  readonly sales: SalesTables;
  readonly corrections: CorrectionTables;
}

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
