// What a council's meeting and its minutes say about the votes at its table, and the way to record one.
import { isForCouncil } from '#community';
import { readsCommunity } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { TableVote } from '../../proposal-state/table-vote.ts';
import { describeProposalStatus } from '../../proposals/pages/board.page.tsx';
import { findVisibleProposal, type ProposalRow } from '../../protocol-status/protocol-status.queries.ts';
import type { RoomProps } from '../../room/pages/room.ts';
import { describeRecordState, mayRecordAt, recordingPath } from './table-vote.ts';
import { describeTableVote } from './witnesses.ts';

function describeStatus({ visit, tables }: RoomProps, row: ProposalRow, table: TableVote): string {
  const isCurrent = table.state === 'counted' && row.round === table.round && row.frozenAt !== null;
  return [
    isCurrent && describeProposalStatus(visit, row, tables.governance),
    describeRecordState(visit, tables, row, table),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Each proposal once, with the last record that this meeting made of it. */
export function TableVotesSection(room: RoomProps) {
  const { visit, tables, meeting } = room;
  if (!isForCouncil(meeting)) return null;
  const { councilTable: words } = visit.words;
  const all = [...tables.governance.tableVote.scan({ session: meeting.key })].toSorted((a, b) => a.round - b.round);
  const records = [...new Map(all.map((table) => [table.proposal, table])).values()].flatMap((table) => {
    const row = findVisibleProposal(tables.governance, visit.viewer, table.proposal);
    return row && (readsCommunity(visit.viewer) || table.state === 'counted') ? { row, table } : [];
  });
  const mayRecord = mayRecordAt(visit, tables, meeting);
  if (records.length === 0 && !mayRecord) return null;
  return (
    <Section class="no-print" title={words.ofMeeting} id="council-votes">
      {records.length === 0 ? (
        <p>{words.hint}</p>
      ) : (
        <List>
          {records.map(({ row, table }) => (
            <ListItem
              title={row.title}
              href={visit.to(`/proposals/${row.key}`)}
              detail={`${describeStatus(room, row, table)} ${describeTableVote(visit, table).join(' ')}`}
            />
          ))}
        </List>
      )}
      {mayRecord && (
        <div class="acts">
          <ButtonLink href={recordingPath(meeting.key)}>{words.record.title}</ButtonLink>
        </div>
      )}
    </Section>
  );
}
