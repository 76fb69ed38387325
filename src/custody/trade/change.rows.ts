// Changes a sold line's amounts, and keeps its history: no value changes without a row that says why.
import {
  add,
  compare,
  instantOf,
  subtract,
  type Quantity,
  type Recorded,
  inBaseUnit,
  isPositive,
  subtractAmounts,
} from '#kernel';
import type { Row } from '#runtime';
import { valueAt } from './price.ts';
import type { SalesRows, salesTables } from './sales.tables.ts';
import { accountKey } from '../ledger/equation.ts';

type Line = Row<typeof salesTables.line.columns>;
type Change = Row<typeof salesTables.change.columns>;
type AmountColumn = 'sent' | 'arrived' | 'returned';

const quantityIn = (line: Line, column: AmountColumn | 'refused'): Quantity => ({
  amount: line[column] ?? '0',
  unit: line.unit,
});

const valueOf = (line: Line, arrived = quantityIn(line, 'arrived'), price = line.price) =>
  valueAt(price, subtract(arrived, quantityIn(line, 'refused'))) ?? null;

function shortfallOf({ state, sent, buyersWeight, unit }: Line): Quantity {
  const short = inBaseUnit({ amount: subtractAmounts(sent, buyersWeight ?? sent), unit });
  return state === 'accepted' && isPositive(short) ? short : { ...short, amount: '0' };
}

/** Changes a line, and keeps its seller's shortfall in step. */
export function changeLine(rows: SalesRows, transfer: string, patch: Partial<Line>): void {
  const before = rows.line.require(transfer);
  rows.line.change(transfer, patch);
  const quantity = subtract(shortfallOf({ ...before, ...patch }), shortfallOf(before));
  if (quantity.amount === '0') return;
  const key = accountKey({ ...before, quantity });
  rows.shortfall.put(key, add(quantity, rows.shortfall.current(key) ?? { ...quantity, amount: '0' }));
}

/** A cancelled line stays as it last stood. */
export function addToLine(rows: SalesRows, transfer: string, column: AmountColumn, change: Quantity): void {
  const line = rows.line.require(transfer);
  if (line.state !== 'cancelled')
    changeLine(rows, transfer, { [column]: add(quantityIn(line, column), change).amount });
}

const unchanged = ({ actor, time }: Recorded, transfer: string, line: Line): Change => ({
  transfer,
  at: instantOf(time),
  proposedBy: actor,
  confirmedBy: actor,
  was: null,
  arrived: null,
  formerSent: null,
  sent: null,
  formerPrice: null,
  price: null,
  formerValue: valueOf(line),
  value: valueOf(line),
});

type NewFigure = Pick<Change, 'transfer' | 'proposedBy'> &
  ({ readonly was: Quantity; readonly arrived: Quantity } | Pick<Change, 'formerPrice' | 'price'>);

/** Records a new weight or price. Call it before the line changes. */
export function recordChange(rows: SalesRows, event: Recorded, figure: NewFigure): void {
  const line = rows.line.require(figure.transfer);
  const value = 'arrived' in figure ? valueOf(line, figure.arrived) : valueOf(line, undefined, figure.price);
  rows.change.open(`${event.position}.0`, { ...unchanged(event, figure.transfer, line), ...figure, value });
}

/** Changes a line because an earlier entry of its lot was corrected. All bookings of one correction share one row. */
export function followEarlierEntry(
  rows: SalesRows,
  booking: Recorded,
  transfer: string,
  change: Quantity,
  columns: readonly AmountColumn[],
): void {
  const before = rows.line.require(transfer);
  for (const column of columns) addToLine(rows, transfer, column, change);
  const after = rows.line.require(transfer);
  const key = `${booking.commandId} ${transfer}`;
  const begun = rows.change.current(key);
  const formerSent = begun?.formerSent ?? quantityIn(before, 'sent');
  const sent = quantityIn(after, 'sent');
  if (compare(formerSent, sent) === 0) return begun && rows.change.close(key);
  const first = begun ?? {
    ...unchanged(booking, transfer, before),
    proposedBy: rows.proposer.cell(booking.commandId, 'person') ?? booking.actor,
    was: quantityIn(before, 'arrived'),
  };
  rows.change.put(key, { ...first, formerSent, sent, arrived: quantityIn(after, 'arrived'), value: valueOf(after) });
}
