// What the pages need to know about members without a sign-in, and about the stewards who can enter their ballots.
import { awaitsFirstIdentity, admissionsOf, listActiveStewards, type Rules } from '#community';
import { after } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { takeMatching } from '#runtime';
import { WITHOUT_SIGN_IN } from '#web/kit/without-sign-in.tsx';
import { wouldReplace } from '#governance/proposal-state/measure.ts';
import { mayVoteOnline } from '#governance/proposal-state/on-roll.ts';
import { isInvolved } from '../../proposals/state.ts';
import {
  ballotOf,
  currentVoteKey,
  hasVotedOnPaper,
  isOnProposalRoll,
  isVotingOpen,
  meetsPresenceRule,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { wasAtSession } from '#governance/voting/presence.rows.ts';
import { expectedPrivacyOf } from '#governance/proposal-state/privacy.ts';

/** The most members without a sign-in that a proposal's page lists. */
export const MAX_NAMED = 50;

export const entryPath = (proposal: string, voter: string): string => `/proposals/${proposal}/ballot-entries/${voter}`;

/** Whether a member has no stake in the proposal. Until its roll is sealed, it would replace a role's present holders. */
const isImpartial = (visit: Visit, row: ProposalRow, person: string): boolean =>
  !isInvolved(visit, row, person) &&
  !(row.holders === null && wouldReplace(row.measure, visit.people.member.require(person).roles));

export const listEnteringStewards = (visit: Visit, row: ProposalRow): string[] =>
  listActiveStewards(visit.people).filter((one) => isImpartial(visit, row, one));

/** Whether two stewards could enter ballots, if the vote were called now. */
export const couldEnterBallots = (visit: Visit, row: ProposalRow, rules: Rules): boolean =>
  Boolean(rules.enteredBallots) &&
  expectedPrivacyOf(row, rules) === 'open' &&
  listEnteringStewards(visit, row).length >= 2;

/** Whether a polling station could get two officers. The two stewards who appoint them cannot serve themselves. */
export function canStaffStation(visit: Visit, row: ProposalRow): boolean {
  const stewards = listActiveStewards(visit.people);
  const eligible = takeMatching(
    visit.people.member.scan({ status: 'member', onPaper: false }),
    stewards.length + 2,
    ({ key, roles }) => !roles.includes('arbiter') && isImpartial(visit, row, key),
  );
  const others = eligible.filter(({ key }) => !stewards.includes(key)).length;
  return eligible.length >= 2 && others + Math.max(0, stewards.length - 2) >= 2;
}

export const canVoteOnPaper = (visit: Visit, row: ProposalRow): boolean =>
  row.canvass !== null && canStaffStation(visit, row);

/** Whether the reader can enter ballots now, and has a second steward to confirm them. */
export function mayEnterBallots(visit: Visit, row: ProposalRow): boolean {
  if (visit.isPast || !row.enteredBallots || !isVotingOpen(row)) return false;
  const stewards = listEnteringStewards(visit, row);
  return stewards.length >= 2 && stewards.includes(visit.viewer.person ?? '');
}

/** Whether a person is on the roll, had no sign-in when the vote was called, and has not voted on paper. */
export function dependsOnStewards(
  { people, position }: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  person: string,
) {
  const admissions = admissionsOf(people, person);
  return (
    (awaitsFirstIdentity(people, person) || !mayVoteOnline(row.frozenAt ?? 0, admissions)) &&
    isOnProposalRoll(row, person, admissions) &&
    meetsPresenceRule(tables, row, person) &&
    (row.room === null || wasAtSession(tables, row.room, person, position)) &&
    !hasVotedOnPaper(tables, row, person)
  );
}

/**
 * The members who depend on stewards. It reads few rows, even in a town. Those who have got a sign-in since the vote was
 * called have no index, and are looked for among the newest members.
 */
export function listDependants(visit: Visit, tables: GovernanceTables, row: ProposalRow): string[] {
  const rows = [WITHOUT_SIGN_IN, { status: 'member' } as const].flatMap(
    (where) => visit.people.member.list({ where, order: 'newest', limit: MAX_NAMED }).rows,
  );
  return [...new Set(rows.map(({ key }) => key))].filter((person) => dependsOnStewards(visit, tables, row, person));
}

/** Somebody who resigns stays on the roll, but can no longer vote. */
function hasResignedWithoutVoting({ people }: Visit, tables: GovernanceTables, row: ProposalRow): boolean {
  const { frozenTime, membershipBeforeFreeze, emergency } = row;
  if (frozenTime === null || emergency !== null) return false;
  return [...people.member.scan({ status: 'left' })].some(
    ({ key, since, admissions, admittedAt }) =>
      admissions.length === 0 &&
      since > (row.frozenAt ?? 0) &&
      admittedAt !== null &&
      after(admittedAt, membershipBeforeFreeze ?? {}) <= frozenTime &&
      !ballotOf(tables, row, key) &&
      !hasVotedOnPaper(tables, row, key),
  );
}

/** Says why a vote cannot close early although the charter allows that. Undefined if it still can. */
export function explainFullTime(visit: Visit, tables: GovernanceTables, row: ProposalRow): string | undefined {
  if (row.earlyClose === null || !isVotingOpen(row)) return undefined;
  const { fullTime } = visit.words.polling.entering;
  if (tables.tally.get(currentVoteKey(row))?.entered) return fullTime.entered;
  if (hasResignedWithoutVoting(visit, tables, row)) return fullTime.resigned;
  if (listDependants(visit, tables, row).length === 0 || canVoteOnPaper(visit, row)) return undefined;
  return row.enteredBallots && listEnteringStewards(visit, row).length >= 2 ? fullTime.entered : fullTime.unable;
}
