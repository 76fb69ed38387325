// Whether and when an open vote can be closed early, for pages and tasks.
import { after, type Instant } from '#kernel';
import { VOTING_STATES } from '../proposal-state/proposal.ts';
import { listLeavers } from '../protocol-status/awaiting.queries.ts';
import {
  isVotingOpen,
  currentVoteKey,
  type GovernanceTables,
  type ProposalRow,
  type Electorate,
} from '../protocol-status/protocol-status.queries.ts';
import { earliestCloseTime } from './early-close.ts';

/** How many people have yet to vote or, once all have, when the vote can be closed. */
export type EarlyCloseOutlook = { readonly missing: number } | { readonly from: Instant };

/** How many people on the roll of an open vote have voted neither online nor on paper. */
export function countMissingBallots({ tally, onPaper }: GovernanceTables, row: ProposalRow): number {
  const vote = currentVoteKey(row);
  const { yes = 0, no = 0, abstain = 0, marked = 0 } = tally.get(vote) ?? {};
  return Math.max(0, (row.rollSize ?? 0) - yes - no - abstain - marked - onPaper.count({ vote }));
}

/** Whether and when a vote can be closed early. Undefined if it is not open, or will run until its deadline. */
export function earlyCloseOutlookOf(
  tables: GovernanceTables,
  row: ProposalRow,
  electorate: Electorate,
): EarlyCloseOutlook | undefined {
  const { earlyClose, rollSize, closesAt, privacy } = row;
  const vote = currentVoteKey(row);
  const tally = earlyClose !== null && isVotingOpen(row) ? tables.tally.get(vote) : undefined;
  if (!tally || tally.entered > 0 || !earlyClose || rollSize === null || closesAt === null) return undefined;
  const missing = countMissingBallots(tables, row) - listLeavers(tables, row, electorate).length;
  if (missing > 0) return { missing };
  const papers = [...tables.onPaper.scan({ vote })].map(({ markedAt }) => ({ castAt: markedAt, choice: null }));
  const from = earliestCloseTime(earlyClose, privacy === 'open', [...tables.ballot.scan({ vote }), ...papers]);
  return from < closesAt ? { from } : undefined;
}

/** Whether a ballot cast now would leave no time to close early. Only a unanimous open vote needs no quiet period. */
export function isTooLateToCloseEarly({ tally }: GovernanceTables, row: ProposalRow, now: Instant): boolean {
  const { yes = 0, no = 0, abstain = 0 } = tally.get(currentVoteKey(row)) ?? {};
  const mayBeUnanimous = row.privacy === 'open' && [yes, no, abstain].filter((count) => count > 0).length < 2;
  return !mayBeUnanimous && row.closesAt !== null && after(now, row.earlyClose?.quiet ?? {}) >= row.closesAt;
}

/** Votes that a steward can close now. */
export const closableVotes = (tables: GovernanceTables, electorate: Electorate): ProposalRow[] =>
  VOTING_STATES.flatMap((state) => tables.proposal.list({ where: { state }, limit: 100 }).rows).filter((row) => {
    const outlook = earlyCloseOutlookOf(tables, row, electorate);
    return outlook !== undefined && 'from' in outlook && outlook.from <= electorate.now;
  });
