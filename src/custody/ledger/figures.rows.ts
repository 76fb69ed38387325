// Adds the ledger's postings to the community's figures. Sums are kept for every day, week, month and year, so that any
// period can be read from a few of them. Most entries are for the latest day, which is added to the longer spans only
// when a later day begins.
import { addAmounts, type Day, type Unit } from '#kernel';
import { facts, json, oneOf, temporal, type Row, type RowsOf } from '#runtime';
import { departureTables } from '../material-custody/departure.rows.ts';
import { findDayOfEntry, type calendarTables } from './calendar.rows.ts';
import type { Posting, Term } from './equation.ts';
import { NO_CHANGES, STOCK_CHANGES, type StockChange } from './figures.ts';
import type { openingTables } from './opening.rows.ts';
import { addToRejects, type rejectTables } from './rejects.rows.ts';

export const figureTables = {
  ...departureTables,
  /** Keyed by span, material and unit. */
  sum: temporal(
    {
      span: 'text',
      material: 'text',
      unit: oneOf<Unit>(),
      takenIn: 'text',
      received: 'text',
      made: 'text',
      openingStock: 'text',
      otherFinds: 'text',
      passedOn: 'text',
      used: 'text',
      recovered: 'text',
      destroyed: 'text',
      lost: 'text',
      stolen: 'text',
    },
    [['span']],
  ),
  /** What was passed on to an outside party, or received from it. Keyed by all columns but the amount. */
  trade: temporal(
    {
      span: 'text',
      party: 'text',
      material: 'text',
      unit: oneOf<Unit>(),
      measure: oneOf<StockChange>(),
      amount: 'text',
    },
    [['span']],
  ),
  /** One row: the day that is not yet in its week, month and year, and the keys of its rows in the two tables above. */
  latest: temporal({ day: 'text', sum: json<readonly string[]>(), trade: json<readonly string[]>() }),
  /** Keyed by the log position of each disposal that counts as recovered, so that its corrections do too. */
  recovery: temporal({}),
  /**
   * What one entry adds to one figure. `datedBy` is the log position of the entry that gives it its day. `party` is the
   * outside party, for `passedOn` and `received`.
   */
  contribution: facts(
    {
      entry: 'text',
      day: 'text',
      datedBy: 'integer',
      measure: oneOf<StockChange>(),
      material: 'text',
      unit: oneOf<Unit>(),
      amount: 'text',
      party: 'text?',
    },
    [
      ['day', 'measure', 'unit'],
      ['day', 'measure', 'unit', 'material'],
    ],
  ),
};

export type FigureRows = Rows;
type Rows = RowsOf<typeof figureTables & typeof calendarTables & typeof openingTables & typeof rejectTables>;
type Sum = Row<typeof figureTables.sum.columns>;
type Trade = Row<typeof figureTables.trade.columns>;

export const LATEST = 'latest';
const WEEK = 7 * 86_400_000;
const A_MONDAY = Date.parse('1970-01-05');

/** Each function names a span that contains a day: its year, its month and its week. */
const LONG_SPANS: readonly ((day: Day) => string)[] = [
  (day) => day.slice(0, 4),
  (day) => day.slice(0, 7),
  (day) => `week ${Math.floor((Date.parse(day) - A_MONDAY) / WEEK)}`,
];

export const SPANS = [...LONG_SPANS, (day: Day): string => day];

/** The stock follows from these, so `held` has no measure. */
const MEASURE_OF_TERM: Readonly<Record<Exclude<Term, 'held'>, StockChange>> = {
  intake: 'takenIn',
  made: 'made',
  found: 'otherFinds',
  given: 'passedOn',
  received: 'received',
  used: 'used',
  disposed: 'destroyed',
  lost: 'lost',
  taken: 'stolen',
};

export const sumKey = (span: string, material: string, unit: string): string => `${span} ${material} ${unit}`;

function noteNewRow({ latest }: Rows, table: 'sum' | 'trade', span: string, key: string): void {
  if (span === latest.cell(LATEST, 'day')) latest.change(LATEST, { [table]: [...latest.require(LATEST)[table], key] });
}

