// Divides money and material so that the shares add up exactly. Money counts in cents, or whatever a currency's smallest
// unit is, and material in millionths.
import { decimalsOf, roundProduct, type Money } from '../trade/money.ts';
import { MILLIONTHS } from './editions.ts';

export const toCents = ({ amount, currency }: Money): bigint =>
  BigInt(roundProduct([amount], decimalsOf(currency)).replace('.', ''));

function fromParts(parts: bigint, places: number): string {
  return parts < 0n ? `-${fromParts(-parts, places)}` : roundProduct([String(parts)], places, String(10 ** places));
}

export const fromCents = (cents: bigint, currency: string): string => fromParts(cents, decimalsOf(currency));

/** Further decimals are cut off. */
export function toParts(decimal: string, places: number): bigint {
  const [whole, fraction = ''] = decimal.split('.');
  return BigInt(whole + fraction.padEnd(places, '0').slice(0, places));
}

/** Without trailing zeros, like every quantity. */
export const fromMillionths = (parts: bigint): string => fromParts(parts, MILLIONTHS).replace(/\.?0+$/, '');

/** Drops this many decimals of an amount that is not negative, and rounds half up. */
export const roundOff = (parts: bigint, places: number): bigint =>
  (2n * parts + 10n ** BigInt(places)) / (2n * 10n ** BigInt(places));

/** A gram, far more than the rounding of millionths adds up to. */
const TOLERANCE = 1000n;

export const isAboutEqual = (a: bigint, b: bigint): boolean => a - b < TOLERANCE && b - a < TOLERANCE;

export function sumOf(all: Iterable<bigint>): bigint {
  let sum = 0n;
  for (const one of all) sum += one;
  return sum;
}

export const addTo = (sums: Map<string, bigint>, key: string, amount: bigint): void =>
  void sums.set(key, (sums.get(key) ?? 0n) + amount);

/**
 * Rounds each share down, then gives the rest, one each, to those that lost most by it. In a tie, the lower key wins.
 * If all weights are 0, nobody gets anything.
 */
export function apportion<K extends string | number>(total: bigint, weights: ReadonlyMap<K, bigint>): Map<K, bigint> {
  const whole = sumOf(weights.values());
  if (whole === 0n) return new Map();
  const shares = Array.from(weights, ([key, part]) => ({
    key,
    share: (total * part) / whole,
    lost: (total * part) % whole,
  }));
  const left = total - sumOf(shares.map(({ share }) => share));
  const neediest = shares.toSorted((a, b) => Number(b.lost - a.lost) || (a.key < b.key ? -1 : 1));
  for (const one of neediest.slice(0, Number(left))) one.share += 1n;
  return new Map(shares.map(({ key, share }) => [key, share]));
}
