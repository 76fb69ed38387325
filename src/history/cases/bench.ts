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

/**
 * The panel size and deadline to use if the charter sets no arbiters. A charter can switch off disputes about votes,
 * but a buyer's complaint must still be heard.
 */
const DEFAULT_CASE_RULE: DisputeRule = { arbiters: 3, ruling: { days: 7 } };

export const ruleForCases = (rule: DisputeRule | undefined): DisputeRule =>
  rule && rule.arbiters > 0 ? rule : DEFAULT_CASE_RULE;

export type OfficeHolders = Readonly<Record<Bench, readonly string[]>>;

export const listArbitersAndStewards = (people: Pick<CommunityTables, 'role'>): OfficeHolders => ({
  arbiter: activeRoleHolders(people, 'arbiter'),
  steward: activeRoleHolders(people, 'steward'),
});

/**
 * The people who may not judge a case: members who are parties to it, and the parties' representatives.
 * The community's own officers are not excluded. Otherwise a small community could never judge a buyer's complaint
 * against it.
 */
export const listPeopleWithConflictOfInterest = (parties: readonly PartyId[], load: LoadNow, now: Instant): string[] =>
  parties.flatMap((id) => [id, ...representativesOf(load(party, partyStream(id)), now)]);

export interface Eligible {
  readonly office: Bench;
  /** The people who may be drawn as judges, sorted by id. Empty if every office holder is disqualified. */
  readonly candidates: readonly string[];
}

export function findEligibleJudges(holders: OfficeHolders, barred: readonly string[]): Eligible {
  const benches = BENCHES.map((office) => ({
    office,
    candidates: holders[office].filter((person) => !barred.includes(person)).toSorted(),
  }));
  return benches.find(({ candidates }) => candidates.length > 0) ?? { office: 'steward', candidates: [] };
}
