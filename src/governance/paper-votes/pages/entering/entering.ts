// What the pages need to know about members without a sign-in, and about the stewards who can enter their ballots.
import { awaitsFirstIdentity, admissionsOf } from '#community';
import type { Visit } from '#web/visit.ts';
import { partiesConcernedBy } from '../../../proposal-state/measure.ts';
import { admittersOf } from '../../../proposals/pages/admitters.ts';
import {
  currentVoteKey,
  hasVotedOnPaper,
  isOnProposalRoll,
  isVotingOpen,
  meetsPresenceRule,
  type GovernanceTables,
  type ProposalRow,
} from '../../../protocol-status/protocol-status.queries.ts';

/** The most members without a sign-in that a proposal's page names. */
export const MAX_NAMED = 20;

export const WITHOUT_SIGN_IN = { status: 'member', onPaper: true } as const;

export const entryPath = (proposal: string, voter: string): string => `/proposals/${proposal}/ballot-entries/${voter}`;

/** The stewards who have no stake in the proposal. */
export function listEnteringStewards(visit: Visit, row: ProposalRow): string[] {
  const representatives = partiesConcernedBy(row.measure)
    .flatMap((party) => [...visit.people.representative.scan({ party })])
    .filter(({ until }) => until > visit.now);
  return admittersOf(visit, row).filter((one) => !representatives.some(({ person }) => person === one));
}

/** Whether the reader can enter ballots now, and has a second steward to confirm them. */
export function mayEnterBallots(visit: Visit, row: ProposalRow): boolean {
  if (visit.isPast || !row.enteredBallots || !isVotingOpen(row)) return false;
  const stewards = listEnteringStewards(visit, row);
  return stewards.length >= 2 && stewards.includes(visit.viewer.person ?? '');
}

/** Whether a person is on the roll, and has neither a sign-in nor voted on paper. */
export const dependsOnStewards = (
  { people }: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  person: string,
): boolean =>
  awaitsFirstIdentity(people, person) &&
  isOnProposalRoll(row, person, admissionsOf(people, person)) &&
  meetsPresenceRule(tables, row, person) &&
  !hasVotedOnPaper(tables, row, person);

/** Those of the longest-standing members without a sign-in who depend on stewards. It reads few rows, even in a town. */
export const listFirstDependants = (visit: Visit, tables: GovernanceTables, row: ProposalRow): string[] =>
  visit.people.member
    .list({ where: WITHOUT_SIGN_IN, limit: MAX_NAMED })
    .rows.map(({ key }) => key)
    .filter((person) => dependsOnStewards(visit, tables, row, person));

/** Says why a vote cannot close early although the charter allows that. Undefined if it still can. */
export function explainFullTime(visit: Visit, tables: GovernanceTables, row: ProposalRow): string | undefined {
  if (row.earlyClose === null || !isVotingOpen(row)) return undefined;
  const { fullTime } = visit.words.polling.entering;
  if (tables.tally.get(currentVoteKey(row))?.entered) return fullTime.entered;
  if (row.canvass !== null || listFirstDependants(visit, tables, row).length === 0) return undefined;
  return row.enteredBallots ? fullTime.entered : fullTime.unable;
}
