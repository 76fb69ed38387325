// Decides what is a return, for the ledger and for sales. A return is a lot that its buyer hands back to its seller,
// even after splits and merges. It undoes as much of its sales as the buyer still keeps, the newest first. Amounts are
// in kilograms, litres or pieces.
import { addAmounts, inBaseUnit, negated, subtractAmounts, type Quantity, type Recorded } from '#kernel';
import { json, temporal, type RowsOf } from '#runtime';
import type { LedgerEvent } from './entries.ts';

export const returnTables = {
  /** The community and its facilities, which count as one seller. */
  ourSide: temporal({}),
  /** The log positions of the sales by which a lot's owner got what is in it, oldest first. Keyed by lot. */
  bought: temporal({ sales: json<readonly number[]>() }),
  /** Keyed by the log position of the sale's acceptance. `returns` may undo it. */
  purchase: temporal({ seller: 'text', amount: 'text', undone: 'text', returns: json<readonly number[]>() }),
  /** Keyed by the log position of the return. `undoes` has an amount for each of its `sales`. */
  return: temporal({ amount: 'text', sales: json<readonly number[]>(), undoes: json<readonly string[]>() }),
};

type Rows = RowsOf<typeof returnTables>;

/** How much more of a sale a return undoes than before. Both are named by their log positions. */
export interface Undoing {
  readonly sale: number;
  readonly return: number;
  readonly amount: string;
}

const US = 'us';
const sideOf = ({ ourSide }: Rows, party: string): string => (ourSide.current(party) ? US : party);
const joinInOrder = (...lists: readonly (readonly number[])[]): number[] =>
  [...new Set(lists.flat())].toSorted((a, b) => a - b);
const atMost = (one: string, other: string): string => (subtractAmounts(one, other).startsWith('-') ? one : other);

function addToUndone({ purchase }: Rows, sale: number, amount: string): void {
  purchase.change(String(sale), { undone: addAmounts(purchase.require(String(sale)).undone, amount) });
}

/** Works out afresh what these returns undo, the earliest first. */
function settle(rows: Rows, positions: readonly number[]): Undoing[] {
  const returns = positions.map((position) => ({ position, ...rows.return.require(String(position)) }));
  for (const { sales, undoes } of returns)
    for (const [n, sale] of sales.entries()) addToUndone(rows, sale, subtractAmounts('0', undoes[n] ?? '0'));
  return returns.flatMap(({ position, amount, sales, undoes: before }) => {
    let rest = amount;
    const undoes = sales.map((sale) => {
      const { amount: sold, undone } = rows.purchase.require(String(sale));
      const least = atMost(rest, subtractAmounts(sold, undone));
      const part = least.startsWith('-') ? '0' : least;
      rest = subtractAmounts(rest, part);
      addToUndone(rows, sale, part);
      return part;
    });
    rows.return.change(String(position), { undoes });
    return sales
      .map((sale, n) => ({ sale, return: position, amount: subtractAmounts(undoes[n] ?? '0', before[n] ?? '0') }))
      .filter((one) => one.amount !== '0');
  });
}

/** Once a lot has gone to anybody but its seller, it cannot be returned. */
function passOwnership(rows: Rows, position: number, lot: string, from: string, to: string, held: Quantity): Undoing[] {
  const { bought, purchase } = rows;
  const { amount } = inBaseUnit(held);
  const all = bought.cell(lot, 'sales');
  if (all) bought.close(lot);
  const sales = (all ?? []).filter((sale) => purchase.cell(String(sale), 'seller') === sideOf(rows, to));
  if (sales.length > 0) {
    rows.return.open(String(position), { amount, sales: sales.toReversed(), undoes: [] });
    for (const key of sales.map(String))
      purchase.change(key, { returns: [...purchase.require(key).returns, position] });
    return settle(rows, [position]);
  }
  if (sideOf(rows, to) === US) return [];
  purchase.open(String(position), { seller: sideOf(rows, from), amount, undone: '0', returns: [] });
  bought.open(lot, { sales: [position] });
  return [];
}

/** A correction changes the handovers that passed on the wrong amount, and the one whose weight on arrival it is. */
function correctHandovers(rows: Rows, positions: readonly number[], change: Quantity): Undoing[] {
  const sales = joinInOrder(positions).flatMap((position) => {
    const key = String(position);
    const table = rows.purchase.current(key) ? rows.purchase : rows.return;
    const before = table.current(key);
    if (!before) return [];
    table.change(key, { amount: addAmounts(before.amount, inBaseUnit(change).amount) });
    return 'sales' in before ? before.sales : position;
  });
  return settle(rows, joinInOrder(...sales.map((sale) => rows.purchase.require(String(sale)).returns)));
}

/** Call it for every event of the ledger. @param amountOf what a lot holds at its handover */
export function followReturns(
  rows: Rows,
  { type, data, position }: Recorded<LedgerEvent>,
  amountOf: (lot: string) => Quantity,
): Undoing[] {
  const { lot } = data;
  if (type === 'OfferAccepted' && data.passes !== 'custody' && data.to !== data.owner)
    return passOwnership(rows, position, lot, data.owner, data.to, amountOf(lot));
  if (type === 'OwnershipGivenUp')
    return passOwnership(rows, position, lot, data.person, data.community, amountOf(lot));
  if (type === 'QuantityBooked' && data.corrects !== undefined)
    return correctHandovers(rows, [...(data.passedOn ?? []), ...(data.reweighed ? [data.corrects] : [])], data.change);
  if (type === 'LotSplit' && data.neverLeft)
    return data.neverLeft.arrived ? correctHandovers(rows, [data.neverLeft.acceptance], negated(data.quantity)) : [];
  const isAffected = type === 'LotSplit' || type === 'LotMerged' || type === 'TransferCancelled';
  const sales = isAffected ? rows.bought.cell(lot, 'sales') : undefined;
  if (!sales) return [];
  if (type === 'LotSplit') rows.bought.open(data.part, { sales });
  if (type === 'LotMerged')
    rows.bought.put(data.into, { sales: joinInOrder(sales, rows.bought.cell(data.into, 'sales') ?? []) });
  if (type === 'TransferCancelled') rows.bought.close(lot);
  return [];
}
