// What a council's meeting says about the votes at its table, and the ways to record and to check them.
import { isForCouncil } from '#community';
import { readsCommunity } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { isAgreed, showAgreement } from '#governance/sessions/records/tasks.queries.ts';
import { describeProposalStatus } from '../proposals/board.page.tsx';
import type { RoomProps } from '../room/room.ts';
import type { AgendaItemOnPage } from '../sessions/agenda.ts';
import { Lines } from '../sessions/minutes/lines.tsx';
import type { Line } from '#governance/sessions/paper/line.ts';
import { wordsOfDecision } from './recording.form.ts';
import { describeMarks, listRecordedVotes, vouchingPath, type RecordedVote } from './records.ts';
import { nameStanding } from './standing.ts';
import { assessRecord, describeRecordState, mayRecordAt, recordingPath, standingOf } from './table-vote.ts';
import { describeTableVote } from './witnesses.ts';

export function describeVerdict({ visit, tables, row, table }: RoomProps & RecordedVote): string {
  const standing = standingOf(visit, tables, table);
  const isCounted = standing === 'carried' || standing === 'rejected';
  return isCounted ? describeProposalStatus(visit, row, tables.governance) : `${nameStanding(visit, standing)}.`;
}

function ItemVote(props: RoomProps & RecordedVote) {
  const { visit, tables, meeting, row, table } = props;
  const mayCorrect = assessRecord(visit, tables, row, table).isWaiting && mayRecordAt(visit, tables, meeting);
  return (
    <div class="noted is-vote">
      <a href={visit.to(`/proposals/${row.key}`)}>{wordsOfDecision(row)}</a>
      <p>
        <b>{describeVerdict(props)}</b> {readsCommunity(visit.viewer) && describeMarks(visit, table)}
      </p>
      <small>
        {table.state === 'counted' && describeTableVote(visit, table).join(' ')}{' '}
        {describeRecordState(visit, tables, row, table)}{' '}
        {mayCorrect && (
          <a class="no-print" href={recordingPath(meeting.key, { proposal: row.key })}>
            {visit.words.councilTable.again}
          </a>
        )}
      </small>
    </div>
  );
}

interface OutcomeProps extends RoomProps {
  readonly votes: readonly RecordedVote[];
  /** The item's note and agreements. */
  readonly lines: readonly Line[];
}

/** A task is shown once its vote has carried. The decision's own words are not shown twice. */
export function ItemOutcome({ votes, lines, ...room }: OutcomeProps) {
  const { visit, tables } = room;
  const shown = lines.flatMap((line): Line[] => {
    const row = line.agreement === undefined ? undefined : tables.sessions.agreement.get(line.agreement);
    if (!row?.decision) return [line];
    if (!isAgreed(showAgreement({ ...tables, community: visit.people }, row, visit.now))) return [];
    if (line.kind !== 'agreement') return [line];
    const { detail = '', ...task } = { ...line, label: visit.words.councilTable.giveTask.label };
    const isSaid = votes.some((vote) => wordsOfDecision(vote.row) === line.text);
    return [isSaid ? { ...task, text: detail || line.text } : { ...task, detail }];
  });
  return (
    <>
      {votes.map((vote) => (
        <ItemVote {...room} {...vote} />
      ))}
      <Lines visit={room.visit} session={room.meeting.key} lines={shown} />
    </>
  );
}

export function RecordVoteLink({ item, ...room }: RoomProps & { readonly item?: AgendaItemOnPage | undefined }) {
  const { visit, tables, meeting } = room;
  if (!mayRecordAt(visit, tables, meeting)) return null;
  const { submit, another } = visit.words.councilTable.record;
  const href = recordingPath(meeting.key, item && { item: item.id });
  const about = item && <span class="unseen">: {item.title}</span>;
  if (item?.votes.length) return <a href={href}>{[another, about]}</a>;
  return (
    <ButtonLink variant="secondary" href={href}>
      {[submit, about]}
    </ButtonLink>
  );
}

export function CheckRecordsLink(room: RoomProps) {
  const { visit, tables, meeting } = room;
  const mayConfirm = ({ row, table }: RecordedVote) => assessRecord(visit, tables, row, table).may.confirm;
  if (!isForCouncil(meeting) || !listRecordedVotes(visit, tables.governance, meeting.key).some(mayConfirm)) return null;
  return <ButtonLink href={vouchingPath(meeting.key)}>{visit.words.councilTable.check}</ButtonLink>;
}
