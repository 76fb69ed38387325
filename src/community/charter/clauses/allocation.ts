// What comes in is shared out. `custody/limits` counts how much of each share is used.
import { add, compare, isUuid, multiplyQuantity } from '#kernel';
import type { Fraction } from '../decision-rule.ts';
import type { ClauseRules } from './clause-rules.ts';
import { clauseKey } from './movement.ts';
import { describeDuration, joinWords, replaceIds, type ClauseOfKind, type OnMaterials } from './terms.ts';

/** Shares out the incoming materials among parties or purposes. Each may receive at most its share. */
export interface Allocation extends ClauseOfKind<'allocation'>, OnMaterials {
  /** Each recipient's share. `to` is a party's id, or a purpose code that an offer can give. */
  readonly shares: readonly { readonly to: string; readonly share: Fraction }[];
  /** Shares are calculated from the intake of this many days, including today. */
  readonly days: number;
}

export const allocation: ClauseRules<Allocation> = {
  // Over the share means: taken + mass > share × yielded. Cross-multiplying avoids rounding. What has no mass is always over.
  denies({ id, shares }, { allotted, mass }, { protocol }) {
    const usage = allotted?.of[clauseKey(protocol, id)];
    if (!usage) return false;
    const { n, d } = shares.find(({ to }) => to === allotted.to)?.share ?? { n: 0, d: 1 };
    return !mass || compare(multiplyQuantity(add(usage.taken, mass), d), multiplyQuantity(usage.yielded, n)) > 0;
  },
  // Any offer can name a purpose, so a share for one must not lift a ban on its recipient.
  allows(clause, movement, setting) {
    const hasShare = (recipient: string | undefined) => clause.shares.some(({ to }) => to === recipient);
    if (allocation.denies(clause, movement, setting)) return 'nothing';
    const isOwnShare = movement.act === 'request' || movement.allotted?.to === movement.party;
    if (isOwnShare && hasShare(movement.party)) return 'wholly';
    return hasShare(movement.allotted?.to) ? 'in-kind' : 'nothing';
  },
  sentence({ shares, days }, materials) {
    const recipients = shares.map(({ to, share }) => `${to} (${share.n}/${share.d})`);
    return `What comes in of ${materials} within ${describeDuration({ days })} goes to ${joinWords(recipients, 'and')}, and to nobody else`;
  },
  explain({ id }, { allotted }, { protocol }) {
    const { yielded, taken } = allotted?.of[clauseKey(protocol, id)] ?? {};
    return yielded && taken
      ? [`Of ${yielded.amount} ${yielded.unit} that came in, ${taken.amount} have gone there.`]
      : [];
  },
  conditionsToAllow: () => ['It is no more than is left of a share, by its mass.'],

  coversProducts: false,
  limitsAmount: true,
  isJudgedOnItsDay: false,
  keepsMaterialIn: false,
  stockReview: 'duties',
  barsParties: () => false,
  dependsOnRecipient: () => false,
  targetsOutsiders: () => false,
  effects: () => ['closes'],
  intendedRecipients: ({ shares }) => shares.map(({ to }) => ({ party: to, gets: 'ownership-and-custody' })),
  blocksPermanently: () => false,
  requiredRoles: () => undefined,
  replaceParties: (clause, replace) => ({
    ...clause,
    shares: clause.shares.flatMap((share) =>
      isUuid(share.to) ? replaceIds([share.to], replace).map((to) => ({ ...share, to })) : share,
    ),
  }),
  appliesToNobody: ({ shares }) => shares.length === 0,
};
