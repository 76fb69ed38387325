// What a proposal's page says about a vote at the council's table, and what its councillors can do about the record.
import { type TableParts } from '../proposals/proposal.ts';
import { isForCouncil } from '#community';
import { readsCommunity } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { markOf, type TableVote } from '#governance/proposal-state/table-vote.ts';
import { CouncillorVotes } from '../proposals/council.tsx';
import { RivalsNote } from '../proposals/rivals.tsx';
import { findLatestTableVote, listRecordedAt, listTableLines } from '#governance/protocol-status/council.queries.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { MeetingLink } from '../sessions/meeting-link.tsx';
import { readRoomTables } from '../room/room.ts';
import type { RoomTables } from '#governance/room/room.queries.ts';
import {
  assessRecord,
  describeRecordState,
  type RecordOptions,
  isRecordable,
  mayRecordAt,
  recordingPath,
  checkCouncilOf,
} from './table-vote.ts';
import { findRecordInPlaceOf } from '#governance/sessions/records/standing.ts';
import { vouchingPath } from './records.ts';
import { describeTableVote } from './witnesses.ts';

const MAX_MEETINGS = 30;

interface Props {
  readonly visit: Visit;
  readonly tables: RoomTables;
  readonly row: ProposalRow;
  readonly table: TableVote;
}

function OwnAnswer({ visit, table, standing: { may } }: Props & { readonly standing: RecordOptions }) {
  const { councilTable: words, council } = visit.words;
  const mark = markOf(table, visit.viewer.person);
  const at = `/proposals/${table.proposal}/council-vote`;
  if (!mark || !(may.confirm || may.disown)) return null;
  return (
    <>
      <p class="big">{words.yourMark({ mark: council.votes[mark] })}</p>
      <div class="acts no-print">
        {may.confirm && <ButtonLink href={vouchingPath(table.session)}>{words.check}</ButtonLink>}
        <ButtonLink variant="secondary" href={`${at}/disowning`}>
          {words.disown.title}
        </ButtonLink>
      </div>
    </>
  );
}

function RecordSection(props: Props) {
  const { visit, tables, row, table } = props;
  const { councilTable: words } = visit.words;
  const standing = assessRecord(visit, tables, row, table);
  const meeting = tables.sessions.session.require(table.session);
  // The result's own section has the names.
  const showsNames = readsCommunity(visit.viewer) && row.certificate === null;
  return (
    <Section class={standing.may.confirm ? 'yours table-vote' : 'table-vote'} title={words.heading} id="council-vote">
      <p>
        <MeetingLink visit={visit} meeting={meeting} />, {visit.say.day(meeting.beginsAt)}
      </p>
      {showsNames && <CouncillorVotes visit={visit} lines={listTableLines(table)} />}
      {(table.state === 'counted' || showsNames) && <p>{describeTableVote(visit, table).join(' ')}</p>}
      <p>
        <b>{describeRecordState(visit, tables, row, table)}</b>
      </p>
      {standing.isWaiting && (
        <RivalsNote
          visit={visit}
          tables={tables.governance}
          row={row}
          besides={listRecordedAt(tables.governance, meeting.key)}
        />
      )}
      <OwnAnswer {...props} standing={standing} />
      <p class="foot no-print">
        {standing.isWaiting && mayRecordAt(visit, tables, meeting) && (
          <a href={recordingPath(meeting.key, { proposal: row.key })}>{words.again}</a>
        )}
        {standing.may.takeBack && <a href={`/proposals/${row.key}/council-vote/withdrawal`}>{words.takeBack.title}</a>}
      </p>
    </Section>
  );
}

/** The latest meeting whose votes the reader can record. */
async function renderRecordingOffer({ visit, tables, row }: Omit<Props, 'table'>) {
  const recent = tables.sessions.session.list({ order: 'newest', limit: MAX_MEETINGS }).rows;
  const [meeting] = recent
    .filter((one) => mayRecordAt(visit, tables, one))
    .toSorted((a, b) => b.beginsAt.localeCompare(a.beginsAt));
  if (!meeting || (await checkCouncilOf(visit, meeting))) return null;
  const { offer, record } = visit.words.councilTable;
  return (
    <section class="no-print">
      <p>{offer({ title: meeting.title, day: visit.say.day(meeting.beginsAt) })}</p>
      <div class="acts">
        <ButtonLink variant="secondary" href={recordingPath(meeting.key, { proposal: row.key })}>
          {record.title}
        </ButtonLink>
      </div>
    </section>
  );
}

export async function renderTableParts(
  visit: Visit,
  governance: GovernanceTables,
  row: ProposalRow,
): Promise<TableParts> {
  if (!isForCouncil(row)) return {};
  const tables = await readRoomTables(visit);
  const table = findLatestTableVote(governance, row);
  // Visitors learn of a record only once it has been counted.
  const isShown = table && (readsCommunity(visit.viewer) || table.round === row.round);
  return {
    standing: findRecordInPlaceOf({ ...tables, community: visit.people }, row, visit.now),
    record: isShown && <RecordSection visit={visit} tables={tables} row={row} table={table} />,
    offer: isRecordable(visit, governance, row) && (await renderRecordingOffer({ visit, tables, row })),
  };
}
