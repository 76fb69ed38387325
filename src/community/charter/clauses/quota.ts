// How much of a quota is used. A handover that a keeper entered late counts at the time when it happened.
import {
  add,
  compare,
  msOf,
  msOfDuration,
  negated,
  type Duration,
  type Instant,
  type Quantity,
  subtract,
} from '#kernel';
import type { Taking } from './movement.ts';
import { coversMaterial, type OnMaterials } from './terms.ts';

/**
 * A limit on how much of a clause's materials a party may take within any rolling `window`. Amounts taken by the
 * party's declared affiliates count towards it.
 */
export interface Quota {
  readonly party: string;
  /** Always a mass. */
  readonly quantity: Quantity;
  readonly window: Duration;
}

/** A load uses a quota once. So buying what one holds counts only beyond the holdings of that material that counted. */
export function countOnce<T extends Taking>(takings: readonly T[]): readonly T[] {
  if (takings.every(({ step }) => step === undefined || step === 'held')) return takings;
  const held = new Map<string, Quantity>();
  const counted = new Map<T, Quantity>();
  const timeOf = ({ at }: T): number => (at === undefined ? Number.MAX_SAFE_INTEGER : msOf(at));
  const isBought = ({ step }: T): number => Number(step === 'bought');
  for (const one of takings.toSorted((a, b) => timeOf(a) - timeOf(b) || isBought(a) - isBought(b))) {
    const { material, quantity, step } = one;
    const none = { ...quantity, amount: '0' };
    const rest = held.get(material) ?? none;
    const covered = compare(rest, quantity) < 0 ? rest : quantity;
    if (step === 'held') held.set(material, add(rest, quantity));
    if (step === 'bought') held.set(material, subtract(rest, covered));
    counted.set(one, step === 'bought' ? subtract(quantity, covered) : step === 'moved' ? none : quantity);
  }
  return takings.map((one) => ({ ...one, quantity: counted.get(one) ?? one.quantity }));
}

/**
 * The amount, in the quota's unit, in the fullest window that contains the time `at`. For the present, that is the window
 * which ends now. What is still on its way counts now.
 */
export function sumQuotaUsage(
  { window, quantity: { unit } }: Quota,
  clause: OnMaterials,
  takings: readonly Taking[],
  now: Instant,
  at = now,
): Quantity {
  const length = msOfDuration(window);
  const firstEnd = msOf(at);
  const near = countOnce(takings.filter(({ material }) => coversMaterial(clause, material)))
    .filter(({ countsUntil }) => countsUntil === undefined || at < countsUntil)
    .map((one) => ({ time: msOf(one.countsAt ?? one.at ?? now), quantity: one.quantity }))
    .filter(({ time }) => Math.abs(time - firstEnd) < length);

  // Slide the window's end from `at` up to now. At the same instant, an old taking leaves before a new one enters.
  const lastEnd = msOf(now);
  const leaving = near
    .filter(({ time }) => time + length <= lastEnd)
    .map(({ time, quantity }) => ({ time: time + length, quantity: negated(quantity) }));
  let used: Quantity = { amount: '0', unit };
  let most = used;
  for (const { quantity } of [...leaving, ...near].toSorted((a, b) => a.time - b.time)) {
    used = add(used, quantity);
    // Usually nothing leaves, and the sum only grows.
    if (leaving.length === 0 || compare(used, most) > 0) most = used;
  }
  return most;
}
