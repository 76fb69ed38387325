// The council's votes of a period, each with how every councillor voted. Only members may read these.
import type { CommunityTables, Outcome } from '#community';
import { type Instant, type Period } from '#kernel';
import { findTableVote, listCouncillorLines, type CouncillorLine } from '../protocol-status/council.queries.ts';
import type { GovernanceTables } from '../protocol-status/protocol-status.queries.ts';
import { findVotesDecidedIn, type VoteRow } from '../protocol-status/votes.queries.ts';
import { voteKey } from '../voting/vote-key.ts';

export interface CouncilVote {
  /** The `voteKey`. */
  readonly key: string;
  readonly proposal: string;
  readonly round: number;
  /** The title that was voted on. */
  readonly title: string;
  readonly decidedAt: Instant;
  readonly outcome: Outcome;
  /** False if the proposal went back to discussion or was annulled, so that this vote decided nothing. */
  readonly stands: boolean;
  readonly votes: readonly CouncillorLine[];
  /** Set if it was taken at a table. */
  readonly session: string | null;
  readonly witnesses: readonly string[];
}

export function toCouncilVote(tables: GovernanceTables, vote: VoteRow, people: CommunityTables): CouncilVote {
  const { proposal, round, decidedAt, outcome, since } = vote;
  const now = tables.proposal.require(proposal);
  const then = tables.proposal.getAt(proposal, since) ?? now;
  const table = findTableVote(tables, then);
  return {
    key: voteKey(proposal, round),
    proposal,
    round,
    title: then.title,
    decidedAt: table?.heldAt ?? decidedAt,
    outcome,
    stands: now.frozenAt === then.frozenAt && now.state !== 'annulled',
    votes: listCouncillorLines(tables, then, { people, now: decidedAt }),
    session: table?.session ?? null,
    witnesses: table?.witnesses ?? [],
  };
}

/** Newest first. */
export const listCouncilVotes = (
  tables: GovernanceTables,
  period: Period,
  timeZone: string,
  people: CommunityTables,
): CouncilVote[] =>
  findVotesDecidedIn(tables, period, timeZone, 'council')
    .toReversed()
    .map((vote) => toCouncilVote(tables, vote, people));
