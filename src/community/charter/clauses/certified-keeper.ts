// Only people with a role take a material over.
import { articleFor, type Role } from '#kernel';
import type { ClauseRules } from './clause-rules.ts';
import { takesCustody } from './movement.ts';
import { joinWords, replaceExceptions, type ClauseOfKind, type Restriction, allowsExceptions } from './terms.ts';

/** Only a person with one of these roles may take custody of the materials. */
export interface CertifiedKeeper extends ClauseOfKind<'certified-keeper'>, Restriction {
  readonly roles: readonly Role[];
  /** Ids of the parties that may take custody without one of the roles. */
  readonly exceptions?: readonly string[];
}

export const certifiedKeeper: ClauseRules<CertifiedKeeper> = {
  denies: ({ roles, exceptions = [] }, movement) =>
    takesCustody(movement) &&
    !exceptions.includes(movement.party) &&
    !roles.some((role) => movement.roles.includes(role)),
  allows: allowsExceptions,
  sentence: ({ roles }, materials) => `Only ${articleFor(roles)} ${joinWords(roles, 'or')} may take over ${materials}`,
  explain: () => [],
  conditionsToAllow({ roles }) {
    const anyOne = roles.map((role) => `${articleFor([role])} ${role}`).join(' or ');
    return [`${anyOne.replace(/^a/, 'A')} takes it over.`];
  },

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
  requiredRoles: ({ roles }) => roles,
  replaceParties: replaceExceptions,
  appliesToNobody: () => false,
};
