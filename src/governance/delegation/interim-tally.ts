// The running tally of an open vote, including delegated votes: the result if the polls closed now. Uses only views.
import { admissionsOf, type CommunityTables } from '#community';
import { ballotKey } from '../voting/vote-key.ts';
import {
  isOnProposalRoll,
  currentVoteKey,
  type GovernanceTables,
  type ProposalRow,
} from '../protocol-status/protocol-status.queries.ts';
import { mayVoteOnline } from '../proposal-state/on-roll.ts';
import { countCarriedVotes } from './chains.ts';
import { scopesCoveringProposal } from './delegation.ts';
import type { DelegationTables } from './delegation.queries.ts';
import type { PlainCounts } from '../proposal-state/certificate.ts';
import { isChoice } from '../proposal-state/choice.ts';

/**
 * With more delegations than this, an interim tally would be too slow, so delegated votes are counted only at the
 * close.
 */
const MAX_DELEGATIONS = 500;

interface Given {
  readonly person: string;
  readonly to: string;
  readonly scope: string;
  /** The log position at which the delegation ended. It still applies to votes frozen before then. */
  readonly endedAt?: number;
}

/** The delegations that can apply to some votes. */
export interface DelegationSnapshot {
  readonly given: readonly Given[];
  /** A fingerprint that changes whenever any delegation changes. */
  readonly mark: string;
}

/**
 * Reads the delegations, or returns undefined if there are too many. Proxies add up over the years, so it reads only
 * those for the meetings that hold `votes`.
 */
export function snapshotDelegations(
  { delegation, kept }: DelegationTables,
  votes: readonly ProposalRow[] = [],
): DelegationSnapshot | undefined {
  const sessions = new Set([null, ...votes.map((vote) => vote.delegation?.session ?? null)]);
  const queries = [...sessions].map((session) => ({ where: { session }, limit: MAX_DELEGATIONS }));
  const pages = queries.flatMap((query) => [delegation.list(query), kept.list(query)]);
  if (pages.some(({ next }) => next !== undefined)) return undefined;
  const given = pages.flatMap<Given & { readonly since: number }>(({ rows }) => rows);
  return { given, mark: `${given.length} ${Math.max(0, ...given.map(({ since }) => since))}` };
}

export interface InterimTally extends PlainCounts {
  /** How many of the counted votes were delegated. */
  readonly carried: number;
}

/** Maps each person to their delegate for this vote, using their most specific delegation. */
function delegateByPerson(
  { given }: DelegationSnapshot,
  { key, delegation, frozenAt }: ProposalRow,
): ReadonlyMap<string, string> {
  const scopes: readonly string[] = scopesCoveringProposal(key, delegation ?? {});
  const held = given.filter(
    ({ scope, endedAt }) => scopes.includes(scope) && (endedAt === undefined || endedAt > (frozenAt ?? 0)),
  );
  const leastSpecificFirst = held.toSorted((a, b) => scopes.indexOf(b.scope) - scopes.indexOf(a.scope));
  return new Map(leastSpecificFirst.map(({ person, to }) => [person, to]));
}

type Members = Pick<CommunityTables, 'member'>;

/**
 * Tallies an open vote. `frozen` holds the members at the time the proposal was frozen, who make up the roll. `present`
 * holds the current members, and is needed because anyone who has left since gives up their vote.
 */
export function computeInterimTally(
  tables: GovernanceTables,
  row: ProposalRow,
  all: DelegationSnapshot,
  { frozen, present }: { readonly frozen: Members; readonly present: Members },
): InterimTally | undefined {
  const vote = currentVoteKey(row);
  const tally = tables.tally.get(vote);
  if (!tally) return undefined;
  const counts = { yes: tally.yes, no: tally.no, abstain: tally.abstain, carried: 0 };
  if (row.delegation === null) return counts;
  const to = delegateByPerson(all, row);
  const isOnRoll = (person: string, members: Members): boolean =>
    isOnProposalRoll(row, person, admissionsOf(members, person));
  const voters = [...new Set([...to].flat())].filter((person) => isOnRoll(person, frozen));
  const ballots = new Map(voters.map((person) => [person, tables.ballot.get(ballotKey(vote, person))]));
  const isOnPaper = (person: string): boolean => tables.onPaper.get(ballotKey(vote, person)) !== undefined;
  const carried = countCarriedVotes({
    roll: new Set(voters),
    hasBallot: (person) => ballots.get(person) !== undefined || isOnPaper(person),
    delegateOf: (person) =>
      isOnRoll(person, present) && mayVoteOnline(row.frozenAt ?? 0, admissionsOf(present, person))
        ? to.get(person)
        : undefined,
  });
  const { cap = Infinity } = row.delegation;
  for (const [delegate, number] of carried) {
    const choice = ballots.get(delegate)?.choice;
    if (!isChoice(choice)) continue;
    const votes = Math.min(number, cap);
    counts[choice] += votes;
    counts.carried += votes;
  }
  return counts;
}
