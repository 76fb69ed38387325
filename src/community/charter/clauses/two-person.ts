// Nobody hands a material over alone.
import type { Role } from '#kernel';
import type { ClauseRules } from './clause-rules.ts';
import type { ClauseOfKind, Restriction } from './terms.ts';

/** A second person must confirm every handover of the materials. */
export interface TwoPerson extends ClauseOfKind<'two-person'>, Restriction {
  /** The role that the second person must hold. */
  readonly second: Role;
}

export const twoPerson: ClauseRules<TwoPerson> = {
  denies: ({ second }, { act, seconded }) => act === 'acceptance' && !seconded.some((roles) => roles.includes(second)),
  allows: () => 'nothing',
  sentence: ({ second }, materials) => `Nobody passes on ${materials} alone: another ${second} has to confirm it`,
  explain: () => [],
  conditionsToAllow: ({ second }) => [`Another ${second} has confirmed it before.`],

  coversProducts: true,
  limitsAmount: false,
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
