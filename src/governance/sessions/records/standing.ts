// How a record stands going by the views, who may vouch for it, and whether one that waits can still count.
import type { CommunityTables } from '#community';
import type { Instant, Rejection } from '#kernel';
import { whyCouncilCannotDecide } from '../../proposal-state/council.ts';
import { proposalRejections } from '../../proposal-state/rejections.ts';
import { standingOfRecord, type RecordStanding } from '../../proposal-state/record-standing.ts';
import {
  awaitsWitnesses,
  isSettledBy,
  markOf,
  RECORDABLE_STATES,
  type TableVote,
} from '../../proposal-state/table-vote.ts';
import { isBasedOnOutdatedCharter } from '../../protocol-status/charter-changes.rows.ts';
import { readCouncilRecord } from '../../protocol-status/council.queries.ts';
import {
  currentVoteKey,
  type GovernanceTables,
  type ProposalRow,
} from '../../protocol-status/protocol-status.queries.ts';
import type { SessionTables } from '../sessions.queries.ts';
import { readTableMeeting, whyMeetingTakesNoRecord } from './meeting.ts';
import { tableRejections } from './rejections.ts';

export interface RecordTables {
  readonly governance: GovernanceTables;
  readonly sessions: SessionTables;
  readonly community: CommunityTables;
}

/** Why a member cannot confirm their mark in a record that is still open. A former councillor can. */
export function checkWitness(table: TableVote, person: string): Rejection | undefined {
  if (!markOf(table, person)) return tableRejections.NotAtTheTable();
  return [...table.witnesses, ...table.disownedBy].includes(person)
    ? tableRejections.RecordAnsweredAlready()
    : undefined;
}

export const mayVouch = (community: CommunityTables, table: TableVote, person: string): boolean =>
  community.member.get(person)?.status === 'member' && !checkWitness(table, person);

function canFindWitnesses(community: CommunityTables, table: TableVote): boolean {
  const able = table.votes.map(({ person }) => person).filter((one) => mayVouch(community, table, one));
  return isSettledBy(table, [...table.witnesses, ...able]);
}

/** For a record that nobody has overturned or taken back, and that has not been counted. */
export function whyRecordLapsed(tables: RecordTables, table: TableVote, now: Instant): Rejection | undefined {
  const { governance, sessions, community } = tables;
  const row = governance.proposal.require(table.proposal);
  if (!awaitsWitnesses(table, row.state, row)) return tableRejections.RecordChanged();
  const record = readCouncilRecord(governance);
  const isExternal = (party: string): boolean => (community.party.get(party)?.kind ?? 'facility') !== 'facility';
  return (
    whyMeetingTakesNoRecord(readTableMeeting(sessions, table.session), record.rules, now) ??
    whyCouncilCannotDecide(row, record, { now, isExternal }) ??
    (isBasedOnOutdatedCharter(governance, row) ? proposalRejections.NeedsRebase() : undefined) ??
    (canFindWitnesses(community, table) ? undefined : tableRejections.NobodyLeftToVouch())
  );
}

export function readRecordStanding(tables: RecordTables, table: TableVote, now: Instant): RecordStanding {
  const { round, frozenAt, state } = tables.governance.proposal.require(table.proposal);
  const isCurrent = round === table.round && frozenAt !== null;
  return standingOfRecord(table, {
    canStillCount: table.state === 'waiting' && !whyRecordLapsed(tables, table, now),
    isAnnulled: isCurrent && state === 'annulled',
    isSetAside: !isCurrent || state === 'veto-upheld',
  });
}

/** Whether the proposal was only written so that this vote could be recorded. Somebody may have corrected the record since. */
function isWrittenForRecord({ tableVote }: GovernanceTables, row: ProposalRow): boolean {
  const key = currentVoteKey(row);
  for (let table = tableVote.get(key); table; table = tableVote.getAt(key, table.since - 1))
    if (table.recordedBy === row.proposer && table.heldAt <= row.draftedAt) return true;
  return false;
}

/**
 * How a proposal's record stands, if the proposal stands and falls with it. Nobody is then asked to support or admit it.
 * Any other proposal goes on when its record falls, or a steward could bury it by recording a vote.
 */
export function findRecordInPlaceOf(tables: RecordTables, row: ProposalRow, now: Instant): RecordStanding | undefined {
  if (row.decidedBy !== 'council' || !RECORDABLE_STATES.includes(row.state)) return undefined;
  const table = tables.governance.tableVote.get(currentVoteKey(row));
  if (table?.textRevision !== row.textRevision) return undefined;
  const standing = readRecordStanding(tables, table, now);
  const hasFallenWithIt = row.state !== 'deliberation' && isWrittenForRecord(tables.governance, row);
  return standing === 'unconfirmed' || hasFallenWithIt ? standing : undefined;
}

/** The ids of a meeting's records that have lapsed. */
export const listLapsedRecords = (tables: RecordTables, session: string, now: Instant): string[] =>
  [...tables.governance.tableVote.scan({ session })]
    .filter((table) => readRecordStanding(tables, table, now) === 'lapsed')
    .map(({ record }) => record);

/** Whether a record of this meeting can still be confirmed. */
export const hasWaitingRecord = (tables: RecordTables, session: string, now: Instant): boolean =>
  [...tables.governance.tableVote.scan({ session })].some((table) => !whyRecordLapsed(tables, table, now));

/** Those who recorded a meeting's votes wrote part of its minutes. */
export const listRecorders = ({ tableVote }: GovernanceTables, session: string): string[] =>
  [...tableVote.scan({ session })].flatMap(({ state, recordedBy }) => (state === 'taken-back' ? [] : recordedBy));

/** Its recorder is told of a record's fate for this long after the meeting: ten days beyond the time to confirm it. */
export const TIME_TO_TELL = { days: 41 };
