// The loads of one material that wait to be sold. Its amounts only weigh shares against each other, so they need not be
// exact.
import type { Day } from '#kernel';

/** Stands for the bringer of what no member is paid for when it is sold, such as opening stock. */
export const NOBODY = '';

export interface Portion {
  /** When it was brought. */
  readonly day: Day;
  readonly member: string;
  readonly amount: number;
}

/** Less than this is a rounding error. */
const DUST = 1e-7;

export const totalOf = (portions: readonly Portion[]): number => portions.reduce((sum, { amount }) => sum + amount, 0);

interface DayOfLoads {
  readonly day: Day;
  readonly loads: Map<string, number>;
}

function weigh({ loads }: DayOfLoads): number {
  let sum = 0;
  for (const amount of loads.values()) sum += amount;
  return sum;
}

function takePart({ day, loads }: DayOfLoads, part: number): Portion[] {
  return Array.from(loads, ([member, amount]) => {
    if (amount * (1 - part) > DUST) loads.set(member, amount * (1 - part));
    else loads.delete(member);
    return { day, member, amount: amount * part };
  });
}

/** Portions by day, oldest first. */
class Pile {
  private days: DayOfLoads[] = [];

  add({ day, member, amount }: Portion): void {
    if (amount <= DUST) return;
    const index = this.days.findLastIndex((one) => one.day <= day);
    const loads = this.days[index]?.day === day ? this.days[index].loads : undefined;
    if (loads) loads.set(member, (loads.get(member) ?? 0) + amount);
    else this.days.splice(index + 1, 0, { day, loads: new Map([[member, amount]]) });
  }

  /** A day's loads give in proportion. */
  takeOldest(amount: number): Portion[] {
    const taken: Portion[][] = [];
    for (let left = amount, [oldest] = this.days; oldest && left > DUST; [oldest] = this.days) {
      const there = weigh(oldest);
      taken.push(takePart(oldest, Math.min(1, left / there)));
      left -= there;
      if (oldest.loads.size === 0) this.days.shift();
    }
    return taken.flat();
  }

  takeEvenly(amount: number): Portion[] {
    const part = Math.min(1, amount / this.days.reduce((sum, day) => sum + weigh(day), 0));
    const taken = this.days.flatMap((day) => takePart(day, part));
    this.days = this.days.filter(({ loads }) => loads.size > 0);
    return taken;
  }
}

type Receive = (portions: readonly Portion[]) => void;

/** If too little waits for a sale or a loss, it gets the rest from the next loads. So no more waits than is in stock. */
export class Queue {
  private readonly waiting = new Pile();
  /** What was lost since the last sale or run. */
  private lost = new Pile();
  private readonly shortfalls: { left: number; readonly receive: Receive }[] = [];

  add(portions: readonly Portion[]): void {
    for (const portion of portions) this.waiting.add(portion);
    for (let [first] = this.shortfalls; first; [first] = this.shortfalls) {
      const taken = this.waiting.takeOldest(first.left);
      first.receive(taken);
      first.left -= totalOf(taken);
      if (first.left > DUST) return;
      this.shortfalls.shift();
    }
  }

  /** For a sale or a run. Returns what is there now. `receiveLater` gets the rest as it comes. */
  take(amount: number, receiveLater: Receive): Portion[] {
    this.lost = new Pile();
    return this.awaitRest(amount, this.waiting.takeOldest(amount), receiveLater);
  }

  /** A loss falls on all that waits. */
  lose(amount: number, receive: Receive): void {
    const bear: Receive = (portions) => {
      for (const portion of portions) this.lost.add(portion);
      receive(portions);
    };
    bear(this.awaitRest(amount, this.waiting.takeEvenly(amount), bear));
  }

  /** A find first gives back what was lost, as when a heap is counted again. Returns that part. */
  find(amount: number, day: Day): Portion[] {
    const regained = this.lost.takeEvenly(amount);
    this.add([...regained, { day, member: NOBODY, amount: amount - totalOf(regained) }]);
    return regained;
  }

  /** Returns what still waits. What never came is nobody's. */
  close(day: Day): Portion[] {
    for (const { left, receive } of this.shortfalls.splice(0)) receive([{ day, member: NOBODY, amount: left }]);
    return this.waiting.takeEvenly(Infinity);
  }

  private awaitRest(amount: number, taken: Portion[], receive: Receive): Portion[] {
    const left = amount - totalOf(taken);
    if (left > DUST) this.shortfalls.push({ left, receive });
    return taken;
  }
}
