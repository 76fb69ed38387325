// The page on which a councillor reads all of a meeting's records, and confirms their own marks at once.
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import { refusalText } from '#web/refused.tsx';
import { markOf } from '#governance/proposal-state/table-vote.ts';
import { RivalsNote } from '../proposals/rivals.tsx';
import { listRecordedAt } from '#governance/protocol-status/council.queries.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import type { RoomProps } from '../room/room.ts';
import { splitMotion, Wording } from '../room/vote.tsx';
import { termsOf } from '#governance/sessions/minutes/minutes.rows.ts';
import { showAgreement } from '#governance/sessions/records/tasks.queries.ts';
import { describeTask } from '../sessions/minutes/agreed.tsx';
import { describeVerdict } from './on-meeting.tsx';
import { describeMarks, listRecordedVotes, vouchingPath, type RecordedVote } from './records.ts';
import { renderRevisedSince } from './revised-since.tsx';
import { assessRecord, describeRecordState } from './table-vote.ts';
import { describeTableVote } from './witnesses.ts';

async function renderRecord({ visit, tables, meeting }: RoomProps, { row, table }: RecordedVote) {
  const { councilTable: words, council } = visit.words;
  const { may, isWaiting } = assessRecord(visit, tables, row, table);
  const { heading, rest } = splitMotion(visit, row);
  const mark = markOf(table, visit.viewer.person);
  const tasks = [...tables.sessions.agreement.scan({ decision: row.key })]
    .map((one) => showAgreement({ ...tables, community: visit.people }, one, visit.now))
    .map((one) => describeTask(visit, termsOf(one)))
    .filter(Boolean);
  const besides = listRecordedAt(tables.governance, meeting.key);
  return (
    <Section class="table-vote" title={heading}>
      <Wording visit={visit} tables={tables} row={row} prose={rest} />
      {await renderRevisedSince(visit, row, table.heldAt)}
      {isWaiting && <RivalsNote visit={visit} tables={tables.governance} row={row} besides={besides} />}
      {tasks.map((task) => (
        <p>
          {words.giveTask.label} {task}
        </p>
      ))}
      <p>
        <b>{mark && words.yourMark({ mark: council.votes[mark] })}</b>
      </p>
      <p>
        {describeVerdict({ visit, tables, meeting, row, table })} {describeMarks(visit, table)}
      </p>
      <p class="soft">
        {describeTableVote(visit, table).join(' ')} {describeRecordState(visit, tables, row, table)}
      </p>
      <p>{may.disown && <a href={`/proposals/${row.key}/council-vote/disowning`}>{words.disown.title}</a>}</p>
    </Section>
  );
}

/** Names the records that were sent, but not confirmed. */
function describeRefusal({ visit, tables }: RoomProps, records: readonly RecordedVote[]): string | undefined {
  const { refused, words, viewer } = visit;
  const confirmed = records.filter(({ table }) => table.witnesses.includes(viewer.person ?? ''));
  const titles = visit.submittedNames
    .flatMap((name) => findVisibleProposal(tables.governance, viewer, name.replace('records.', '')) ?? [])
    .filter(({ key }) => !confirmed.some(({ row }) => row.key === key))
    .map(({ title }) => words.people.said({ text: title }));
  if (!refused || titles.length === 0) return undefined;
  return `${words.councilTable.confirm.refused({ titles: visit.say.list(titles) })} ${refusalText(visit, refused.rejection)}`;
}

export async function renderVouchingPage(room: RoomProps) {
  const { visit, tables, meeting } = room;
  const { confirm: words, check } = visit.words.councilTable;
  const records = listRecordedVotes(visit, tables.governance, meeting.key);
  const open = records.filter(({ row, table }) => assessRecord(visit, tables, row, table).may.confirm);
  const hasVouched = records.some(({ table }) => table.witnesses.includes(visit.viewer.person ?? ''));
  const isDone = hasVouched && open.length === 0 && !visit.refused;
  const values = Object.fromEntries(open.map(({ row, table }) => [`records.${row.key}`, table.record]));
  return (
    <div class="slim">
      <p class="when">
        <a href={`/sessions/${meeting.key}`}>{meeting.title}</a>, {visit.say.day(meeting.beginsAt)}
      </p>
      <Headline detail={isDone && words.done}>
        <b>{check}</b>
      </Headline>
      <ErrorSummary visit={visit} text={describeRefusal(room, records)} />
      {await Promise.all(records.map((record) => renderRecord(room, record)))}
      {open.length > 0 && (
        <>
          <p class="consequence">{words.consequence({ count: open.length })}</p>
          <ActionButton action={vouchingPath(meeting.key)} values={values} class="acts">
            {words.submit}
          </ActionButton>
        </>
      )}
    </div>
  );
}
