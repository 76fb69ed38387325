// What each member's loads have fetched so far. A day's sales of a material pay the loads at the front of its queue,
// whichever lot was sold.
import { addAmounts, inBaseUnit, subtractAmounts, type Day, type Viewer } from '#kernel';
import { materialKey } from '../ledger/figures.ts';
import { withoutRejects, type Figures } from '../runs/recording/run.ts';
import { decimalsOf, type Money } from '../trade/money.ts';
import { isGift, sumMoney } from '../trade/price.ts';
import type { SaleLine } from '../trade/sales.queries.ts';
import { apportion } from './apportion.ts';
import { Queue, totalOf, type Portion } from './queue.ts';
import { readStockDays, type Goods, type StockTables } from './stock-days.ts';

/** One member's running totals for one material. */
export interface Earning extends Goods {
  readonly member: string;
  sold: number;
  lost: number;
  waiting: number;
  /** Exact, in the currency that was asked for. */
  fetched: string;
  /** The part of `fetched` that is for loads from before the day that was asked for. */
  earlier: number;
}

export interface Asked {
  readonly viewer: Viewer;
  readonly currency: string;
  readonly earlierThan: Day;
}

const inBase = ({ unit }: SaleLine, amount: string): number => Number(inBaseUnit({ amount, unit }).amount);

export class Earnings {
  readonly byMember = new Map<string, Earning>();
  /** What all sales fetched in each currency, after returns. */
  income: Money[] = [];
  /** What returns have taken off the income in the currency that was asked for. */
  returned = '0';
  readonly unpriced = new Map<string, Goods & { readonly amount: number }>();
  private readonly queues = new Map<string, Goods & { readonly queue: Queue }>();
  private readonly asked: Asked;

  constructor(asked: Asked) {
    this.asked = asked;
  }

  /** Run it with `runInSteps`. */
  *count(tables: StockTables): Generator<void, this> {
    for (const [day, { changes, runs, sold }] of yield* readStockDays(tables, this.asked.viewer)) {
      for (const loss of changes.filter(({ amount }) => amount < 0)) this.queueOf(loss).lose(-loss.amount);
      for (const { member, amount, isFind, ...goods } of changes.filter((one) => one.amount > 0)) {
        const queue = this.queueOf(goods);
        yield queue.add({ day, member, amount: isFind ? queue.regain(amount) : amount });
      }
      for (const run of runs) yield this.passOn(run, day);
      const goodsOf = ({ material, unit }: SaleLine) => ({ material, unit: inBaseUnit({ amount: '0', unit }).unit });
      for (const [first, ...rest] of Map.groupBy(sold, (line) => materialKey(goodsOf(line))).values())
        if (first) yield* this.sell(goodsOf(first), [first, ...rest], day);
      for (const { queue } of this.queues.values()) yield queue.endDay();
    }
    for (const { queue, ...goods } of this.queues.values())
      for (const { member, amount } of queue.list()) this.earningOf(member, goods).waiting += amount;
    return this;
  }

  private queueOf({ material, unit }: Goods): Queue {
    const found = this.queues.get(materialKey({ material, unit })) ?? { material, unit, queue: new Queue() };
    this.queues.set(materialKey(found), found);
    return found.queue;
  }

  private earningOf(member: string, goods: Goods): Earning {
    const key = `${member} ${materialKey(goods)}`;
    const found = this.byMember.get(key) ?? {
      ...goods,
      member,
      sold: 0,
      lost: 0,
      waiting: 0,
      fetched: '0',
      earlier: 0,
    };
    this.byMember.set(key, found);
    return found;
  }

  /** Each product belongs to those who brought the inputs, by mass, and keeps the days of their loads. */
  private passOn({ inputs, outputs }: Figures, day: Day): void {
    const masses = inputs.flatMap(({ material, quantity, mass }) => {
      const { amount, unit } = inBaseUnit(quantity);
      const taken = Number(amount) > 0 ? this.queueOf({ material, unit }).take(Number(amount), day) : [];
      const scale = Number(inBaseUnit(mass).amount) / totalOf(taken);
      return taken.map((portion) => ({ ...portion, amount: portion.amount * scale }));
    });
    for (const { material, quantity } of withoutRejects(outputs)) {
      const { amount, unit } = inBaseUnit(quantity);
      const scale = Number(amount) / totalOf(masses);
      for (const mass of masses) this.queueOf({ material, unit }).add({ ...mass, amount: mass.amount * scale });
    }
  }

  private *sell(goods: Goods, lines: readonly SaleLine[], day: Day): Generator<void, void> {
    const queue = this.queueOf(goods);
    let sold = 0;
    let gone = 0;
    let income = '0';
    for (const line of lines) {
      yield;
      const { kept } = line;
      const value = line.valueKept ?? undefined;
      gone += Math.max(0, inBase(line, line.sent) - inBase(line, line.refused) - inBase(line, line.returned));
      if (!isGift(line.price)) sold += inBase(line, kept);
      this.income = sumMoney([...this.income, value]);
      if (!line.price) {
        const before = this.unpriced.get(materialKey(goods))?.amount ?? 0;
        this.unpriced.set(materialKey(goods), { ...goods, amount: before + inBase(line, kept) });
      }
      if (line.value?.currency !== this.asked.currency) continue;
      income = addAmounts(income, value?.amount ?? '0');
      this.returned = addAmounts(this.returned, subtractAmounts(line.value.amount, value?.amount ?? '0'));
    }
    if (sold === 0) queue.lose(gone);
    else this.pay(goods, queue.take(gone || sold, day), sold, income);
  }

  /** Divides the income in whole cents. The order decides who gets an odd one, so it is that of the members' ids. */
  private pay(goods: Goods, taken: readonly Portion[], sold: number, income: string): void {
    const members = [...Map.groupBy(taken, ({ member }) => member)].toSorted(([a], [b]) => (a < b ? -1 : 1));
    const weights = members.map(([, portions]) => totalOf(portions).toFixed(7));
    const amounts = apportion(income, decimalsOf(this.asked.currency), weights);
    const soldPart = Math.min(1, sold / totalOf(taken));
    for (const [index, [member, portions]] of members.entries()) {
      const earning = this.earningOf(member, goods);
      const amount = amounts[index] ?? '0';
      const earlier = portions.filter(({ day }) => day < this.asked.earlierThan);
      earning.sold += totalOf(portions) * soldPart;
      earning.lost += totalOf(portions) * (1 - soldPart);
      earning.fetched = addAmounts(earning.fetched, amount);
      earning.earlier += (Number(amount) * totalOf(earlier)) / totalOf(portions);
    }
  }
}
