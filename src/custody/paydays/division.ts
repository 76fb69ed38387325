// Divides all sales so far among those who brought the material, as the books stand at one position. A sale takes the
// oldest loads of its material, whichever lot was sold.
import { inBaseUnit, LAST_DAY, type Day } from '#kernel';
import { materialKey } from '../ledger/figures.ts';
import { withoutRejects, type Figures } from '../runs/recording/run.ts';
import type { PaydayTerms } from './payday.events.ts';
import { NOBODY, Queue, totalOf, type Portion } from './queue.ts';
import type { Change, Goods, SoldLine, Step } from './steps.ts';

/** One member's totals for one material. `brought` and `late` are for the last payday, and `earlier` for the others. */
export type Account = Goods & Record<'brought' | 'late' | 'earlier' | 'used' | 'unpriced' | 'lost' | 'waiting', number>;

export interface Sale {
  readonly line: SoldLine;
  /** The index of the payday that pays it. It has none until it has a price. */
  readonly payday: number | undefined;
  /** How much it took from each member. */
  readonly taken: Map<string, number>;
}

export const addTo = (sums: Map<string, number>, key: string, amount: number): void =>
  void sums.set(key, (sums.get(key) ?? 0) + amount);

const NOTHING = { brought: 0, late: 0, earlier: 0, used: 0, unpriced: 0, lost: 0, waiting: 0 };

export class Division {
  /** By member, and then by material and unit. */
  readonly accounts = new Map<string, Map<string, Account>>();
  readonly sales = new Map<string, Sale>();
  /** For each payday, the kilograms that share its amount: by member, and then by material. */
  readonly weighed: readonly Map<string, Map<string, number>>[];
  private readonly queues = new Map<string, Goods & { readonly queue: Queue }>();
  private readonly paydays: readonly PaydayTerms[];
  private readonly draft: PaydayTerms | undefined;

  /**
   * @param recorded Oldest first.
   * @param draft The next payday, whose amount and prices may still be missing.
   */
  constructor(recorded: readonly PaydayTerms[], draft?: PaydayTerms) {
    this.draft = draft;
    this.paydays = draft ? [...recorded, draft] : recorded;
    this.weighed = this.paydays.map(() => new Map());
  }

  /** Run it with `runInSteps`. */
  *count(steps: readonly Step[]): Generator<void, this> {
    const lastDay = this.paydays.at(-1)?.paidUntil ?? LAST_DAY;
    for (const step of steps) {
      yield;
      if (step.day > lastDay) continue;
      if (step.kind === 'run') this.passOn(step.figures, step.day);
      else if (step.kind === 'sale') this.sell(step);
      else if (step.kind === 'load') this.bring(step);
      else if (step.kind === 'loss') this.lose(step, -step.amount);
      else this.book(step, 'lost', this.queueOf(step).find(step.amount, step.day), -1);
    }
    for (const { queue, ...goods } of this.queues.values()) yield this.book(goods, 'waiting', queue.close(lastDay));
    return this;
  }

  private findPayday(position: number, day: Day): number {
    return this.paydays.findIndex(({ until, paidUntil = day }) => position <= until && day <= paidUntil);
  }

  private queueOf({ material, unit }: Goods): Queue {
    return this.queues.getOrInsertComputed(materialKey({ material, unit }), () => ({
      material,
      unit,
      queue: new Queue(),
    })).queue;
  }

  private accountOf(member: string, { material, unit }: Goods): Account {
    const own = this.accounts.getOrInsertComputed(member, () => new Map<string, Account>());
    return own.getOrInsertComputed(materialKey({ material, unit }), () => ({ material, unit, ...NOTHING }));
  }

  private book(goods: Goods, figure: keyof typeof NOTHING, portions: readonly Portion[], part = 1): void {
    for (const { member, amount } of portions) this.accountOf(member, goods)[figure] += amount * part;
  }

  /** A load's first payday decides how it is paid. If it shares an amount, its sale goes to the community. */
  private bring(load: Change): void {
    const { day, member, amount, material, unit } = load;
    const payday = this.findPayday(load.position, day);
    const account = this.accountOf(member, load);
    const isNew = payday === this.paydays.length - 1;
    account[isNew ? 'brought' : 'earlier'] += amount;
    if (isNew && day < (this.paydays.at(-2)?.day ?? day)) account.late += amount;
    const isWeighed = member !== NOBODY && unit === 'KGM' && this.paysAtOnce(this.paydays[payday], material);
    const weighed = isWeighed && this.weighed[payday];
    if (weighed)
      addTo(
        weighed.getOrInsertComputed(member, () => new Map<string, number>()),
        material,
        amount,
      );
    this.queueOf(load).add([{ day, member: weighed ? NOBODY : member, amount }]);
  }

  /** A load that gets its member's name later is paid when sold, if its payday had no amount or no price for it. */
  private paysAtOnce(terms: PaydayTerms | undefined, material: string): boolean {
    if (!terms || terms.method === 'sold') return false;
    if (terms === this.draft || terms.paidUntil) return true;
    return terms.share !== undefined && (terms.prices?.some((one) => one.material === material) ?? true);
  }

  private lose(goods: Goods, amount: number): void {
    if (amount > 0) this.queueOf(goods).lose(amount, (portions) => this.book(goods, 'lost', portions));
  }

  /** Each product belongs to those who brought the inputs, by mass, and keeps the days of their loads. */
  private passOn({ inputs, outputs }: Figures, day: Day): void {
    const masses = inputs.flatMap(({ material, quantity, mass }) => {
      const { unit, amount } = inBaseUnit(quantity);
      if (amount === '0') return [];
      const use = (portions: readonly Portion[]) => this.book({ material, unit }, 'used', portions);
      const taken = this.queueOf({ material, unit }).take(Number(amount), use);
      use(taken);
      const missing = { day, member: NOBODY, amount: Math.max(0, Number(amount) - totalOf(taken)) };
      const scale = Number(inBaseUnit(mass).amount) / Number(amount);
      return [...taken, missing].map((portion) => ({ ...portion, amount: portion.amount * scale }));
    });
    for (const { material, quantity } of withoutRejects(outputs)) {
      const { amount, unit } = inBaseUnit(quantity);
      const scale = Number(amount) / (totalOf(masses) || Infinity);
      this.queueOf({ material, unit }).add(masses.map((mass) => ({ ...mass, amount: mass.amount * scale })));
    }
  }

  private sell(line: SoldLine): void {
    const { key, gone, sold, pricedAt, day, value } = line;
    const taken = new Map<string, number>();
    this.sales.set(key, { line, taken, payday: pricedAt === null ? undefined : this.findPayday(pricedAt, day) });
    if (sold === 0) return this.lose(line, gone);
    const soldPart = Math.min(1, sold / (gone || sold));
    const receive = (portions: readonly Portion[]): void => {
      for (const { member, amount } of portions) addTo(taken, member, amount * soldPart);
      if (soldPart < 1) this.book(line, 'lost', portions, 1 - soldPart);
      if (!value) this.book(line, 'unpriced', portions, soldPart);
    };
    receive(this.queueOf(line).take(gone || sold, receive));
  }
}
