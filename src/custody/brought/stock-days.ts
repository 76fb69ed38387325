// Reads what happened to the stock of the community and its facilities, day by day. Members' own lots are left out.
import { isOurPartyInView } from '#community';
import { ALL_TIME, countingDayOf, msOf, type Day, type Quantity, type Viewer } from '#kernel';
import { listDaysWithEntries, readTimeZone } from '../ledger/calendar.rows.ts';
import { GAINS, STOCK_CHANGES, type StockChange } from '../ledger/figures.ts';
import type { ProductionTables } from '../runs/production.view.ts';
import type { Figures } from '../runs/recording/run.ts';
import { readSoldLines, type SaleLine, type SalesTables } from '../trade/sales.queries.ts';
import type { BroughtTables } from './brought.view.ts';
import { listGivenParts, type Ownership } from './given.ts';
import { NOBODY } from './queue.ts';

/** The views at one log position. */
export interface StockTables extends Ownership {
  readonly brought: BroughtTables;
  readonly sales: SalesTables;
  readonly production: ProductionTables;
}

export type Goods = Pick<Quantity, 'unit'> & { readonly material: string };

interface StockDay {
  /** What came in or, if it is negative, was lost. */
  readonly changes: (Goods & { readonly member: string; readonly amount: number })[];
  readonly runs: Figures[];
  readonly sold: SaleLine[];
}

/** Loads, runs and sales are read from their own views. */
const OTHER_MEASURES = STOCK_CHANGES.filter((measure) => !['takenIn', 'made', 'passedOn'].includes(measure));

/** Whether a run or a sale accounts for the entry: a run's input and rejects, a buyer's scale, or a return. */
function isAccountedFor({ ledger, sales }: StockTables, position: number): boolean {
  const { run, lot } = ledger.entry.require(`${position}.0`);
  const key = String(position);
  return Boolean(run ?? ledger.reject.get(lot) ?? sales.entry.get(key) ?? sales.returning.get(key));
}

/** The sum of a day's entries for one measure, with their corrections. Negative for a loss. */
function* sumChange(tables: StockTables, asked: Goods & { readonly day: Day; readonly measure: StockChange }) {
  const isOurs = isOurPartyInView(tables.people);
  let sum = 0;
  for (const { datedBy, amount } of tables.ledger.contribution.scan(asked)) {
    yield;
    const { owner } = tables.ledger.entry.require(`${datedBy}.0`);
    if (isOurs(owner) && !isAccountedFor(tables, datedBy)) sum += Number(amount);
  }
  return GAINS.some((gain) => gain === asked.measure) ? sum : -sum;
}

/** Earliest first. Run it with `runInSteps`. */
export function* readStockDays(tables: StockTables, viewer: Viewer): Generator<void, [Day, StockDay][]> {
  const { brought, ledger, production, sales } = tables;
  const days = new Map<Day, StockDay>();
  const on = (day: Day): StockDay => {
    const found = days.get(day) ?? { changes: [], runs: [], sold: [] };
    days.set(day, found);
    return found;
  };
  for (const load of brought.load.scan()) {
    yield;
    const { material, unit } = load;
    for (const { day, amount } of load.day ? listGivenParts(tables, load, { lessLosses: true }) : [])
      if (day) on(day).changes.push({ material, unit, member: load.member ?? NOBODY, amount: Number(amount) });
  }
  for (const day of listDaysWithEntries(ledger))
    for (const { material, unit, ...sums } of Array.from(ledger.sum.scan({ span: day })))
      for (const measure of OTHER_MEASURES.filter((one) => sums[one] !== '0')) {
        const amount = yield* sumChange(tables, { day, measure, unit, material });
        on(day).changes.push({ material, unit, member: NOBODY, amount });
      }
  const runs = [];
  for (const run of production.run.scan()) {
    yield;
    if (run.state !== 'struck-out' && isOurPartyInView(tables.people)(run.owner)) runs.push(run);
  }
  const timeZone = readTimeZone(ledger);
  for (const run of runs.toSorted((a, b) => msOf(a.at) - msOf(b.at) || recordedAt(tables, a) - recordedAt(tables, b))) {
    yield;
    on(countingDayOf(msOf(run.at), timeZone)).runs.push(run);
  }
  for (const line of yield* readSoldLines(sales, viewer, { period: ALL_TIME })) on(line.day).sold.push(line);
  return [...days].toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** A run's row gets a new position with each correction, but its first step does not. */
const recordedAt = ({ production }: StockTables, { key: run }: { readonly key: string }): number =>
  Math.min(...Array.from(production.step.scan({ run }), ({ since }) => since));
