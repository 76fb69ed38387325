// Formats the dashboard's figures for reading.
import type { Quantity } from '#kernel';
import { materialInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';

const NAMED_MATERIALS = 3;

/** Replaces the hyphen of a negative figure with a minus sign. */
export const withMinus = (figure: string): string => figure.replace('-', '−');

/** Like `visit.formatQuantity`, but also for negative amounts. */
export const formatAmount = (visit: Visit, { amount, unit }: Quantity, largestBeside?: number): string =>
  (amount.startsWith('-') ? '−' : '') + visit.formatQuantity({ amount: amount.replace('-', ''), unit }, largestBeside);

/** `650.25 kg and 1 piece`, unrounded, so that anybody can add them up. */
export const formatExactAmounts = (visit: Visit, amounts: readonly Quantity[]): string =>
  visit.say.list(amounts.map((one) => withMinus(formatExactQuantity(visit, one)).replaceAll(' ', '\u00A0')));

/** `120 kg went out against it`, if anything did. */
export const describeLeftAgainst = (visit: Visit, amounts: readonly Quantity[] | null): string | undefined =>
  amounts?.length
    ? visit.words.dashboards.protocols.leftAgainst({ amount: formatExactAmounts(visit, amounts) })
    : undefined;

/** Formats amounts that are read together, such as a column: all weights are in tonnes, or all in kilograms. */
export function formatAlike(visit: Visit, all: readonly Quantity[]): (one: Quantity) => string {
  const largest = new Map<string, number>();
  for (const { amount, unit } of all) largest.set(unit, Math.max(largest.get(unit) ?? 0, Math.abs(Number(amount))));
  return (one) => formatAmount(visit, one, largest.get(one.unit));
}

/** A whole percentage. It is never rounded to "all" or to "nothing". */
export function formatShare({ say }: Visit, share: number): string {
  const shown = share > 0 && share < 1 ? Math.min(Math.max(share, 0.01), 0.99) : share;
  return shown.toLocaleString(say.locale, { style: 'percent' });
}

/** `glass and copper`, or `glass, copper and 3 other materials`. */
export function nameMaterials(visit: Visit, materials: readonly string[] | 'all'): string {
  const { protocols } = visit.words.dashboards;
  if (materials === 'all') return protocols.allMaterials;
  const names = materials.slice(0, NAMED_MATERIALS).map((code) => materialInWords(visit, code));
  if (materials.length <= NAMED_MATERIALS) return visit.say.list(names);
  return visit.say.list([...names.slice(0, -1), protocols.andMore({ count: materials.length - NAMED_MATERIALS + 1 })]);
}
