// A limit on what each member takes to keep: how much of it is left, and when they may take more.
import { add, after, compare, dimensionOf, subtract, type Duration, type Instant, type Quantity } from '#kernel';
import type { ClauseRules } from './clause-rules.ts';
import type { Taking } from './movement.ts';
import { coversMaterial, describeDuration, type ClauseOfKind, type OnMaterials } from './terms.ts';

/**
 * Limits how much of the materials each member may take to keep, within any rolling `window`. It counts what the
 * community or one of its facilities gives or sells to them, and not what they borrow.
 */
export interface Ration extends ClauseOfKind<'ration'>, OnMaterials {
  /** A mass, a volume or a number of pieces, for all the materials together. */
  readonly quantity: Quantity;
  readonly window: Duration;
}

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

export const rationsIn = (
  clauses: readonly (ClauseOfKind<string> & OnMaterials)[],
  material: string,
): readonly Ration[] =>
  clauses.filter((clause): clause is Ration => clause.kind === 'ration' && coversMaterial(clause, material));

export const ration: ClauseRules<Ration> = {
  // A lot that no ration on its material can count is denied. Otherwise measuring it another way would evade them.
  denies(clause, { rationed, gets, material, at }, { protocols }) {
    if (!rationed || gets === 'custody') return false;
    const { quantity, earlier } = rationed;
    if (isMeasuredLikeRation(clause, quantity)) return compare(quantity, rationBalanceOf(clause, earlier, at).left) > 0;
    const rations = protocols.flatMap(({ clauses }) => rationsIn(clauses, material));
    return !rations.some((one) => isMeasuredLikeRation(one, quantity));
  },
  allows: () => 'nothing',
  sentence: ({ window, quantity }, materials) =>
    `Within ${describeDuration(window)}, each member may take at most ${quantity.amount} ${quantity.unit} of ${materials} to keep`,
  explain: () => [],
  conditionsToAllow: () => ['It is no more than is left of the member’s ration.', 'It is only lent.'],

  coversProducts: false,
  limitsAmount: true,
  isJudgedOnItsDay: false,
  keepsMaterialIn: false,
  stockReview: 'none',
  barsParties: () => false,
  dependsOnRecipient: () => false,
  targetsOutsiders: () => false,
  effects: () => ['closes'],
  intendedRecipients: () => [],
  blocksPermanently: () => false,
  requiredRoles: () => undefined,
  replaceParties: (clause) => clause,
  appliesToNobody: () => false,
};
