// The records of a meeting's votes, as the reader may see them.
import { readsCommunity } from '#kernel';
import { formatNames } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { TABLE_MARKS, type TableVote } from '#governance/proposal-state/table-vote.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';

export interface RecordedVote {
  readonly row: ProposalRow;
  readonly table: TableVote;
}

/** Each proposal once, with the last record that this meeting made of it. */
export function listRecordedVotes(visit: Visit, governance: GovernanceTables, session: string): RecordedVote[] {
  const all = [...governance.tableVote.scan({ session })].toSorted((a, b) => a.round - b.round);
  return [...new Map(all.map((table) => [table.proposal, table])).values()].flatMap((table) => {
    const row = findVisibleProposal(governance, visit.viewer, table.proposal);
    const wasOnlySlip = table.state === 'taken-back' && !table.restsOnTwo;
    const isShown = readsCommunity(visit.viewer) ? !wasOnlySlip : table.state === 'counted';
    return row && isShown ? { row, table } : [];
  });
}

/** For example: `Yes: Ada and Bea. No: Caio.` */
export const describeMarks = (visit: Visit, { votes }: TableVote): string =>
  TABLE_MARKS.flatMap((mark) => {
    const people = votes.filter(({ vote }) => vote === mark).map(({ person }) => person);
    return people.length > 0 ? `${visit.words.council.votes[mark]}: ${formatNames(visit, people)}.` : [];
  }).join(' ');

export const vouchingPath = (session: string): string => `/sessions/${session}/council-votes/confirmation`;
