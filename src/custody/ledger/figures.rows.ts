// Adds the ledger's postings to the community's figures. Sums are kept for every day, week, month and year, so that any
// period can be read from a few of them.
import { add, negated, type Day, type Quantity } from '#kernel';
import { facts, temporal, type RowsOf } from '#runtime';
import { findDayOfEntry, type calendarTables } from './calendar.rows.ts';
import { quantityInUnit } from './entries.ts';
import type { Posting, Term } from './equation.ts';
import { NO_CHANGES, type StockChange } from './figures.ts';

export const figureTables = {
  /** Carriers and external parties. A party's kind never changes. */
  outsider: temporal({}),
  /** Keyed by span, material and unit. */
  sum: temporal(
    {
      span: 'text',
      material: 'text',
      unit: 'text',
      takenIn: 'text',
      made: 'text',
      found: 'text',
      wentOut: 'text',
      used: 'text',
      disposed: 'text',
      lost: 'text',
      stolen: 'text',
    },
    [['span']],
  ),
  /** Keyed by span, outside party, material and unit. */
  wentOut: temporal({ span: 'text', party: 'text', material: 'text', unit: 'text', amount: 'text' }, [['span']]),
  /**
   * What one entry adds to one figure. `datedBy` is the log position of the entry that gives it its day. `party` is the
   * outside party, for `wentOut`.
   */
  contribution: facts(
    {
      entry: 'text',
      day: 'text',
      datedBy: 'integer',
      measure: 'text',
      material: 'text',
      unit: 'text',
      amount: 'text',
      party: 'text?',
    },
    [['day'], ['day', 'measure'], ['day', 'material']],
  ),
};

type Rows = RowsOf<typeof figureTables & typeof calendarTables>;

const WEEK = 7 * 86_400_000;
const A_MONDAY = Date.parse('1970-01-05');

/** Each function names the span that contains a day: its year, its month, its week and the day itself. */
export const SPANS: readonly ((day: Day) => string)[] = [
  (day) => day.slice(0, 4),
  (day) => day.slice(0, 7),
  (day) => `week ${Math.floor((Date.parse(day) - A_MONDAY) / WEEK)}`,
  (day) => day,
];

/** The stock follows from these, so `held` has no measure. */
const MEASURE_OF_TERM: Readonly<Record<Exclude<Term, 'held'>, StockChange>> = {
  intake: 'takenIn',
  made: 'made',
  found: 'found',
  given: 'wentOut',
  received: 'wentOut',
  used: 'used',
  disposed: 'disposed',
  lost: 'lost',
  taken: 'stolen',
};

const addTo = (sum: string, change: Quantity): string => add(quantityInUnit(change.unit, sum), change).amount;

function addToSum({ sum }: Rows, span: string, material: string, measure: StockChange, change: Quantity): void {
  const key = `${span} ${material} ${change.unit}`;
  const before = sum.cell(key, measure);
  if (before === undefined)
    sum.open(key, { span, material, unit: change.unit, ...NO_CHANGES, [measure]: change.amount });
  else sum.change(key, { [measure]: addTo(before, change) });
}

function addToWentOut({ wentOut }: Rows, span: string, material: string, party: string, change: Quantity): void {
  const key = `${span} ${party} ${material} ${change.unit}`;
  const before = wentOut.cell(key, 'amount');
  if (before === undefined) wentOut.open(key, { span, party, material, ...change });
  else wentOut.change(key, { amount: addTo(before, change) });
}

interface DatedEntry {
  readonly key: string;
  readonly day: Day;
  /** The entry's own log position or, for a correction, that of the entry which it corrects. */
  readonly datedBy: number;
}

/**
 * Counts a posting if it is to an account of the community, a facility or a member. What they give each other cancels
 * out, and is skipped.
 */
export function addToFigures(rows: Rows, entry: DatedEntry, posting: Posting): void {
  const { owner, material, term, quantity, otherOwner: party, passedOnAt } = posting;
  if (term === 'held' || quantity.amount === '0' || rows.outsider.current(owner)) return;
  if (party !== undefined && !rows.outsider.current(party)) return;
  const [measure, change] = [MEASURE_OF_TERM[term], term === 'received' ? negated(quantity) : quantity];
  const day = passedOnAt === undefined ? entry.day : findDayOfEntry(rows, passedOnAt);
  const datedBy = passedOnAt ?? entry.datedBy;
  rows.contribution.add({ entry: entry.key, day, datedBy, measure, material, ...change, party: party ?? null });
  for (const spanOf of SPANS) {
    const span = spanOf(day);
    addToSum(rows, span, material, measure, change);
    if (party !== undefined) addToWentOut(rows, span, material, party, change);
  }
}
