// The records of votes at a council's table that were never counted. Minutes are printed before anybody has vouched.
import { evolveTableVote, isTableVoteEvent, type TableVote } from '../../proposal-state/table-vote.ts';
import type { MinutesText } from './text.ts';
import { wordingAt, type History, type Wording } from './votes.ts';

export interface UncountedRecord {
  readonly proposal: string;
  readonly wording: Wording;
  readonly table: TableVote;
  /** The log position at which it was made. */
  readonly position: number;
  /** False once the proposal has moved on, or the minutes are approved. The passing of time is not known here. */
  readonly isWaiting: boolean;
}

/** A record that was corrected is left out, because the new one replaces it. */
export function listUncountedRecords(text: MinutesText, all: History): UncountedRecord[] {
  const { session, approved } = text;
  const history = all.filter(({ position }) => position <= (approved?.position ?? Infinity));
  const rounds = Map.groupBy(history.filter(isTableVoteEvent), ({ data }) => data.round);
  return [...rounds.values()].flatMap((events) => {
    const table = events.reduce<TableVote | undefined>(evolveTableVote, undefined);
    const position = events.findLast(({ type }) => type === 'CouncilVoteRecorded')?.position ?? 0;
    const wording = wordingAt(text, history, position);
    const since = history.filter((one) => one.position > position && !isTableVoteEvent(one));
    const frozen = since.find(({ type }) => type === 'ProposalFrozen');
    if (table?.session !== session || !wording || (frozen && 'atTable' in frozen.data)) return [];
    const isWaiting = table.state === 'waiting' && !approved && since.every(({ type }) => type === 'ProposalAdmitted');
    return { proposal: table.proposal, wording, table, position, isWaiting };
  });
}
