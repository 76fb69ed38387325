// A sale's lines and total, as its page and its delivery note both show them.
import { subtractAmounts } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Column } from '#web/kit/figures-table.tsx';
import type { Visit } from '#web/visit.ts';
import type { Money } from '#custody/trade/money.ts';
import { isGift, sumMoney, valueAt } from '#custody/trade/price.ts';
import type { SaleLine } from '#custody/trade/sales.queries.ts';
import { howSaleStands } from '#custody/trade/standing.ts';
import { keptOf, sumAmounts } from '#custody/trade/totals.ts';
import { formatAmounts, formatMoney, formatPrice } from './wording.ts';

export const isOnOffer = ({ state }: SaleLine): boolean => state === 'offered';
export const isSold = ({ state }: SaleLine): boolean => state === 'accepted';
export const isKept = (line: SaleLine): boolean => howSaleStands([line]).standing === 'sold';
export const isCancelled = ({ state }: SaleLine): boolean => state === 'cancelled';

/** What the lines would fetch if they were accepted as they were sent. */
export const sumAsOffered = (lines: readonly SaleLine[]): Money[] =>
  sumMoney(lines.map(({ price, sent, unit }) => valueAt(price, { amount: sent, unit })));

export const isCorrectedByKeepers = ({ sent, buyersWeight, arrived }: SaleLine): boolean =>
  arrived !== null && subtractAmounts(arrived, buyersWeight ?? sent) !== '0';

/** A weight that the buyer entered stays under her scale, and its correction goes beside it. */
export function amountColumns(visit: Visit): Column<SaleLine>[] {
  const { columns } = visit.words.custody.trade;
  const format = (amount: string | null, { unit }: SaleLine) =>
    amount !== null && formatExactQuantity(visit, { amount, unit });
  return [
    { heading: columns.sent, of: (line) => format(line.sent, line) },
    { heading: columns.arrived, of: (line) => format(line.buyersWeight, line) },
    { heading: columns.correctedTo, of: (line) => isCorrectedByKeepers(line) && format(line.arrived, line) },
    { heading: columns.refused, of: (line) => line.refused !== '0' && format(line.refused, line) },
  ];
}

/** A delivery note has the value of what was delivered. The sale has that of what the buyer kept. */
type Valued = 'value' | 'valueKept';

export function priceColumns(visit: Visit, lines: readonly SaleLine[], of: Valued): Column<SaleLine>[] {
  const { columns, price: words } = visit.words.custody.trade;
  const currency = lines.find(({ value }) => value)?.value?.currency;
  function formatValue(line: SaleLine) {
    if (!isSold(line) || currency === undefined) return undefined;
    return line.value || isGift(line.price)
      ? formatMoney(visit, line[of] ?? { amount: '0', currency })
      : words.notRecorded;
  }
  if (!lines.some(({ price }) => price)) return [];
  return [
    { heading: columns.price, of: ({ price }) => formatPrice(visit, price) },
    { heading: columns.value, of: formatValue },
  ];
}

interface TotalProps {
  readonly visit: Visit;
  readonly lines: readonly SaleLine[];
  readonly of: Valued;
}

/** Nothing unless a line has a value. */
export function SaleTotal({ visit, lines, of }: TotalProps) {
  const { columns, price: words } = visit.words.custody.trade;
  const total = sumMoney(lines.map((line) => line[of] ?? (line.value && { ...line.value, amount: '0' })));
  const withoutPrice = lines.filter((line) => isSold(line) && !line.price);
  const unpriced = sumAmounts(of === 'value' ? withoutPrice : withoutPrice.map(keptOf));
  return total.length === 0 ? null : (
    <p class="sale-total">
      {columns.total} <b>{formatMoney(visit, ...total)}</b>{' '}
      {unpriced.length > 0 && <span class="hint">{words.andUnpriced({ amount: formatAmounts(visit, unpriced) })}</span>}
    </p>
  );
}
