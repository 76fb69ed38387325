// What sales add to the dashboard and the books. Only members see either.
import { compare, dimensionOf, isPositive, maySee, type Period, type Quantity } from '#kernel';
import { runInSteps } from '#runtime';
import type { Visit } from '#web/visit.ts';
import { readSoldLines, type SaleLine } from '../sales.queries.ts';
import { salesView } from '../sales.view.ts';
import { sumAmounts, sumValues } from '../totals.ts';
import { formatMoney } from './wording.ts';
import { buildHref } from '../../ledger/pages/links.tsx';

/** The period's lines that have a price or a buyer's weight. */
export async function loadPricedOrWeighed(visit: Visit, period: Period, material?: string): Promise<SaleLine[]> {
  if (!maySee(visit.viewer, ['community'])) return [];
  const filter = { period, material, isPricedOrWeighed: true } as const;
  return runInSteps(readSoldLines(await visit.read(salesView), visit.viewer, filter));
}

/** A shortfall is booked as lost. A figure that includes one says so in its name. */
export function nameLosses(visit: Visit, shortfalls: readonly Quantity[], lost: Quantity, usual: string): string {
  const { difference, withDifference } = visit.words.custody.trade;
  const shortfall = sumAmounts(shortfalls.filter(isPositive)).find(
    ({ unit }) => dimensionOf(unit) === dimensionOf(lost.unit),
  );
  if (!shortfall) return usual;
  return compare(shortfall, lost) === 0
    ? difference
    : withDifference({ losses: usual, amount: visit.formatQuantity(shortfall) });
}

interface Props extends Period {
  readonly visit: Visit;
  readonly lines: readonly SaleLine[];
  readonly material: string | null;
}

/** Nothing unless there are prices. */
export function SalesLine({ visit, lines, from, to, material }: Props) {
  const total = sumValues(lines);
  return total.length === 0 ? null : (
    <p class="fetched">
      <a href={buildHref(visit, '/sales', { from, to, material: material ?? undefined })}>
        {visit.words.custody.trade.report.onDashboard({ total: formatMoney(visit, ...total) })}
      </a>
    </p>
  );
}
