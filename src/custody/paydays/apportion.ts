// Divides money so that the shares add up to it exactly. It counts in cents, or whatever a currency's smallest unit is.
import { decimalsOf, roundProduct, type Money } from '../trade/money.ts';

export const toCents = ({ amount, currency }: Money): bigint =>
  BigInt(roundProduct([amount], decimalsOf(currency)).replace('.', ''));

export function fromCents(cents: bigint, currency: string): string {
  const places = decimalsOf(currency);
  return cents < 0n ? `-${fromCents(-cents, currency)}` : roundProduct([String(cents)], places, String(10 ** places));
}

/** Weights are compared to this precision, so that a float's last digit never moves a cent. */
const PARTS_PER_UNIT = 1e6;

/**
 * Rounds each share down, then gives the cents that are left to those that lost most by it. In a tie, the lower key wins.
 * If all weights are 0, nobody gets anything.
 */
export function apportion(cents: bigint, weights: Iterable<readonly [string, number]>): Map<string, bigint> {
  const parts = Array.from(weights, ([key, weight]) => ({ key, part: BigInt(Math.round(weight * PARTS_PER_UNIT)) }));
  const whole = parts.reduce((sum, { part }) => sum + part, 0n);
  if (whole === 0n) return new Map();
  const shares = parts.map(({ key, part }) => ({ key, cents: (cents * part) / whole, lost: (cents * part) % whole }));
  const left = shares.reduce((rest, share) => rest - share.cents, cents);
  const neediest = shares.toSorted((a, b) => Number(b.lost - a.lost) || (a.key < b.key ? -1 : 1));
  for (const share of neediest.slice(0, Number(left))) share.cents += 1n;
  return new Map(shares.map((share) => [share.key, share.cents]));
}
