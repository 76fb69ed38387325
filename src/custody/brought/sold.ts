// Shares by what was sold. A member's due is her running total at the period's end, less that at its start, each as it
// was recorded then. So a late change is settled once, in the period in which it is entered.
import { communityView } from '#community';
import { addAmounts, boundsOfDay, LAST_DAY, subtractAmounts } from '#kernel';
import type { Day, Period, Quantity, Viewer } from '#kernel';
import { runInSteps, type ReaderOf, type Tables, type View } from '#runtime';
import { readTimeZone } from '../ledger/calendar.rows.ts';
import { sumByUnit } from '../ledger/figures.queries.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { productionView } from '../runs/production.view.ts';
import { decimalsOf, roundProduct, type Money } from '../trade/money.ts';
import { readSoldLines } from '../trade/sales.queries.ts';
import { salesView } from '../trade/sales.view.ts';
import { apportion } from './apportion.ts';
import { broughtView } from './brought.view.ts';
import { Earnings, type Earning } from './earnings.ts';
import { NOBODY } from './queue.ts';
import type { Goods, StockTables } from './stock-days.ts';

/** The views as a reader has them at one moment, and at any earlier one. */
export interface Books {
  readonly viewer: Viewer;
  readonly position: number;
  positionBefore(time: number): number;
  read<T extends Tables>(view: View<T>, position: number): Promise<ReaderOf<T>>;
}

export type SoldGoods = Goods & Readonly<Record<'sold' | 'lost' | 'fetched' | 'waiting', string>>;

export interface Due {
  readonly member: string;
  /** Negative if the member was paid too much earlier. */
  readonly due: string;
  readonly forEarlierLoads: string;
  readonly goods: readonly SoldGoods[];
}

/** What a keeper must know before she pays. */
export interface SoldSummary {
  readonly period: Period;
  readonly due: string;
  readonly forNobody: string;
  readonly returned: string;
  readonly unpriced: readonly Quantity[];
  readonly otherCurrencies: readonly Money[];
  /** The last day on which one of the period's sales was entered, if that was after its end. */
  readonly enteredUntil: Day | null;
  readonly members: readonly Due[];
}

export const readStockTables = async (books: Books, position = books.position): Promise<StockTables> => ({
  brought: await books.read(broughtView, position),
  ledger: await books.read(ledgerView, position),
  people: await books.read(communityView, position),
  production: await books.read(productionView, position),
  sales: await books.read(salesView, position),
});

const sum = (amounts: readonly string[]): string => amounts.reduce(addAmounts, '0');
const unsigned = (amount: string): string => amount.replace('-', '');
const toAmount = (amount: number): string => String(Number(amount.toFixed(6)) || 0);

/** Like `roundProduct`, but the first factor may be negative. */
export function roundSigned([first = '0', ...rest]: readonly string[], currency: string, divisor = '1'): string {
  const rounded = roundProduct([unsigned(first), ...rest], decimalsOf(currency), divisor);
  return Number(first) < 0 && Number(rounded) > 0 ? `-${rounded}` : rounded;
}

function* listDues(start: Earnings, end: Earnings, currency: string): Generator<void, Due[]> {
  const all = new Map([...start.byMember, ...end.byMember]);
  const change = (key: string, figure: 'sold' | 'lost' | 'earlier'): number =>
    (end.byMember.get(key)?.[figure] ?? 0) - (start.byMember.get(key)?.[figure] ?? 0);
  const toGoods = ([key, { material, unit }]: [string, Earning]): SoldGoods => {
    const fetched = subtractAmounts(end.byMember.get(key)?.fetched ?? '0', start.byMember.get(key)?.fetched ?? '0');
    const amounts = { sold: toAmount(change(key, 'sold')), lost: toAmount(change(key, 'lost')) };
    const waiting = toAmount(end.byMember.get(key)?.waiting ?? 0);
    return { material, unit, ...amounts, waiting, fetched: roundSigned([fetched], currency) };
  };
  const dues: Due[] = [];
  for (const [member, own] of Map.groupBy(all, ([, earning]) => earning.member)) {
    yield;
    const goods = own.map(toGoods).filter((one) => [one.sold, one.lost, one.waiting, one.fetched].some(Number));
    const due = roundSigned([sum(goods.map(({ fetched }) => fetched))], currency);
    const earlier = own.reduce((total, [key]) => total + change(key, 'earlier'), 0);
    const forEarlierLoads = roundSigned([toAmount(Math.max(0, Math.min(earlier, Number(due))))], currency);
    if (goods.length > 0) dues.push({ member, due, forEarlierLoads, goods });
  }
  return dues.toSorted((a, b) => (a.member < b.member ? -1 : 1));
}

