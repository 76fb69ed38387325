// Reads what happened to the stock of the community and its facilities, in order. Members' own lots are left out.
import { isOurPartyInView } from '#community';
import { countingDayOf, inBaseUnit, isNegative, msOf, type Day, type Quantity } from '#kernel';
import type { BroughtTables } from '../brought/brought.view.ts';
import type { Ownership } from '../brought/given.ts';
import { listDaysWithEntries, readTimeZone } from '../ledger/calendar.rows.ts';
import { GAINS, STOCK_CHANGES, type StockChange } from '../ledger/figures.ts';
import type { LedgerEntryRow } from '../ledger/ledger.view.ts';
import { countsReturnsTwice } from '../ledger/undoing.rows.ts';
import type { ProductionTables } from '../runs/production.view.ts';
import type { Figures } from '../runs/recording/run.ts';
import type { Money } from '../trade/money.ts';
import { isGift } from '../trade/price.ts';
import { valueLine, type SalesTables } from '../trade/sales.queries.ts';
import { NOBODY } from './queue.ts';

/** The views at one log position. */
export interface StockTables extends Ownership {
  readonly brought: BroughtTables;
  readonly sales: SalesTables;
  readonly production: ProductionTables;
}

export type Goods = Pick<Quantity, 'unit'> & { readonly material: string };

/** When it happened, and where in the log it was entered. */
interface Moment {
  readonly time: number;
  readonly day: Day;
  readonly position: number;
}

/** Only a load names a member. A loss has a negative amount. */
export interface Change extends Moment, Goods {
  readonly kind: 'load' | 'find' | 'loss';
  readonly member: string;
  readonly amount: number;
}

export interface SoldLine extends Moment, Goods {
  readonly kind: 'sale';
  readonly key: string;
  /** What left our stock for good. */
  readonly gone: number;
  /** What the buyer has kept, unless it was a gift. */
  readonly sold: number;
  readonly value: Money | null;
  readonly returned: string;
  readonly pricedAt: number | null;
}

export type Step = Change | SoldLine | (Moment & { readonly kind: 'run'; readonly figures: Figures });

/** Loads, runs and sales are read from their own views. */
const OTHER_MEASURES = STOCK_CHANGES.filter((measure) => !['takenIn', 'made', 'passedOn'].includes(measure));

/** Whether a run or a sale accounts for the entry: a run's input and rejects, a buyer's scale, or an old return. */
function isAccountedFor({ ledger, sales }: StockTables, { run, lot, since }: LedgerEntryRow): boolean {
  const isUndoneLater = ledger.return.get(String(since)) && countsReturnsTwice(ledger);
  return Boolean(run ?? ledger.reject.get(lot) ?? sales.entry.get(String(since)) ?? isUndoneLater);
}

/** Goods that are recovered count as never stolen, so they are taken off their lot's last theft. */
function findTheft({ ledger }: StockTables, { lot, since }: LedgerEntryRow): LedgerEntryRow | undefined {
  const thefts = [...ledger.entry.scan({ lot })].filter((one) => one.kind === 'taken' && isNegative(one));
  return thefts.findLast((one) => one.since <= since && one.corrects === null);
}

function* listMeasures({ ledger }: StockTables): Generator<Goods & { day: Day; measure: StockChange }> {
  for (const day of listDaysWithEntries(ledger))
    for (const { material, unit, ...sums } of Array.from(ledger.sum.scan({ span: day })))
      for (const measure of OTHER_MEASURES)
        if (sums[measure] !== '0' || measure === 'stolen') yield { day, measure, unit, material };
}

/** Each loss, find or lot from outside, with its corrections. What one count lost and found of a material is netted. */
function* listChanges(tables: StockTables): Generator<void, Change[]> {
  const isOurs = isOurPartyInView(tables.people);
  const changes = new Map<string, Change>();
  for (const asked of listMeasures(tables)) {
    yield;
    const { material, unit, measure } = asked;
    const sign = GAINS.some((gain) => gain === measure) ? 1 : -1;
    for (const contribution of tables.ledger.contribution.scan(asked)) {
      yield;
      const entry = tables.ledger.entry.require(`${contribution.datedBy}.0`);
      if (!isOurs(entry.owner) || isAccountedFor(tables, entry)) continue;
      const { at, day, since: position, count } = (measure === 'stolen' && findTheft(tables, entry)) || entry;
      const key = `${count ?? position} ${material} ${unit}`;
      const amount = (changes.get(key)?.amount ?? 0) + sign * Number(contribution.amount);
      const gain = measure === 'openingStock' || measure === 'received' ? 'load' : 'find';
      const moment = { time: msOf(at), day: day ?? asked.day, position };
      changes.set(key, { kind: amount < 0 ? 'loss' : gain, ...moment, material, unit, member: NOBODY, amount });
    }
  }
  return [...changes.values()];
}

