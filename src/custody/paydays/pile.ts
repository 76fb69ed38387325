// Members' portions of one material, by the day on which they were brought.
import type { Day } from '#kernel';
import { addTo, apportion, sumOf } from './apportion.ts';

/** Stands for the bringer of what no member is paid for when it is sold, such as opening stock. */
export const NOBODY = '';

export interface Portion {
  /** When it was brought. */
  readonly day: Day;
  readonly member: string;
  /** In whole parts, as the edition's `places` says. */
  readonly amount: bigint;
}

export const totalOf = (portions: readonly Portion[]): bigint => sumOf(portions.map(({ amount }) => amount));

/** The copies of a pile share these, so a change replaces one. */
interface DayOfLoads {
  readonly day: Day;
  readonly loads: ReadonlyMap<string, bigint>;
  readonly total: bigint;
}

const listPortions = (day: Day, loads: ReadonlyMap<string, bigint>): Portion[] =>
  Array.from(loads, ([member, amount]) => ({ day, member, amount })).filter(({ amount }) => amount > 0n);

/** A day's loads give in proportion. */
function takeFrom({ day, loads, total }: DayOfLoads, wanted: bigint): { taken: Portion[]; rest?: DayOfLoads } {
  if (wanted >= total) return { taken: listPortions(day, loads) };
  const shares = apportion(wanted, loads);
  const rest = new Map(Array.from(loads, ([member, amount]) => [member, amount - (shares.get(member) ?? 0n)]));
  return { taken: listPortions(day, shares), rest: { day, loads: rest, total: total - wanted } };
}

export class Pile {
  /** Oldest first. */
  private days: DayOfLoads[] = [];
  /** The loads of the day that was last added to. No copy shares them yet, so they can grow in place. */
  private growing: Map<string, bigint> | undefined;

  /** The original may be a plain object, as it comes back from a file. */
  static copyOf(original: Pile): Pile {
    const copy = new Pile();
    copy.days = [...original.days];
    original.growing = undefined;
    return copy;
  }

  add(portions: readonly Portion[]): this {
    for (const { day, member, amount } of portions) {
      if (amount <= 0n) continue;
      const index = this.days.findLastIndex((one) => one.day <= day);
      const found = this.days[index]?.day === day ? this.days[index] : undefined;
      const loads = this.growing && this.growing === found?.loads ? this.growing : new Map(found?.loads);
      addTo(loads, member, amount);
      this.growing = loads;
      if (found) this.days[index] = { day, loads, total: found.total + amount };
      else this.days.splice(index + 1, 0, { day, loads, total: amount });
    }
    return this;
  }

  takeOldest(amount: bigint): Portion[] {
    const portions: Portion[][] = [];
    for (let left = amount, [oldest] = this.days; oldest && left > 0n; [oldest] = this.days) {
      const { taken, rest } = takeFrom(oldest, left);
      portions.push(taken);
      left -= oldest.total;
      if (rest) this.days[0] = rest;
      else this.days.shift();
    }
    return portions.flat();
  }

  takeEvenly(amount: bigint): Portion[] {
    const shares = apportion(amount, new Map(this.days.map(({ day, total }) => [day, total])));
    const parts = this.days.map((one) => takeFrom(one, shares.get(one.day) ?? 0n));
    this.days = parts.flatMap(({ rest }) => rest ?? []);
    return parts.flatMap(({ taken }) => taken);
  }

  list(): Portion[] {
    return this.days.flatMap(({ day, loads }) => listPortions(day, loads));
  }
}
