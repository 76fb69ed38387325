// Reads what happened to the stock of the community and its facilities, in order. Members' own lots are left out.
import { addAmounts, countingDayOf, inBaseUnit, isNegative, msOf, subtractAmounts } from '#kernel';
import { broughtView, type BroughtTables } from '../brought/brought.view.ts';
import { readTimeZone } from '../ledger/calendar.rows.ts';
import { GAINS, STOCK_CHANGES } from '../ledger/figures.ts';
import { ledgerView, type LedgerEntryRow, type LedgerTables } from '../ledger/ledger.view.ts';
import { countsReturnsTwice } from '../ledger/undoing.rows.ts';
import { productionView, type ProductionTables } from '../runs/production.view.ts';
import { isGift } from '../trade/price.ts';
import { valueLine, type SalesTables } from '../trade/sales.queries.ts';
import { salesView } from '../trade/sales.view.ts';
import { NOBODY } from './pile.ts';
import { byMoment, type Change, type Step } from './step.ts';
import type { ReadView } from './view-reader.ts';

/** The views at one log position. */
export interface StockTables {
  readonly ledger: LedgerTables;
  readonly brought: BroughtTables;
  readonly sales: SalesTables;
  readonly production: ProductionTables;
}

export const STOCK_VIEWS = [ledgerView, broughtView, salesView, productionView] as const;

export const readBooks = async (read: ReadView, position: number): Promise<StockTables> => ({
  ledger: await read(ledgerView, position),
  brought: await read(broughtView, position),
  sales: await read(salesView, position),
  production: await read(productionView, position),
});

interface Reading extends StockTables {
  /** Only what was written after this log position is read. */
  readonly after: number;
  readonly ourSide: ReadonlySet<string>;
}

/** Loads, runs and sales are read from their own views. */
const OTHER_MEASURES = STOCK_CHANGES.filter((measure) => !['takenIn', 'made', 'passedOn'].includes(measure));

/** Whether a run or a sale accounts for the entry: a run's input and rejects, a buyer's scale, or an old return. */
function isAccountedFor({ ledger, sales }: StockTables, { run, lot, since }: LedgerEntryRow): boolean {
  const isUndoneLater = ledger.return.get(String(since)) && countsReturnsTwice(ledger);
  return Boolean(run ?? ledger.reject.get(lot) ?? sales.entry.get(String(since)) ?? isUndoneLater);
}

/** Goods that are recovered count as never stolen, so they are taken off their lot's last theft. */
function findTheft({ ledger }: StockTables, entry: LedgerEntryRow): LedgerEntryRow | undefined {
  const isTheft = (one: LedgerEntryRow) => one.kind === 'taken' && isNegative(one) && one.corrects === null;
  if (isTheft(entry)) return entry;
  return [...ledger.entry.scan({ lot: entry.lot })].findLast((one) => one.since <= entry.since && isTheft(one));
}

/** Each loss, find or lot from outside, with its corrections. What one count lost and found of a material is netted. */
function* listChanges(reading: Reading): Generator<void, Change[]> {
  const { ledger, after, ourSide } = reading;
  const contributions = [];
  for (const one of ledger.contribution.changedAfter(after)) {
    yield;
    if (OTHER_MEASURES.includes(one.measure)) contributions.push(one);
  }
  // A count takes its place among the entries of the same moment from the last of its contributions in this order.
  contributions.sort((a, b) => OTHER_MEASURES.indexOf(a.measure) - OTHER_MEASURES.indexOf(b.measure));
  const changes = new Map<string, Change>();
  for (const { material, unit, measure, datedBy, since, ...contribution } of contributions) {
    yield;
    const entry = ledger.entry.require(`${datedBy}.0`);
    if (!ourSide.has(entry.owner) || isAccountedFor(reading, entry)) continue;
    const { at, day, since: position, count } = (measure === 'stolen' && findTheft(reading, entry)) || entry;
    const key = `${count ?? position} ${material} ${unit}`;
    const { amount: sum = '0', written: [first, last] = [since, since] } = changes.get(key) ?? {};
    const amount = (GAINS.some((gain) => gain === measure) ? addAmounts : subtractAmounts)(sum, contribution.amount);
    const gain = measure === 'openingStock' || measure === 'received' ? 'load' : 'find';
    const kind = isNegative({ amount, unit }) ? 'loss' : gain;
    const written = [Math.min(first, since), Math.max(last, since)] as const;
    const moment = { time: msOf(at), day: day ?? contribution.day, position };
    changes.set(key, { kind, key, written, ...moment, material, unit, member: NOBODY, amount });
  }
  return [...changes.values()];
}

