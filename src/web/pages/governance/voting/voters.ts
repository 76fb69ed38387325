// Loads a page of a vote's roll or ballots, sorted by name.
import { admissionsOf, type CommunityTables } from '#community';
import { notFound } from '#http';
import { runInSteps } from '#runtime';
import { findPageOfPeople, collectPeople } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { findTableVote } from '#governance/protocol-status/council.queries.ts';
import {
  ballotOf,
  hasVotedOnPaper,
  isOnProposalRoll,
  currentVoteKey,
  meetsPresenceRule,
  electionOf,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { isChoice } from '#governance/proposal-state/choice.ts';
import { optionLabelLookup } from '../proposals/candidates.ts';

interface Voter {
  readonly person: string;
  readonly name: string;
  /** Whether the person voted, how they voted, or how they can be reminded. */
  readonly note: string | undefined;
}

export interface Voters {
  readonly rows: readonly Voter[];
  /** The last person listed, if more follow. */
  readonly next: string | undefined;
}

const VOTERS_PER_PAGE = 30;
/** Up to this many ballots, scanning them all is faster than looking up each person's ballot. */
const MAX_BALLOTS_TO_SCAN = 10_000;

/** Whether members can see how each person voted. Sealed ballots become readable once counted; secret ones never do. */
export const hasReadableBallots = ({ privacy, state, frozenAt, certificate, meeting }: ProposalRow): boolean =>
  frozenAt !== null &&
  meeting === null &&
  state !== 'frozen' &&
  state !== 'withdrawn' &&
  (privacy === 'open' || (privacy === 'sealed' && certificate !== null));

export async function loadVotersPage(
  visit: Visit,
  keep: (person: string) => boolean,
  noteOn: (person: string) => string | undefined,
): Promise<Voters> {
  const { search, after } = visit.query;
  if (after && !visit.people.member.get(after)) notFound('member', after);
  const { rows, next } = await findPageOfPeople(visit, {
    search,
    after: after || undefined,
    limit: VOTERS_PER_PAGE,
    keep,
  });
  return { rows: rows.map((person) => ({ person, name: visit.capitalisedName(person), note: noteOn(person) })), next };
}

/** @param then the community as it was when the vote was called. People who have left since are still on the roll. */
const isListedOnRoll = (tables: GovernanceTables, row: ProposalRow, then: CommunityTables, person: string): boolean =>
  isOnProposalRoll(row, person, admissionsOf(then, person)) && meetsPresenceRule(tables, row, person);

/** Returns a test of whether a person is on the roll, and has voted neither online nor on paper. */
export const hasYetToVote =
  (tables: GovernanceTables, row: ProposalRow, then: CommunityTables) =>
  (person: string): boolean =>
    !ballotOf(tables, row, person) &&
    !hasVotedOnPaper(tables, row, person) &&
    isListedOnRoll(tables, row, then, person);

export function loadRollPage(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  then: CommunityTables,
): Promise<Voters> {
  const { voters } = visit.words.decisions;
  return loadVotersPage(
    visit,
    (person) => isListedOnRoll(tables, row, then, person),
    (person) => (hasVotedOnPaper(tables, row, person) ? voters.onPaper : ballotOf(tables, row, person) && voters.voted),
  );
}

export function choiceInWords(visit: Visit, row: ProposalRow, choice: string | null): string {
  const { say } = visit;
  const { decisions } = visit.words;
  if (choice === null) return decisions.voters.unreadable;
  if (isChoice(choice)) return decisions.choice[choice];
  const election = electionOf(row);
  if (!election) return choice;
  const { method } = election;
  const formatOptionTitles = (codes: readonly string[]): string =>
    say.list(codes.map(optionLabelLookup(visit, election)));
  if (method === 'approval')
    return choice === 'none' ? decisions.voters.approvedNone : formatOptionTitles(choice.split(','));
  return choice
    .split('>')
    .map((group, i) => `${i + 1}. ${formatOptionTitles(group.split('='))}`)
    .join(' ');
}

/** A ballot's choice, with the stewards who entered it, if any did. */
export function describeBallot(visit: Visit, row: ProposalRow, ballot: ReturnType<typeof ballotOf>): string {
  const choice = choiceInWords(visit, row, ballot?.choice ?? null);
  const [first, second] = (ballot?.enteredBy ?? []).map((steward) => visit.name(steward));
  return first && second && !row.atTable ? visit.words.decisions.voters.entered({ choice, first, second }) : choice;
}

export async function loadBallotsPage(visit: Visit, tables: GovernanceTables, row: ProposalRow): Promise<Voters> {
  const cast = { vote: currentVoteKey(row) };
  const few =
    tables.ballot.count(cast) <= MAX_BALLOTS_TO_SCAN &&
    (await runInSteps(collectPeople(tables.ballot.scan(cast), ({ voter }) => voter)));
  return loadVotersPage(
    visit,
    (person) => (few ? few.has(person) : ballotOf(tables, row, person) !== undefined),
    (person) => {
      const mark = describeBallot(visit, row, ballotOf(tables, row, person));
      return findTableVote(tables, row)?.disownedBy.includes(person)
        ? visit.words.councilTable.disownedMark({ mark })
        : mark;
    },
  );
}
