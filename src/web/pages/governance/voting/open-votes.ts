// Open votes on the dashboard and the wall, and how they stand.
import type { Instant } from '#kernel';
import type { RollTally } from '#web/kit/roll.tsx';
import type { InterimTally } from '#governance/delegation/interim-tally.ts';
import { countUncounted } from '../proposals/sources.ts';
import {
  currentVoteKey,
  isElectionVote,
  isVotingOpen,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';

export interface VoteShown {
  readonly proposal: string;
  readonly title: string;
  readonly closesAt: Instant;
  /** Counts of yes and no, to members; absent where nobody is told before the close, or it is between options. */
  readonly bar?: RollTally;
  /** How many have voted, where that is all that is told. */
  readonly turnout?: { readonly roll: number; readonly cast: number };
}

/** The counts of a yes/no vote, including delegated votes. Undefined if they are not known. */
type Counted = (row: ProposalRow) => InterimTally | undefined;

function standing(tables: GovernanceTables, row: ProposalRow, counted: Counted): Pick<VoteShown, 'bar' | 'turnout'> {
  const roll = row.rollSize ?? 0;
  if (row.privacy !== 'open' || isElectionVote(row)) {
    const { marked = 0, abstain = 0 } = tables.tally.get(currentVoteKey(row)) ?? {};
    return { turnout: { roll, cast: marked + abstain } };
  }
  const counts = counted(row);
  if (counts) return { bar: { ...counts, roll, uncounted: countUncounted(tables, row) } };
  // So many delegate that what it comes to is only counted at the close.
  const { yes = 0, no = 0, abstain = 0 } = tables.tally.get(currentVoteKey(row)) ?? {};
  return { turnout: { roll, cast: yes + no + abstain } };
}

/** Sorted by when they close. */
export function openVotes(
  tables: GovernanceTables,
  rows: readonly ProposalRow[],
  counted: Counted,
): readonly VoteShown[] {
  const votes = rows.filter(isVotingOpen).map((row): VoteShown => ({
    proposal: row.key,
    title: row.title,
    closesAt: row.closesAt ?? '',
    ...standing(tables, row, counted),
  }));
  return votes.toSorted((a, b) => (a.closesAt < b.closesAt ? -1 : 1));
}
