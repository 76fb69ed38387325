// A meeting's votes at the council's table, each with how its record stands in the minutes.
import { after, msOf } from '#kernel';
import { standingOfRecord, type RecordStanding } from '../../proposal-state/record-standing.ts';
import { TIME_TO_RECORD, type TableVote } from '../../proposal-state/table-vote.ts';
import type { Minutes } from '../minutes/document.ts';
import type { UncountedRecord } from '../minutes/records.ts';
import type { MinutedEvent, MinutedVote } from '../minutes/votes.ts';

export type VoteAtTable = (UncountedRecord | (MinutedVote & { readonly table: TableVote })) & {
  readonly standing: RecordStanding;
};

export interface ReadMinutes extends Minutes {
  /** The log's time at the position as of which they are read. A record can lapse by time alone. */
  readonly readAt?: number;
  /** The ids of the records that have lapsed, also for a reason outside the meeting, such as a council without powers. */
  readonly lapsed?: readonly string[] | undefined;
}

export const lastMomentOf = ({ heldAt }: TableVote): number => msOf(after(heldAt, TIME_TO_RECORD));

export const positionOf = (vote: VoteAtTable): number => ('span' in vote ? vote.span[0] : vote.position);

function standingOfCounted({ entries, edition }: MinutedVote, table: TableVote): RecordStanding {
  const has = (type: MinutedEvent['type']): boolean => entries.some(({ what }) => what.type === type);
  // Earlier editions tell an annulment or a veto only below the result.
  return standingOfRecord(table, {
    isAnnulled: edition >= 6 && has('ProposalAnnulled'),
    isSetAside: has('ProposalReturned') || (edition >= 6 && has('VetoUpheld')),
  });
}

/** Minutes before edition 4 tell these like other votes. */
export function listVotesAtTable({ text, votes, uncounted, readAt = 0, lapsed }: ReadMinutes): VoteAtTable[] {
  if (text.edition < 4) return [];
  const counted = votes.flatMap(({ table, ...vote }) =>
    table ? { ...vote, table, standing: standingOfCounted(vote, table) } : [],
  );
  const others = uncounted.map((one) => {
    const hasLapsed = lapsed ? lapsed.includes(one.table.record) : readAt >= lastMomentOf(one.table);
    return { ...one, standing: standingOfRecord(one.table, { canStillCount: one.isWaiting && !hasLapsed }) };
  });
  return [...counted, ...others].toSorted((a, b) => positionOf(a) - positionOf(b));
}

/** A record that was taken back before it counted was only a mistake. */
export const isPrinted = (vote: VoteAtTable): boolean => 'span' in vote || vote.standing !== 'taken-back';