/** What members passed on to us of their own, as corrected. One who got a price for it has been paid already. */
function* listMembersGifts({ ledger, people, sales }: StockTables): Generator<void, Change[]> {
  const isOurs = isOurPartyInView(people);
  const givers = new Set([...ledger.account.scan()].flatMap(({ owner, given }) => (given === '0' ? [] : owner)));
  const gifts: Change[] = [];
  for (const party of [...givers].filter((one) => !isOurs(one) && !ledger.outsider.get(one)))
    for (const mention of ledger.mention.scan({ party })) {
      yield;
      const entry = ledger.entry.require(mention.entry);
      const { at, day, since, lot, material, unit, balance, formerOwner, owner, corrects } = entry;
      if (!day || formerOwner !== party || !isOurs(owner) || corrects || sales.return.get(String(since))) continue;
      const later = [...ledger.amendment.scan({ lot })].filter((one) => one.entry < since && one.since > since);
      const amount = later.reduce((sum, one) => sum + Number(one.amount), Number(balance));
      const sale = sales.entry.get(String(since));
      const isPaid = sale && sales.line.require(sale.transfer).price?.currency !== undefined;
      const member = isPaid ? NOBODY : party;
      gifts.push({ kind: 'load', time: msOf(at), day, position: since, material, unit, member, amount });
    }
  return gifts;
}

function toSoldLine(sales: SalesTables, line: ReturnType<SalesTables['line']['require']>): SoldLine {
  const { key, material, sent, refused, returned, price, day, sentAt, offeredAt, pricedAt } = line;
  const inBase = (amount: string) => Number(inBaseUnit({ amount, unit: line.unit }).amount);
  const { kept, valueKept } = valueLine(sales, line, price);
  const { unit } = inBaseUnit({ amount: '0', unit: line.unit });
  const gone = Math.max(0, inBase(sent) - inBase(refused) - inBase(returned));
  const sold = isGift(price) ? 0 : inBase(kept);
  const time = msOf(sentAt);
  return {
    kind: 'sale',
    time,
    day,
    position: offeredAt,
    key,
    material,
    unit,
    gone,
    sold,
    value: valueKept,
    returned,
    pricedAt,
  };
}

/** Earliest first. Run it with `runInSteps`. */
export function* readSteps(tables: StockTables): Generator<void, Step[]> {
  const { brought, ledger, production, sales } = tables;
  const isOurs = isOurPartyInView(tables.people);
  const steps: Step[] = [...(yield* listChanges(tables)), ...(yield* listMembersGifts(tables))];
  for (const { at, day, position, owner, material, unit, member, amount } of brought.load.scan()) {
    yield;
    if (!day || !isOurs(owner) || amount === '0') continue;
    const time = msOf(at);
    steps.push({ kind: 'load', time, day, position, material, unit, member: member ?? NOBODY, amount: Number(amount) });
  }
  const timeZone = readTimeZone(ledger);
  for (const run of production.run.scan()) {
    yield;
    if (run.state === 'struck-out' || !isOurs(run.owner)) continue;
    // A run's row gets a new position with each correction, but its first step does not.
    const position = Math.min(...Array.from(production.step.scan({ run: run.key }), ({ since }) => since));
    steps.push({ kind: 'run', time: msOf(run.at), day: countingDayOf(msOf(run.at), timeZone), position, figures: run });
  }
  for (const line of sales.line.scan()) {
    yield;
    if (line.state === 'accepted' && line.month !== null) steps.push(toSoldLine(sales, line));
  }
  return steps.toSorted((a, b) => a.time - b.time || a.position - b.position);
}
