// How many judge a case, and who may not.
import { party, partyStream, representativesOf, type DisputeRule, type LoadNow, type PartyId } from '#community';
import type { Instant } from '#kernel';
import type { Matter } from './matter.ts';

/**
 * The panel size and deadline to use if the charter sets no arbiters. A charter can switch off disputes about votes,
 * but a buyer's complaint must still be heard.
 */
const DEFAULT_CASE_RULE: DisputeRule = { arbiters: 3, ruling: { days: 7 } };

export const ruleForCases = (rule: DisputeRule | undefined): DisputeRule =>
  rule && rule.arbiters > 0 ? rule : DEFAULT_CASE_RULE;

/** Members who are parties themselves, and those who represent the others. */
export const listPeopleOfParties = (parties: readonly PartyId[], load: LoadNow, now: Instant): string[] =>
  parties.flatMap((id) => [id, ...representativesOf(load(party, partyStream(id)), now)]);

/**
 * The people who may not judge a case: those who acted, members who are parties, and the parties' representatives.
 * The community's own officers are not excluded. Otherwise a small community could never judge a buyer's complaint
 * against it.
 */
export const listBarred = ({ acted }: Matter, parties: readonly PartyId[], load: LoadNow, now: Instant): string[] => [
  ...acted,
  ...listPeopleOfParties(parties, load, now),
];
