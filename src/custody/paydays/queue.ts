// The loads of one material that wait to be sold. If too little waits for a sale, a run or a loss, it gets the rest from
// the next loads. So no more waits than is in stock.
import type { Day } from '#kernel';
import { NOBODY, Pile, totalOf, type Portion } from './pile.ts';

/** What a sale, a run or a loss got, and how much it still lacks. */
export interface Supply<T> {
  readonly taker: T;
  readonly portions: readonly Portion[];
  readonly lacking: bigint;
}

interface Shortfall<T> {
  readonly taker: T;
  readonly isLoss: boolean;
  readonly lacking: bigint;
}

export class Queue<T> {
  private waiting = new Pile();
  /** What was lost since the last sale or run. */
  private lost = new Pile();
  /** Oldest first. */
  private shortfalls: readonly Shortfall<T>[] = [];

  /** The original may be a plain object, as it comes back from a file. */
  static copyOf<T>({ waiting, lost, shortfalls }: Queue<T>): Queue<T> {
    const copy = new Queue<T>();
    copy.waiting = Pile.copyOf(waiting);
    copy.lost = Pile.copyOf(lost);
    copy.shortfalls = shortfalls;
    return copy;
  }

  /** Returns what those who were short get of it. @param mayTake Who of them can have these portions. */
  add(portions: readonly Portion[], mayTake: (taker: T) => boolean = () => true): Supply<T>[] {
    if (this.shortfalls.length === 0) {
      this.waiting.add(portions);
      return [];
    }
    const coming = new Pile().add(portions);
    const supplies = this.shortfalls.map((one) =>
      this.supply(one, mayTake(one.taker) ? coming.takeOldest(one.lacking) : []),
    );
    this.shortfalls = supplies.flatMap(({ taker, isLoss, lacking }) =>
      lacking > 0n ? { taker, isLoss, lacking } : [],
    );
    this.waiting.add(coming.list());
    return supplies.filter((one) => one.portions.length > 0);
  }

  /** A sale or a run takes the oldest loads. */
  take(taker: T, amount: bigint): Supply<T> {
    this.lost = new Pile();
    return this.awaitRest({ taker, isLoss: false, lacking: amount }, this.waiting.takeOldest(amount));
  }

  /** A loss falls on all that waits. */
  lose(taker: T, amount: bigint): Supply<T> {
    return this.awaitRest({ taker, isLoss: true, lacking: amount }, this.waiting.takeEvenly(amount));
  }

  /** A find first gives back what was lost, as when a heap is counted again. Returns whose it is, for `add`. */
  find(amount: bigint, day: Day): Portion[] {
    const regained = this.lost.takeEvenly(amount);
    return [...regained, { day, member: NOBODY, amount: amount - totalOf(regained) }];
  }

  listWaiting(): Portion[] {
    return this.waiting.list();
  }

  listShortfalls(): readonly Shortfall<T>[] {
    return this.shortfalls;
  }

  private supply(wanted: Shortfall<T>, portions: readonly Portion[]): Shortfall<T> & Supply<T> {
    if (wanted.isLoss) this.lost.add(portions);
    return { ...wanted, portions, lacking: wanted.lacking - totalOf(portions) };
  }

  private awaitRest(wanted: Shortfall<T>, taken: readonly Portion[]): Supply<T> {
    const { portions, ...rest } = this.supply(wanted, taken);
    if (rest.lacking > 0n) this.shortfalls = [...this.shortfalls, rest];
    return { ...rest, portions };
  }
}
