// Works out how much of a ration a member has left, and when they may take more.
import { add, after, compare, dimensionOf, subtract, type Instant, type Quantity } from '#kernel';
import { coversMaterial, type Ration } from './clause.ts';
import type { Taking } from './evaluation.ts';

export interface RationBalance {
  readonly left: Quantity;
  /** When `left` next grows, and what it will be then. Absent if the whole ration is left. */
  readonly next?: { readonly at: Instant; readonly left: Quantity };
}

/** Mass, volume and pieces are never converted into each other, so a ration counts only one of them. */
export const isMeasuredLikeRation = ({ quantity }: Ration, { unit }: Pick<Quantity, 'unit'>): boolean =>
  dimensionOf(unit) === dimensionOf(quantity.unit);

export function rationBalanceOf(ration: Ration, takings: readonly Taking[], now: Instant): RationBalance {
  const none: Quantity = { amount: '0', unit: ration.quantity.unit };
  const counted = takings
    .filter(({ material, quantity }) => coversMaterial(ration, material) && isMeasuredLikeRation(ration, quantity))
    .map(({ quantity, at = now }) => ({ quantity, until: after(at, ration.window) }))
    .filter(({ until }) => now < until)
    .toSorted((a, b) => (a.until < b.until ? -1 : 1));
  const leftAfter = (used: Quantity) => (compare(used, ration.quantity) < 0 ? subtract(ration.quantity, used) : none);
  let used = counted.reduce((sum, { quantity }) => add(sum, quantity), none);
  const left = leftAfter(used);
  // If the ration was lowered, several takings may have to leave the window before anything is free.
  for (const [i, { quantity, until }] of counted.entries()) {
    used = subtract(used, quantity);
    if (counted[i + 1]?.until !== until && compare(leftAfter(used), left) > 0)
      return { left, next: { at: until, left: leftAfter(used) } };
  }
  return { left };
}