function addToSum(rows: Rows, { span, material, unit }: Omit<Sum, StockChange>, measure: StockChange, amount: string) {
  const key = sumKey(span, material, unit);
  const before = rows.sum.cell(key, measure);
  if (before !== undefined) return rows.sum.change(key, { [measure]: addAmounts(before, amount) });
  rows.sum.open(key, { span, material, unit, ...NO_CHANGES, [measure]: amount });
  noteNewRow(rows, 'sum', span, key);
}

function addToTrade(rows: Rows, part: Trade): void {
  const key = `${part.span} ${part.party} ${part.material} ${part.unit} ${part.measure}`;
  const before = rows.trade.cell(key, 'amount');
  if (before !== undefined) return rows.trade.change(key, { amount: addAmounts(before, part.amount) });
  rows.trade.open(key, part);
  noteNewRow(rows, 'trade', part.span, key);
}

function addDayToLongSpans(rows: Rows, latest: Row<typeof figureTables.latest.columns>): void {
  const sums = latest.sum.flatMap((key) => rows.sum.current(key) ?? []);
  const trade = latest.trade.flatMap((key) => rows.trade.current(key) ?? []);
  for (const span of LONG_SPANS.map((spanOf) => spanOf(latest.day))) {
    for (const sum of sums)
      // Entries that cancel out get a row too, because lists skip the spans that have none.
      for (const measure of STOCK_CHANGES.filter((one) => one === 'takenIn' || sum[one] !== '0'))
        addToSum(rows, { ...sum, span }, measure, sum[measure]);
    for (const part of trade) addToTrade(rows, { ...part, span });
  }
}

/** Makes the day the latest one if it is later. Returns the spans to which its entries must be added. */
function prepareSpans(rows: Rows, day: Day): string[] {
  const latest = rows.latest.current(LATEST);
  if (latest && day < latest.day) return SPANS.map((spanOf) => spanOf(day));
  if (day !== latest?.day) {
    if (latest) addDayToLongSpans(rows, latest);
    rows.latest.put(LATEST, { day, sum: [], trade: [] });
  }
  return [day];
}

export interface DatedEntry {
  readonly key: string;
  readonly lot: string;
  readonly day: Day;
  /** The entry's own log position or, for a correction, that of the entry which it corrects. */
  readonly datedBy: number;
  /** The recovery or disposal code of a write-off. */
  readonly operation: string | undefined;
  /** Set if it is backdated or a correction: where and when it was recorded. */
  readonly revision: Row<typeof calendarTables.revised.columns> | undefined;
}

/** Burning for energy, R1, counts as disposal, as it does in GRI 306-5. */
const RECOVERY_CODE = /^R(?!1$)/;

function countsAsRecovered({ recovery }: Rows, { datedBy, operation = '' }: DatedEntry): boolean {
  if (recovery.current(String(datedBy))) return true;
  if (!RECOVERY_CODE.test(operation)) return false;
  recovery.open(String(datedBy), {});
  return true;
}

function measureOf(rows: Rows, entry: DatedEntry, term: Exclude<Term, 'held'>): StockChange {
  if (term === 'disposed' && countsAsRecovered(rows, entry)) return 'recovered';
  return term === 'found' && rows.opening.current(String(entry.datedBy)) ? 'openingStock' : MEASURE_OF_TERM[term];
}

/**
 * Counts a posting if it is to an account of the community, a facility or a member. What they give each other cancels
 * out, and is skipped.
 */
export function addToFigures(rows: Rows, entry: DatedEntry, posting: Posting): void {
  const { owner, material, term, quantity, otherOwner: party, passedOnAt } = posting;
  if (term === 'held' || quantity.amount === '0' || rows.outsider.current(owner)) return;
  if (party !== undefined && !rows.outsider.current(party)) return;
  const measure = measureOf(rows, entry, term);
  const day = passedOnAt === undefined ? entry.day : findDayOfEntry(rows, passedOnAt);
  const datedBy = passedOnAt ?? entry.datedBy;
  if (term === 'disposed') addToRejects(rows, entry.lot, day, posting);
  if (entry.revision) rows.revised.put(day, entry.revision);
  rows.contribution.add({ entry: entry.key, day, datedBy, measure, material, ...quantity, party: party ?? null });
  for (const span of prepareSpans(rows, day)) {
    addToSum(rows, { span, material, unit: quantity.unit }, measure, quantity.amount);
    if (party !== undefined) addToTrade(rows, { span, party, material, measure, ...quantity });
  }
}
