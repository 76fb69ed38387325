// Reads what happened to the stock of the community and its facilities, day by day. Members' own lots are left out.
import { isOurPartyInView } from '#community';
import { ALL_TIME, countingDayOf, isNegative, msOf, type Day, type Quantity, type Viewer } from '#kernel';
import { listDaysWithEntries, readTimeZone } from '../ledger/calendar.rows.ts';
import { GAINS, STOCK_CHANGES, type StockChange } from '../ledger/figures.ts';
import type { LedgerEntryRow } from '../ledger/ledger.view.ts';
import type { ProductionTables } from '../runs/production.view.ts';
import type { Figures } from '../runs/recording/run.ts';
import { readSoldLines, type SaleLine, type SalesTables } from '../trade/sales.queries.ts';
import type { BroughtTables } from './brought.view.ts';
import type { Ownership } from './given.ts';
import { NOBODY } from './queue.ts';
import { countsReturnsTwice } from '../ledger/undoing.rows.ts';

/** The views at one log position. */
export interface StockTables extends Ownership {
  readonly brought: BroughtTables;
  readonly sales: SalesTables;
  readonly production: ProductionTables;
}

export type Goods = Pick<Quantity, 'unit'> & { readonly material: string };

/** What came in or, if it is negative, was lost. */
type Change = Goods & { readonly member: string; readonly amount: number; readonly isFind?: boolean };

interface StockDay {
  readonly changes: Change[];
  readonly runs: Figures[];
  readonly sold: SaleLine[];
}

/** Loads, runs and sales are read from their own views. */
const OTHER_MEASURES = STOCK_CHANGES.filter((measure) => !['takenIn', 'made', 'passedOn'].includes(measure));

/** Whether a run or a sale accounts for the entry: a run's input and rejects, a buyer's scale, or an old return. */
function isAccountedFor({ ledger, sales }: StockTables, { run, lot, since }: LedgerEntryRow): boolean {
  const isUndoneLater = ledger.return.get(String(since)) && countsReturnsTwice(ledger);
  return Boolean(run ?? ledger.reject.get(lot) ?? sales.entry.get(String(since)) ?? isUndoneLater);
}

/** Goods that are recovered count as never stolen, so they go to the day of their lot's last theft. */
function findDayOfTheft({ ledger }: StockTables, { lot, since }: LedgerEntryRow): Day | null | undefined {
  const thefts = [...ledger.entry.scan({ lot })].filter((one) => one.kind === 'taken' && isNegative(one));
  return thefts.findLast((one) => one.since <= since && one.corrects === null)?.day;
}

/** Sums a day's entries for one measure, with their corrections, by the day on which they count here. */
function* sumChanges(tables: StockTables, asked: Goods & { readonly day: Day; readonly measure: StockChange }) {
  const isOurs = isOurPartyInView(tables.people);
  const sign = GAINS.some((gain) => gain === asked.measure) ? 1 : -1;
  const sums = new Map<Day, number>();
  for (const { datedBy, amount } of tables.ledger.contribution.scan(asked)) {
    yield;
    const entry = tables.ledger.entry.require(`${datedBy}.0`);
    if (!isOurs(entry.owner) || isAccountedFor(tables, entry)) continue;
    const day = (asked.measure === 'stolen' && findDayOfTheft(tables, entry)) || asked.day;
    sums.set(day, (sums.get(day) ?? 0) + sign * Number(amount));
  }
  return sums;
}

/** What members passed on to us of their own, as corrected. One who got a price for it has been paid already. */
function* listMembersGifts({ ledger, people, sales }: StockTables): Generator<void, [Day, Change][]> {
  const isOurs = isOurPartyInView(people);
  const givers = new Set([...ledger.account.scan()].flatMap(({ owner, given }) => (given === '0' ? [] : owner)));
  const gifts: [Day, Change][] = [];
  for (const party of [...givers].filter((one) => !isOurs(one) && !ledger.outsider.get(one)))
    for (const { entry } of ledger.mention.scan({ party })) {
      yield;
      const { day, since, lot, material, unit, balance, formerOwner, owner, corrects } = ledger.entry.require(entry);
      if (!day || formerOwner !== party || !isOurs(owner) || corrects || sales.return.get(String(since))) continue;
      const later = [...ledger.amendment.scan({ lot })].filter((one) => one.entry < since && one.since > since);
      const amount = later.reduce((sum, one) => sum + Number(one.amount), Number(balance));
      const sale = sales.entry.get(String(since));
      const isPaid = sale && sales.line.require(sale.transfer).price?.currency !== undefined;
      gifts.push([day, { material, unit, amount, member: isPaid ? NOBODY : party }]);
    }
  return gifts;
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
  const isOurs = isOurPartyInView(tables.people);
  for (const { day, owner, material, unit, member, amount } of brought.load.scan()) {
    yield;
    if (day && isOurs(owner))
      on(day).changes.push({ material, unit, member: member ?? NOBODY, amount: Number(amount) });
  }
  for (const [day, change] of yield* listMembersGifts(tables)) on(day).changes.push(change);
  for (const day of listDaysWithEntries(ledger))
    for (const { material, unit, ...sums } of Array.from(ledger.sum.scan({ span: day })))
      for (const measure of OTHER_MEASURES.filter((one) => sums[one] !== '0')) {
        const isFind = measure !== 'openingStock' && measure !== 'received';
        for (const [countsOn, amount] of yield* sumChanges(tables, { day, measure, unit, material }))
          on(countsOn).changes.push({ material, unit, member: NOBODY, amount, isFind });
      }
  const runs = [];
  for (const run of production.run.scan()) {
    yield;
    if (run.state !== 'struck-out' && isOurs(run.owner)) runs.push(run);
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
