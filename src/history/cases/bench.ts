// Who can judge a case: arbiters, or stewards if no arbiter can.
import {
  party,
  partyStream,
  representativesOf,
  type CommunityTables,
  type DisputeRule,
  type LoadNow,
  type PartyId,
} from '#community';
import { BENCHES, type Bench } from '#governance';
import type { Instant } from '#kernel';
import { activeRoleHolders } from './sides.ts';

/** The fallback rule. A charter can switch off disputes about votes, but a buyer's complaint must still be heard. */
const DEFAULT_CASE_RULE: DisputeRule = { arbiters: 3, ruling: { days: 7 } };

export const ruleForCases = (rule: DisputeRule | undefined): DisputeRule =>
  rule && rule.arbiters > 0 ? rule : DEFAULT_CASE_RULE;

export type OfficeHolders = Readonly<Record<Bench, readonly string[]>>;

export const officeHolders = (people: Pick<CommunityTables, 'role'>): OfficeHolders => ({
  arbiter: activeRoleHolders(people, 'arbiter'),
  steward: activeRoleHolders(people, 'steward'),
});

/**
 * The members who are parties to the case, plus the parties' representatives. Holding a community office does not
 * disqualify a judge, or a small community could never judge a buyer's complaint.
 */
export const interestedPersons = (parties: readonly PartyId[], load: LoadNow, now: Instant): string[] =>
  parties.flatMap((id) => [id, ...representativesOf(load(party, partyStream(id)), now)]);

export interface Eligible {
  readonly office: Bench;
  /** Sorted. Empty if every office holder is disqualified. */
  readonly candidates: readonly string[];
}

export function findEligibleJudges(holders: OfficeHolders, barred: readonly string[]): Eligible {
  const benches = BENCHES.map((office) => ({
    office,
    candidates: holders[office].filter((person) => !barred.includes(person)).toSorted(),
  }));
  return benches.find(({ candidates }) => candidates.length > 0) ?? { office: 'steward', candidates: [] };
}
