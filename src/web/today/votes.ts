// Open votes as the first page tells them: how they stand, and which of them matters most.
import { ballotsNeededForQuorum } from '#community';
import {
  isElectionVote,
  isVotingOpen,
  outlookFor,
  currentVoteKey,
  decisionToRatifyIn,
  type GovernanceTables,
  type ProposalRow,
  type InterimTally,
  type VoteOutlook,
} from '#governance';
import type { RollTally } from '../kit/roll.tsx';
import type { OpenVote } from './situation.ts';

export interface VoteShown extends OpenVote {
  readonly prose: string;
  readonly proposer: string;
  /** Counts of yes and no, to members; absent where nobody is told before the close, or it is between options. */
  readonly bar?: RollTally;
  readonly outlook?: VoteOutlook;
  /** How many have voted, where that is all that is told. */
  readonly turnout?: { readonly roll: number; readonly cast: number };
  /** Whether it waits for the reader's ballot. */
  readonly isMine: boolean;
}

/** What readers may know of a vote while it is on. */
export interface Told {
  /** The counts of a vote of yes and no, delegates' votes among them; undefined where they are not known. */
  readonly counted: (row: ProposalRow) => InterimTally | undefined;
  /** ProposalIds of votes that wait for the reader. */
  readonly mine: ReadonlySet<string>;
}

function standing(
  tables: GovernanceTables,
  row: ProposalRow,
  counted: Told['counted'],
): Pick<VoteShown, 'bar' | 'outlook' | 'turnout' | 'prospect'> {
  const roll = row.rollSize ?? 0;
  if (row.privacy !== 'open' || isElectionVote(row)) {
    const { marked = 0, abstain = 0 } = tables.tally.get(currentVoteKey(row)) ?? {};
    return { prospect: 'unknown', turnout: { roll, cast: marked + abstain } };
  }
  const counts = counted(row);
  const outlook = counts && (outlookFor(tables, row, {}, counts) as VoteOutlook | undefined);
  // So many delegate that what it comes to is only counted at the close.
  const { yes = 0, no = 0, abstain = 0 } = tables.tally.get(currentVoteKey(row)) ?? {};
  if (!counts || !outlook) return { prospect: 'unknown', turnout: { roll, cast: yes + no + abstain } };
  return {
    prospect: outlook.outcome as OpenVote['prospect'],
    outlook,
    bar: { ...counts, roll, quorum: ballotsNeededForQuorum(outlook.rule, roll) },
  };
}

/** Those that wait for the reader first, then by their close. `told`: absent for who is no member. */
export function openVotes(tables: GovernanceTables, rows: readonly ProposalRow[], told?: Told): readonly VoteShown[] {
  const votes = rows.filter(isVotingOpen).map((row): VoteShown => ({
    proposal: row.key,
    title: row.title,
    prose: row.prose,
    proposer: row.proposer,
    closesAt: row.closesAt ?? '',
    ratifies: decisionToRatifyIn(row),
    isMine: told?.mine.has(row.key) ?? false,
    ...(told ? standing(tables, row, told.counted) : { prospect: 'unknown' }),
  }));
  return votes.toSorted((a, b) => Number(b.isMine) - Number(a.isMine) || (a.closesAt < b.closesAt ? -1 : 1));
}