function listOtherIncome(start: Earnings, end: Earnings, asked: string): Money[] {
  const incomeIn = ({ income }: Earnings, code: string) => income.find((one) => one.currency === code)?.amount ?? '0';
  return [...new Set([...end.income, ...start.income].map(({ currency }) => currency))].flatMap((currency) => {
    const amount = roundSigned([subtractAmounts(incomeIn(end, currency), incomeIn(start, currency))], currency);
    return currency === asked || Number(amount) === 0 ? [] : { amount, currency };
  });
}

async function compareEarnings(books: Books, period: Period, currency: string): Promise<SoldSummary> {
  const { viewer } = books;
  const present = await readStockTables(books);
  const timeZone = readTimeZone(present.ledger);
  const countUntil = async (position: number) =>
    runInSteps(
      new Earnings({ viewer, currency, earlierThan: period.from }).count(await readStockTables(books, position)),
    );
  const start = await countUntil(books.positionBefore(boundsOfDay(period.from, timeZone).start));
  const end = await countUntil(
    period.to === LAST_DAY ? books.position : books.positionBefore(boundsOfDay(period.to, timeZone).end),
  );
  const dues = await runInSteps(listDues(start, end, currency));
  const members = dues.filter(({ member }) => member !== NOBODY);
  const lines = await runInSteps(readSoldLines(present.sales, viewer, { period }));
  const enteredUntil = lines.reduce((last, { enteredOn }) => (enteredOn > last ? enteredOn : last), period.to);
  const unpriced = Array.from(end.unpriced, ([key, { amount, unit }]) => ({
    amount: toAmount(Math.max(0, amount - (start.unpriced.get(key)?.amount ?? 0))),
    unit,
  }));
  return {
    period: { from: period.from, to: period.to },
    due: roundSigned([sum(members.map(({ due }) => due))], currency),
    forNobody: roundSigned([dues.find(({ member }) => member === NOBODY)?.due ?? '0'], currency),
    returned: roundSigned([subtractAmounts(end.returned, start.returned)], currency),
    unpriced: sumByUnit(unpriced),
    otherCurrencies: listOtherIncome(start, end, currency),
    enteredUntil: enteredUntil > period.to ? enteredUntil : null,
    members,
  };
}

let lastTurn: Promise<unknown> = Promise.resolve();

/** One at a time, because each holds all loads in memory. */
export function workOutDues(books: Books, period: Period, currency: string): Promise<SoldSummary> {
  const work = () => compareEarnings(books, period, currency);
  const turn = lastTurn.then(work, work);
  lastTurn = turn;
  return turn;
}

/** Scales every due, also a negative one, so that the shares add up to the amount. There are none if nothing is due. */
export function scaleDues({ members, due: total }: SoldSummary, { amount, currency }: Money) {
  if (Number(total) <= 0) return [];
  const debts = members.map(({ due }) => (Number(due) < 0 ? roundSigned([due, amount], currency, total) : '0'));
  const claims = members.map(({ due }) => (Number(due) < 0 ? '0' : due));
  const paid = apportion(subtractAmounts(amount, sum(debts)), decimalsOf(currency), claims);
  return members.map(({ member, due, goods }, index) => ({
    member,
    kilograms: sum(goods.map(({ unit, sold }) => (unit === 'KGM' ? sold : '0'))),
    amount: (Number(due) < 0 ? debts : paid)[index] ?? '0',
  }));
}