/** What members passed on to us of their own, as corrected. One who got a price for it has been paid already. */
function* listMembersGifts({ ledger, sales, after }: Reading): Generator<void, Change[]> {
  const givers = new Map(Array.from(ledger.fromMember.changedAfter(after), ({ entry, member }) => [entry, member]));
  for (const lot of new Set(Array.from(ledger.amendment.changedAfter(after), (one) => one.lot))) {
    yield;
    for (const { entry, member } of ledger.fromMember.scan({ lot })) givers.set(entry, member);
  }
  const gifts: Change[] = [];
  for (const [key, giver] of givers) {
    yield;
    const { at, day, since, lot, material, unit, balance } = ledger.entry.require(key);
    if (!day || sales.return.get(String(since))) continue;
    const later = [...ledger.amendment.scan({ lot })].filter((one) => one.entry < since && one.since > since);
    const amount = later.reduce((sum, one) => addAmounts(sum, one.amount), balance);
    const sale = sales.entry.get(String(since));
    const line = sale && sales.line.require(sale.transfer);
    const isBought = line?.price?.currency !== undefined;
    const written = [since, Math.max(since, later.at(-1)?.since ?? 0, line?.since ?? 0)] as const;
    const entry = { key, written, time: msOf(at), day, position: since };
    gifts.push({ kind: 'load', ...entry, material, unit, member: isBought ? NOBODY : giver, amount, isBought });
  }
  return gifts;
}

/** A member's sale to us is void here, but its price decides whether her lot was a gift. */
function toSaleStep(sales: SalesTables, line: ReturnType<SalesTables['line']['require']>): Step {
  const { key, sale, lot, material, sent, refused, returned, price, day, sentAt, offeredAt, pricedAt, since } = line;
  const entry = { key, written: [offeredAt, since], time: msOf(sentAt), day, position: offeredAt } as const;
  if (line.state !== 'accepted' || line.month === null) return { kind: 'void', ...entry };
  const inBase = (amount: string) => inBaseUnit({ amount, unit: line.unit });
  const { kept, valueKept: value } = valueLine(sales, line, price);
  const left = inBase([refused, returned].reduce(subtractAmounts, sent));
  const gone = isNegative(left) ? '0' : left.amount;
  const sold = isGift(price) ? '0' : inBase(kept).amount;
  return { kind: 'sale', ...entry, sale, lot, material, unit: left.unit, gone, sold, value, returned, pricedAt };
}

/**
 * The steps that were written or changed after a log position, earliest first. A loss or find that was first written
 * before it has only its later corrections. Run it with `runInSteps`.
 */
export function* readSteps(tables: StockTables, after: number): Generator<void, Step[]> {
  const { brought, ledger, production, sales } = tables;
  const ourSide = new Set(Array.from(ledger.ourSide.scan(), ({ key }) => key));
  const reading = { ...tables, after, ourSide };
  const steps: Step[] = [...(yield* listChanges(reading)), ...(yield* listMembersGifts(reading))];
  for (const load of brought.load.changedAfter(after)) {
    yield;
    const { key, since, at, day, position, material, unit, amount } = load;
    if (!day || !ourSide.has(load.owner)) continue;
    const member = load.member ?? NOBODY;
    const written = [position, since] as const;
    steps.push({ kind: 'load', key, written, time: msOf(at), day, position, material, unit, member, amount });
  }
  const timeZone = readTimeZone(ledger);
  for (const run of production.run.changedAfter(after)) {
    yield;
    if (!ourSide.has(run.owner)) continue;
    // A run's row gets a new position with each correction, but its first step does not.
    const position = Math.min(...Array.from(production.step.scan({ run: run.key }), ({ since }) => since));
    const time = msOf(run.at);
    const entry = { key: run.key, written: [position, run.since] as const, time, position };
    const day = countingDayOf(time, timeZone);
    steps.push(
      run.state === 'struck-out' ? { kind: 'void', ...entry, day } : { kind: 'run', ...entry, day, figures: run },
    );
  }
  for (const line of sales.line.changedAfter(after)) {
    yield;
    steps.push(toSaleStep(sales, line));
  }
  return steps.sort(byMoment);
}
