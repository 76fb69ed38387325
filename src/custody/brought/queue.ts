// The loads of one material that are not sold yet, oldest day first. Its amounts only weigh shares against each other,
// so they need not be exact.
import type { Day } from '#kernel';

/** Stands for the bringer of opening stock, finds, outsiders' lots and loads that name no member. */
export const NOBODY = '';

export interface Portion {
  /** When it was brought. */
  readonly day: Day;
  readonly member: string;
  readonly amount: number;
}

/** Less than this is a rounding error. */
const DUST = 1e-7;

export const totalOf = (parts: readonly { readonly amount: number }[]): number =>
  parts.reduce((sum, { amount }) => sum + amount, 0);

export class Queue {
  private readonly days = new Map<Day, Map<string, number>>();
  private loss = 0;

  add({ day, member, amount }: Portion): void {
    const loads = this.days.get(day) ?? new Map<string, number>();
    if (amount > DUST) this.days.set(day, loads.set(member, (loads.get(member) ?? 0) + amount));
  }

  /** The loads that leave next bear the loss together. */
  lose(amount: number): void {
    this.loss += amount;
  }

  /** A find first makes good the losses that nobody has borne yet, as when a heap is counted again. Returns the rest. */
  regain(amount: number): number {
    const regained = Math.min(amount, this.loss);
    this.loss -= regained;
    return amount - regained;
  }

  /** No more can be lost than was there. */
  endDay(): void {
    if (this.loss > 0) this.loss = Math.min(this.loss, totalOf(this.list()));
  }

  /** Takes the amount and the losses so far from the front. A day's loads give in proportion. */
  take(amount: number, today: Day): Portion[] {
    const taken: Portion[] = [];
    let left = amount + this.loss;
    this.loss = 0;
    for (const day of [...this.days.keys()].toSorted()) {
      if (left <= DUST) break;
      const loads = this.listDay(day);
      const part = Math.min(1, left / totalOf(loads));
      left -= totalOf(loads);
      this.days.delete(day);
      for (const load of loads) {
        taken.push({ ...load, amount: load.amount * part });
        this.add({ ...load, amount: load.amount * (1 - part) });
      }
    }
    const missing = amount - totalOf(taken);
    return missing > DUST ? [...taken, { day: today, member: NOBODY, amount: missing }] : taken;
  }

  list(): Portion[] {
    return [...this.days.keys()].flatMap((day) => this.listDay(day));
  }

  private listDay(day: Day): Portion[] {
    return Array.from(this.days.get(day) ?? [], ([member, amount]) => ({ day, member, amount }));
  }
}
