// Divides the sales among those who brought the material, as the books stand at one position. A sale takes the oldest
// loads of its material, whichever lot was sold.
import { LAST_DAY } from '#kernel';
import { materialKey } from '../ledger/figures.ts';
import { addTo, apportion, toParts } from './apportion.ts';
import { findPaydayOfLoad, findPaydayOfSale } from './coverage.ts';
import type { Rules } from './editions.ts';
import type { PaydayTerms } from './payday.events.ts';
import { NOBODY, type Portion } from './pile.ts';
import { divideProduct, listInputs, type RunInput } from './products.ts';
import { Queue, type Supply } from './queue.ts';
import type { Change, Goods, Run, SoldLine, Step } from './step.ts';

export const NO_AMOUNTS = {
  brought: 0n,
  late: 0n,
  broughtEarlier: 0n,
  made: 0n,
  paidAtOnce: 0n,
  used: 0n,
  sold: 0n,
  soldEarlier: 0n,
  unpaid: 0n,
  lost: 0n,
  waiting: 0n,
};

/**
 * One member's totals for one material. `brought`, `late` and `sold` are for the last payday. `unpaid` and `waiting` are
 * how things stand. The others count from where the division began, so only their differences mean anything.
 */
export type Account = Goods & typeof NO_AMOUNTS;

export interface Sale {
  readonly line: SoldLine;
  /** The index of the payday that pays it, or -1. */
  readonly payday: number;
  /** How much of each member's the buyer pays for. */
  readonly taken: ReadonlyMap<string, bigint>;
}

type Taker = SoldLine | RunInput | (Goods & { readonly kind: 'loss' });

/** All that a division needs of earlier steps in order to go on. */
export interface Standing {
  /** By material and unit. */
  readonly queues: Map<string, Goods & { readonly queue: Queue<Taker> }>;
  /** What has left with each sold line, by member. */
  readonly lines: Map<string, { readonly line: SoldLine; readonly gone: Map<string, bigint> }>;
  /** The paydays whose amount some load has shared. */
  readonly sharedBy: Set<number>;
}

export const START: Standing = { queues: new Map(), lines: new Map(), sharedBy: new Set() };

const copyOf = ({ queues, lines, sharedBy }: Standing): Standing => ({
  queues: new Map(Array.from(queues, ([key, one]) => [key, { ...one, queue: Queue.copyOf(one.queue) }])),
  lines: new Map(Array.from(lines, ([key, { line, gone }]) => [key, { line, gone: new Map(gone) }])),
  sharedBy: new Set(sharedBy),
});

export class Division {
  /** By member, and then by material and unit. */
  readonly accounts = new Map<string, Map<string, Account>>();
  /** Earliest first. `close` fills it. */
  readonly sales = new Map<string, Sale>();
  /** The kilograms that share a payday's amount: by its index, then by member, and then by material. */
  readonly weighed = new Map<number, Map<string, Map<string, bigint>>>();
  /** The runs that found too little. */
  readonly shortRuns = new Set<string>();
  readonly paydays: readonly PaydayTerms[];
  readonly rules: Rules;
  private readonly standing: Standing;
  private readonly draft: PaydayTerms | undefined;

  /**
   * @param recorded Oldest first.
   * @param draft The next payday, whose amount and prices may still be missing.
   */
  constructor(rules: Rules, from: Standing, recorded: readonly PaydayTerms[], draft?: PaydayTerms) {
    this.rules = rules;
    this.standing = copyOf(from);
    this.draft = draft;
    this.paydays = draft ? [...recorded, draft] : recorded;
  }

  /** An opening payday covers nothing of a later day. */
  covers({ day }: Step): boolean {
    return day <= (this.paydays.at(-1)?.paidUntil ?? LAST_DAY);
  }

  /** @param steps The next ones, earliest first. Run it with `runInSteps`. */
  *count(steps: readonly Step[]): Generator<void, void> {
    for (const step of steps) {
      yield;
      if (step.kind === 'void' || !this.covers(step)) continue;
      if (step.kind === 'run') this.run(step);
      else if (step.kind === 'sale') this.sell(step);
      else if (step.kind === 'load') this.bring(step);
      else if (step.kind === 'loss') this.lose(step, -this.partsOf(step.amount));
      else this.find(step);
    }
  }

  /** A copy of how things stand. Of the sales, it keeps the open ones, and each material's last price in each currency. */
  save(): Standing {
    const { queues, lines } = this.standing;
    const kept = new Set<Taker>();
    const lastPaid = new Map<string, SoldLine>();
    for (const { queue } of queues.values()) for (const { taker } of queue.listShortfalls()) kept.add(taker);
    for (const { line, gone } of lines.values()) {
      const isPaid = line.value && findPaydayOfSale(this.paydays, line) >= 0;
      if (isPaid && line.sold !== '0') lastPaid.set(`${materialKey(line)} ${line.value.currency}`, line);
      if (!isPaid && (line.value || gone.keys().some((member) => member !== NOBODY))) kept.add(line);
    }
    for (const line of lastPaid.values()) kept.add(line);
    return copyOf({ ...this.standing, lines: new Map([...lines].filter(([, { line }]) => kept.has(line))) });
  }

  /** Call it once, after the last step. What a sale still lacks is nobody's. Run it with `runInSteps`. */
  *close(): Generator<void, this> {
    for (const { queue, ...goods } of this.standing.queues.values()) {
      yield this.book(goods, 'waiting', queue.listWaiting());
      for (const { taker, lacking } of queue.listShortfalls())
        if (taker.kind === 'sale') addTo(this.goneWith(taker), NOBODY, lacking);
    }
    for (const { line, gone } of this.standing.lines.values()) yield this.closeSale(line, gone);
    return this;
  }

