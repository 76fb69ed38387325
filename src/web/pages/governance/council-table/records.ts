// The records of a meeting's votes, as the reader may see them.
import { readsCommunity } from '#kernel';
import { formatNames } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { groupByMark, type TableVote } from '#governance/proposal-state/table-vote.ts';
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
export function describeMarks(visit: Visit, table: TableVote): string {
  const { council, councilTable } = visit.words;
  const groups = groupByMark(table).map(({ mark, isDisowned, people }) => {
    const label = isDisowned ? councilTable.disownedMark({ mark: council.votes[mark] }) : council.votes[mark];
    return `${label}: ${formatNames(visit, people)}.`;
  });
  return groups.join(' ');
}

export const vouchingPath = (session: string): string => `/sessions/${session}/council-votes/confirmation`;
