// A duty to report on a material. `custody/limits` finds out whose report is overdue.
import type { Duration } from '#kernel';
import type { ClauseRules } from './clause-rules.ts';
import { clauseKey } from './movement.ts';
import { describeDuration, replaceExceptions, type ClauseOfKind, type OnMaterials, allowsExceptions } from './terms.ts';

/** Requires a regular report from every party that holds or receives the materials. */
export interface Reporting extends ClauseOfKind<'reporting'>, OnMaterials {
  /** A description of what the report must cover. */
  readonly report: string;
  readonly every: Duration;
  /** If true, a party with an overdue report gets no more of the materials until it reports. */
  readonly closes?: boolean;
  /** Ids of the parties that need not report. */
  readonly exceptions?: readonly string[];
}

export const reporting: ClauseRules<Reporting> = {
  denies: ({ closes = false, exceptions = [], id }, { gets, party, overdue = [] }, { protocol }) =>
    closes && gets !== 'ownership' && !exceptions.includes(party) && overdue.includes(clauseKey(protocol, id)),
  allows: allowsExceptions,
  sentence: ({ every, report }, materials) =>
    `Who holds or gets ${materials} reports every ${describeDuration(every)}: ${report}`,
  explain: () => ['The party is overdue with it, and gets no more until it has reported.'],
  conditionsToAllow: () => ['The party has reported.'],

  coversProducts: false,
  limitsAmount: false,
  isJudgedOnItsDay: false,
  keepsMaterialIn: false,
  stockReview: 'duties',
  barsParties: () => false,
  dependsOnRecipient: ({ closes }) => closes === true,
  targetsOutsiders: () => false,
  effects: ({ closes }) => (closes ? ['reports', 'closes'] : ['reports']),
  intendedRecipients: () => [],
  blocksPermanently: () => false,
  requiredRoles: () => undefined,
  replaceParties: replaceExceptions,
  appliesToNobody: () => false,
};
