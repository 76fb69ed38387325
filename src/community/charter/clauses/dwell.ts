// A time limit on holding a material. `custody/limits` finds out who is over it.
import type { Duration } from '#kernel';
import type { ClauseRules } from './clause-rules.ts';
import { clauseKey } from './movement.ts';
import { describeDuration, replaceExceptions, type ClauseOfKind, type OnMaterials, allowsExceptions } from './terms.ts';

/**
 * Limits how long one custodian may hold the materials. A party over the limit receives no more of them until it hands
 * over the overdue lots.
 */
export interface Dwell extends ClauseOfKind<'dwell'>, OnMaterials {
  readonly longest: Duration;
  /** Ids of the parties that have no time limit. */
  readonly exceptions?: readonly string[];
}

export const dwell: ClauseRules<Dwell> = {
  denies: ({ exceptions = [], id }, { gets, party, overdue = [] }, { protocol }) =>
    gets !== 'ownership' && !exceptions.includes(party) && overdue.includes(clauseKey(protocol, id)),
  allows: allowsExceptions,
  sentence: ({ longest }, materials) => `Nobody holds ${materials} for longer than ${describeDuration(longest)}`,
  explain: () => ['The party has had some for longer, and gets no more until that is handed over.'],
  conditionsToAllow: () => ['What the party has had for too long is handed over.'],

  coversProducts: false,
  limitsAmount: false,
  isJudgedOnItsDay: false,
  keepsMaterialIn: false,
  stockReview: 'duties',
  barsParties: () => false,
  dependsOnRecipient: () => true,
  targetsOutsiders: () => false,
  effects: () => ['closes'],
  intendedRecipients: () => [],
  blocksPermanently: () => false,
  requiredRoles: () => undefined,
  replaceParties: replaceExceptions,
  appliesToNobody: () => false,
};
