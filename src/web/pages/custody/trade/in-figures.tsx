// What sales add to the dashboard and the books: their proceeds, and the differences at buyers' scales.
import { PUBLIC } from '#community';
import { compare, dimensionOf, isPositive, maySee, type Period, type Quantity, type Viewer } from '#kernel';
import { runInSteps } from '#runtime';
import type { Visit } from '#web/visit.ts';
import { readSoldLines, type SaleLine } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { sumAmounts, sumShortfalls, sumValuesKept } from '#custody/trade/totals.ts';
import { formatMoney } from './wording.ts';
import { buildHref } from '../ledger/links.tsx';

const readLines = async (visit: Visit, viewer: Viewer, period: Period, material: string | undefined) =>
  runInSteps(readSoldLines(await visit.read(salesView), viewer, { period, material, isPricedOrWeighed: true }));

/** The period's lines that have a price or a buyer's weight. */
export async function loadPricedOrWeighed(visit: Visit, period: Period, material?: string): Promise<SaleLine[]> {
  return maySee(visit.viewer, ['community']) ? readLines(visit, visit.viewer, period, material) : [];
}

/** They are for everybody who may see the losses. Before 2.0, a keeper's correction counted as the buyer's weight. */
export async function loadShortfalls(visit: Visit, period: Period, material?: string, isBefore2 = false) {
  const lines = await readLines(visit, { ...PUBLIC, member: true }, period, material);
  return sumShortfalls(isBefore2 ? lines.map((line) => ({ ...line, buyersWeight: line.arrived })) : lines);
}

export function isOnlyShortfall(shortfalls: readonly Quantity[], lost: readonly Quantity[]): boolean {
  const sums = sumAmounts(shortfalls.filter(isPositive));
  return lost.every((whole) => sums.some((one) => one.unit === whole.unit && compare(one, whole) === 0));
}

/** A shortfall is booked as lost. So the losses name it, although keepers may have corrected it since. */
export function nameLosses(
  visit: Visit,
  shortfalls: readonly Quantity[],
  lost: readonly Quantity[],
  usual: string,
): string {
  const { difference, withDifference } = visit.words.custody.trade;
  const included = sumAmounts(shortfalls.filter(isPositive)).filter((one) =>
    lost.some(({ unit }) => dimensionOf(unit) === dimensionOf(one.unit)),
  );
  if (included.length === 0) return usual;
  const amount = visit.say.list(included.map((one) => visit.formatQuantity(one)));
  return isOnlyShortfall(shortfalls, lost) ? difference : withDifference({ losses: usual, amount });
}

/** The label and figure of what sales brought in. Undefined unless there are prices. */
export function renderSales(visit: Visit, lines: readonly SaleLine[], { from, to }: Period, material?: string) {
  const total = sumValuesKept(lines);
  if (total.length === 0) return undefined;
  return (
    <div>
      <dt>{visit.words.custody.trade.report.onDashboard}</dt>
      <dd class="figure">
        <a href={buildHref(visit, '/sales', { from, to, material })}>{formatMoney(visit, ...total)}</a>
      </dd>
    </div>
  );
}
