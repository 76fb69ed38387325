// Reads sales. A line is visible to whoever may see its handover, and its price only to members and the buyer.
import {
  compare,
  convert,
  isInPeriod,
  isPositive,
  maySee,
  type Period,
  type Quantity,
  subtractAmounts,
  type Viewer,
  readsCommunity,
} from '#kernel';
import { cursorRejections, slicePage, type Page, type Read, type ReaderOf } from '#runtime';
import { membersAnd } from '../lot-state/lot.events.ts';
import { type Money, decimalsOf, roundProduct } from './money.ts';
import { valueAt, type Price } from './price.ts';
import { whoMaySeePrice } from './sale.events.ts';
import type { salesView } from './sales.view.ts';
import { howSaleStands } from './standing.ts';

type Tables = typeof salesView.tables;
export type SalesTables = ReaderOf<Tables>;
type LineRow = Read<Tables['line']['columns']>;

export interface SaleLine extends Omit<
  LineRow,
  'since' | 'offeredAt' | 'sentAt' | 'pricedAt' | 'isPrivate' | 'isEntered' | 'month' | 'isPricedOrWeighed'
> {
  /** What was accepted, as corrected. */
  readonly amount: string;
  readonly value: Money | null;
  /** The same, less what has come back. Totals add these. */
  readonly kept: string;
  readonly valueKept: Money | null;
}

/** A price for the whole line is for what the buyer had when it was set. */
function valueOfKept(
  { repriced }: SalesTables,
  line: Pick<LineRow, 'key' | 'unit'>,
  price: Price | null,
  amount: string,
  kept: string,
) {
  const value = kept === '0' ? undefined : valueAt(price, { amount: kept, unit: line.unit });
  if (!value || price?.per !== 'line') return value;
  const priced = subtractAmounts(amount, repriced.get(line.key)?.returned ?? '0');
  if (Number(priced) <= Number(kept)) return value;
  return { ...value, amount: roundProduct([value.amount, kept], decimalsOf(value.currency), priced) };
}

export function valueLine(tables: SalesTables, row: LineRow, price: Price | null) {
  const amount = row.state === 'cancelled' ? '0' : subtractAmounts(row.arrived ?? '0', row.refused);
  const value = row.state === 'accepted' ? valueAt(price, { amount, unit: row.unit }) : undefined;
  const kept = row.state === 'accepted' ? subtractAmounts(amount, row.returned) : '0';
  const valueKept = row.returned === '0' ? value : valueOfKept(tables, row, price, amount, kept);
  return { amount, price, value: value ?? null, kept, valueKept: valueKept ?? null };
}

/** What a sold line would fetch with another accepted amount or a new price, less what has come back. */
export function foreseeValue(tables: SalesTables, line: SaleLine, accepted: Quantity, newPrice?: Price | null) {
  const { unit, returned } = line;
  const price = newPrice === undefined ? line.price : newPrice;
  if (returned === '0') return valueAt(price, accepted);
  const { amount } = convert(accepted, unit);
  const kept = { amount: subtractAmounts(amount, returned), unit };
  if (!isPositive(kept)) return undefined;
  return newPrice === undefined ? valueOfKept(tables, line, price, amount, kept.amount) : valueAt(price, kept);
}

function toSaleLine(tables: SalesTables, row: LineRow, viewer: Viewer): SaleLine {
  const {
    since: _since,
    offeredAt: _offered,
    sentAt: _sent,
    pricedAt: _priced,
    isPrivate: _private,
    isEntered: _entered,
    month: _month,
    isPricedOrWeighed: _listed,
    ...line
  } = row;
  const price = maySee(viewer, whoMaySeePrice(row)) ? row.price : null;
  const broke = maySee(viewer, ['community']) ? row.broke : [];
  return { ...line, broke, ...valueLine(tables, row, price) };
}

const isVisible = (viewer: Viewer, { from, owner, to }: LineRow): boolean =>
  maySee(viewer, membersAnd(from, owner, to));

export function saleLineOf(tables: SalesTables, viewer: Viewer, transfer: string): SaleLine | undefined {
  const row = tables.line.get(transfer);
  return row && isVisible(viewer, row) ? toSaleLine(tables, row, viewer) : undefined;
}

/** False if a keeper only entered a buyer's weight that equals ours. */
export const altersFigure = ({ was, arrived, sent }: Read<Tables['change']['columns']>): boolean =>
  !was || !arrived || sent !== null || compare(was, arrived) !== 0;

