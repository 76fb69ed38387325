// Divides money so that the shares add up to it exactly.
import { placesOf, roundProduct } from '../trade/money.ts';

const toUnits = (decimal: string, places: number): bigint => BigInt(roundProduct([decimal], places).replace('.', ''));

/**
 * Rounds each share down, then gives the units that are left to those that lost most by it. In a tie, the earlier wins.
 * @param weights Exact decimals. If all are 0, the amount must be 0 too.
 * @returns One share for each weight, with exactly `places` decimals.
 */
export function apportion(amount: string, places: number, weights: readonly string[]): string[] {
  const finest = weights.reduce((most, weight) => Math.max(most, placesOf(weight)), 0);
  const parts = weights.map((weight) => toUnits(weight, finest));
  const whole = parts.reduce((sum, part) => sum + part, 0n) || 1n;
  const units = toUnits(amount, places);
  const shares = parts.map((part) => ({ units: (units * part) / whole, lost: (units * part) % whole }));
  const left = shares.reduce((rest, share) => rest - share.units, units);
  const roundedUp = shares.toSorted((a, b) => Number(b.lost - a.lost)).slice(0, Number(left));
  for (const share of roundedUp) share.units += 1n;
  return shares.map((share) => roundProduct([String(share.units)], places, String(10 ** places)));
}