  /** What the buyer's scale did not show is lost. */
  private closeSale(line: SoldLine, gone: ReadonlyMap<string, bigint>): void {
    const sold = this.partsOf(line.sold);
    const taken = sold < this.partsOf(line.gone) ? apportion(sold, gone) : gone;
    const payday = findPaydayOfSale(this.paydays, line);
    const paidAs = payday === this.paydays.length - 1 ? 'sold' : 'soldEarlier';
    this.sales.set(line.key, { line, payday, taken });
    for (const [member, amount] of taken) {
      const account = this.accountOf(member, line);
      account[line.value && payday >= 0 ? paidAs : 'unpaid'] += amount;
      account.lost += (gone.get(member) ?? amount) - amount;
    }
  }

  private partsOf(amount: string): bigint {
    return toParts(amount, this.rules.places);
  }

  private queueOf({ material, unit }: Goods): Queue<Taker> {
    const open = () => ({ material, unit, queue: new Queue<Taker>() });
    return this.standing.queues.getOrInsertComputed(materialKey({ material, unit }), open).queue;
  }

  private goneWith(line: SoldLine): Map<string, bigint> {
    return this.standing.lines.getOrInsertComputed(line.key, () => ({ line, gone: new Map() })).gone;
  }

  private accountOf(member: string, { material, unit }: Goods): Account {
    const own = this.accounts.getOrInsertComputed(member, () => new Map<string, Account>());
    return own.getOrInsertComputed(materialKey({ material, unit }), () => ({ material, unit, ...NO_AMOUNTS }));
  }

  private book(goods: Goods, figure: keyof typeof NO_AMOUNTS, portions: readonly Portion[], sign = 1n): void {
    for (const { member, amount } of portions) this.accountOf(member, goods)[figure] += amount * sign;
  }

  /** A load's first payday decides how it is paid. If it shares an amount, its sale goes to the community. */
  private bring(load: Change): void {
    const { day, member, material, unit } = load;
    const amount = this.partsOf(load.amount);
    if (amount === 0n) return;
    const payday = findPaydayOfLoad(this.paydays, load);
    const account = this.accountOf(member, load);
    const isNew = payday === this.paydays.length - 1;
    account[isNew ? 'brought' : 'broughtEarlier'] += amount;
    if (isNew && day < (this.paydays.at(-2)?.day ?? day)) account.late += amount;
    const isWeighed = member !== NOBODY && unit === 'KGM' && this.paysAtOnce(this.paydays[payday], material);
    if (isWeighed) {
      const members = this.weighed.getOrInsertComputed(payday, () => new Map<string, Map<string, bigint>>());
      const own = members.getOrInsertComputed(member, () => new Map<string, bigint>());
      addTo(own, material, amount);
      account.paidAtOnce += amount;
      this.standing.sharedBy.add(payday);
    }
    this.add(load, [{ day, member: isWeighed ? NOBODY : member, amount }]);
  }

  /** A load that gets its member's name later is paid when sold, if its payday had no amount or no price for it. */
  private paysAtOnce(terms: PaydayTerms | undefined, material: string): boolean {
    if (!terms || terms.method === 'sold') return false;
    if (terms === this.draft || terms.paidUntil) return true;
    return terms.share !== undefined && (terms.prices?.some((one) => one.material === material) ?? true);
  }

  private add(goods: Goods, portions: readonly Portion[], mayTake?: (taker: Taker) => boolean): void {
    for (const supply of this.queueOf(goods).add(portions, mayTake)) this.receive(supply);
  }

  private receive({ taker, portions, lacking }: Supply<Taker>): void {
    if (taker.kind === 'loss') return this.book(taker, 'lost', portions);
    if (taker.kind === 'sale') {
      const gone = this.goneWith(taker);
      return portions.forEach(({ member, amount }) => addTo(gone, member, amount));
    }
    this.book(taker, 'used', portions);
    if (this.rules.doRunsWait) this.make([{ taker, portions, lacking }]);
  }

  private sell(line: SoldLine): void {
    const [gone, sold] = [this.partsOf(line.gone), this.partsOf(line.sold)];
    if (sold > 0n) return this.receive(this.queueOf(line).take(line, gone || sold));
    this.goneWith(line);
    this.lose(line, gone);
  }

  private lose({ material, unit }: Goods, amount: bigint): void {
    if (amount > 0n) this.receive(this.queueOf({ material, unit }).lose({ kind: 'loss', material, unit }, amount));
  }

  private find(find: Change): void {
    const portions = this.queueOf(find).find(this.partsOf(find.amount), find.day);
    this.book(find, 'lost', portions, -1n);
    this.add(find, portions);
  }

  private run(run: Run): void {
    const supplies = listInputs(run, this.rules.places).map((taker): Supply<RunInput> => {
      const { portions, lacking } = this.queueOf(taker).take(taker, taker.amount);
      this.book(taker, 'used', portions);
      if (lacking > 0n) this.shortRuns.add(run.key);
      if (this.rules.doRunsWait) return { taker, portions, lacking };
      return { taker, portions: [...portions, { day: run.day, member: NOBODY, amount: lacking }], lacking: 0n };
    });
    this.make(supplies);
  }

  /** A run that waits takes only the products of runs that were entered before it. Others may be made of its own. */
  private make(supplies: readonly Supply<RunInput>[]): void {
    const [first] = supplies;
    if (!first) return;
    const { position, products } = first.taker;
    const mayTake = (taker: Taker) => !this.rules.doRunsWait || taker.kind !== 'input' || taker.position > position;
    for (const [index, product] of products.entries()) {
      const portions = supplies.flatMap((supply) => divideProduct(supply, index));
      this.book(product, 'made', portions);
      this.add(product, portions, mayTake);
    }
  }
}