/** Oldest first. Whoever may not see the line's price gets only the changes of its amounts. */
export function listChangesOfLine({ line, change }: SalesTables, viewer: Viewer, transfer: string) {
  const all = [...change.scan({ transfer })].toSorted((a, b) => a.since - b.since);
  if (all.length === 0 || maySee(viewer, whoMaySeePrice(line.require(transfer)))) return all;
  return all.filter(({ arrived }) => arrived).map((one) => ({ ...one, formerValue: null, value: null }));
}

export function saleById(tables: SalesTables, viewer: Viewer, sale: string) {
  const rows = [...tables.line.scan({ sale })].filter((row) => isVisible(viewer, row));
  const [first] = rows;
  if (!first) return undefined;
  const lines = rows.map((row) => toSaleLine(tables, row, viewer));
  const cancellation = tables.cancellation.get(sale);
  const changes = rows.flatMap(({ key }) => listChangesOfLine(tables, viewer, key));
  return {
    sale,
    to: first.to,
    ...howSaleStands(lines),
    lines,
    changes: changes.toSorted((a, b) => a.since - b.since),
    waiting: (maySee(viewer, ['community']) && tables.waiting.get(sale)) || null,
    cancellation: cancellation
      ? { ...cancellation, reason: readsCommunity(viewer) ? cancellation.reason : null }
      : null,
  };
}

export type SaleShown = NonNullable<ReturnType<typeof saleById>>;

export interface SalesFilter {
  readonly period: Period;
  readonly material?: string | undefined;
  readonly buyer?: string | undefined;
  readonly isPricedOrWeighed?: true;
  /** Also lists the lines of cancelled sales, which count in no total. */
  readonly withCancelled?: true;
}

const LINES_PER_TURN = 250;

/**
 * The community's and its facilities' accepted lines, newest first. A buyer gets its own. Run it with `runInSteps`.
 * A sale to a double is listed under the entry that stayed.
 * @param isEnough Ends the reading after a month.
 */
export function* readSoldLines(
  tables: SalesTables,
  viewer: Viewer,
  { period, material, buyer, isPricedOrWeighed, withCancelled }: SalesFilter,
  isEnough?: (lines: readonly SaleLine[]) => boolean,
): Generator<void, SaleLine[]> {
  const span = { from: period.from.slice(0, 7), to: period.to.slice(0, 7) };
  const mayRead = maySee(viewer, buyer === undefined ? ['community'] : membersAnd(buyer));
  const months = mayRead ? [...tables.month.scan()].map(({ key }) => key) : [];
  const joined = new Map(Array.from(tables.double.scan(), ({ key, joinedTo }) => [key, joinedTo]));
  const countedAs = (party: string): string => joined.get(party) ?? party;
  let lines: SaleLine[] = [];
  let read = 0;
  for (const month of months
    .filter((one) => isInPeriod(one, span))
    .toSorted()
    .toReversed()) {
    const found: SaleLine[] = [];
    for (const row of tables.line.scan({ month, ...(isPricedOrWeighed && { isPricedOrWeighed }) })) {
      if (++read % LINES_PER_TURN === 0) yield;
      if (row.state === 'cancelled' && !withCancelled) continue;
      const to = countedAs(row.to);
      const isAsked = (material ?? row.material) === row.material && countedAs(buyer ?? to) === to;
      if (isAsked && isInPeriod(row.day, period) && isVisible(viewer, row))
        found.push({ ...toSaleLine(tables, row, viewer), to });
    }
    lines = lines.concat(found.toSorted((a, b) => a.day.localeCompare(b.day)).toReversed());
    if (isEnough?.(lines)) break;
  }
  return lines;
}

/**
 * One page of `readSoldLines`. The cursor is the last line's key.
 * @throws Rejection InvalidCursor
 */
export function* listSoldLines(
  tables: SalesTables,
  viewer: Viewer,
  filter: SalesFilter,
  { cursor, limit = 50 }: { readonly cursor?: string | undefined; readonly limit?: number | undefined },
): Generator<void, Page<SaleLine>> {
  const last = cursor === undefined ? filter.period.to : tables.line.get(cursor)?.day;
  if (last === undefined || !isInPeriod(last, filter.period)) throw cursorRejections.InvalidCursor();
  const period = { from: filter.period.from, to: last };
  // The first month that is read is the cursor's, so the cursor is refused at once if its line was cancelled.
  const toPage = (lines: readonly SaleLine[]) => slicePage(lines, ({ key }) => key, { after: cursor, limit });
  const isEnough = (lines: readonly SaleLine[]) => toPage(lines).next !== undefined;
  return toPage(yield* readSoldLines(tables, viewer, { ...filter, period }, isEnough));
}
