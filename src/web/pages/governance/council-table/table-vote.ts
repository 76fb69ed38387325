// Where the record of a vote at the council's table stands, and what the reader can do about it.
import { communityView, isForCouncil, listCouncillors } from '#community';
import { msOf, readsCommunity, type Rejection } from '#kernel';
import { formatNames } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import {
  awaitsWitnesses,
  countMissing,
  listDeciding,
  type TableVote,
  canStillBeDisowned,
  markOf,
} from '#governance/proposal-state/table-vote.ts';
import { findCouncilObstacle } from '../proposals/council.tsx';
import { isBasedOnOutdatedCharter } from '#governance/protocol-status/charter-changes.rows.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { describeConsequence } from '../room/vote.tsx';
import { awaitsVote, type RoomTables } from '#governance/room/room.queries.ts';
import { mayWriteMinutes } from '#governance/sessions/possible.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import {
  type Council,
  loadCouncilThatMet,
  readCouncil,
  readTableMeeting,
  whyCouncilTakesNoRecord,
  whyMeetingTakesNoRecord,
} from '#governance/sessions/records/meeting.ts';
import { mayVouch, readRecordStanding, whyRecordLapsed } from '#governance/sessions/records/standing.ts';

/** Why the votes of this meeting cannot be recorded or confirmed now. */
export const findMeetingObstacle = (visit: Visit, { sessions, rules }: RoomTables, session: string) =>
  whyMeetingTakesNoRecord(readTableMeeting(sessions, session), rules, visit.now);

export const loadCouncilOf = (visit: Visit, meeting: SessionRow): Promise<Council> =>
  loadCouncilThatMet(meeting, async (time) =>
    time < visit.now
      ? readCouncil(await visit.atPosition(visit.positionBefore(msOf(time) + 1)).read(communityView), time)
      : readCouncil(visit.people, visit.now),
  );

/** Why no vote of the council that met can be recorded today. */
export const checkCouncilOf = async (visit: Visit, meeting: SessionRow): Promise<Rejection | undefined> =>
  whyCouncilTakesNoRecord(await loadCouncilOf(visit, meeting), listCouncillors(visit.people, visit.now));

export const mayRecordAt = (visit: Visit, tables: RoomTables, meeting: SessionRow): boolean =>
  !visit.isPast &&
  !findMeetingObstacle(visit, tables, meeting.key) &&
  mayWriteMinutes(tables.sessions, visit.viewer, tables.rules, meeting);

/** Whether the council could have voted on it as it stands. */
export const isRecordable = (visit: Visit, tables: GovernanceTables, row: ProposalRow): boolean =>
  isForCouncil(row) &&
  awaitsVote(row) &&
  !isBasedOnOutdatedCharter(tables, row) &&
  [undefined, 'CouncilTooSmall'].includes(findCouncilObstacle(visit, tables, row)?.name);

export const standingOf = (visit: Visit, tables: RoomTables, table: TableVote) =>
  readRecordStanding({ ...tables, community: visit.people }, table, visit.now);

export interface RecordOptions {
  /** Whether it waits for witnesses, and can still get them. */
  readonly isWaiting: boolean;
  /** Why a record that waits can no longer be confirmed. */
  readonly obstacle: Rejection | undefined;
  /** What the reader can do. */
  readonly may: Readonly<Record<'confirm' | 'disown' | 'takeBack', boolean>>;
}

export function assessRecord(visit: Visit, tables: RoomTables, row: ProposalRow, table: TableVote): RecordOptions {
  const { person = '' } = visit.viewer;
  const isUnconfirmed = awaitsWitnesses(table, row.state, row);
  const obstacle = isUnconfirmed
    ? whyRecordLapsed({ ...tables, community: visit.people }, table, visit.now)
    : undefined;
  const isWaiting = isUnconfirmed && !obstacle;
  const isCurrent = table.state === 'counted' && table.round === row.round;
  const isOpen =
    !visit.isPast && (isWaiting || (isCurrent && canStillBeDisowned(row.state, row.contestableUntil, visit.now)));
  const mayAnswer = isOpen && markOf(table, person) !== undefined && !table.disownedBy.includes(person);
  return {
    isWaiting,
    obstacle,
    may: {
      confirm: isOpen && mayVouch(visit.people, table, person),
      disown: mayAnswer && table.recordedBy !== person && (isWaiting || !table.witnesses.includes(person)),
      takeBack: isUnconfirmed && !visit.isPast && table.recordedBy === person,
    },
  };
}

export const recordingPath = (session: string, query?: { readonly proposal: string } | { readonly item: string }) =>
  `/sessions/${session}/council-votes${query ? `?${String(new URLSearchParams(query))}` : ''}`;

function describeAwaited(visit: Visit, table: TableVote): string {
  const answered = [...table.witnesses, ...table.disownedBy];
  const awaited = readsCommunity(visit.viewer) ? listDeciding(table).filter((one) => !answered.includes(one)) : [];
  return visit.words.councilTable.waitsFor({
    count: countMissing(table, table.witnesses),
    names: formatNames(visit, awaited),
  });
}

/** The state of a record, and what follows from it. */
export function describeRecordState(visit: Visit, tables: RoomTables, row: ProposalRow, table: TableVote): string {
  const { councilTable: words, refusals } = visit.words;
  const standing = standingOf(visit, tables, table);
  if (standing === 'unconfirmed') return describeAwaited(visit, table);
  if (standing === 'disowned') return words.voided.Disowned;
  if (standing === 'taken-back') return words.voided.TakenBack;
  if (standing === 'annulled') return words.voided.Annulled;
  if (standing === 'lapsed') {
    const { obstacle } = assessRecord(visit, tables, row, table);
    return [words.lapsed, obstacle && refusals(obstacle.name)].filter(Boolean).join(' ');
  }
  if (standing === 'set-aside')
    return row.state === 'veto-upheld'
      ? visit.words.council.vetoed
      : `${visit.words.room.result.undecided}. ${visit.words.room.result.returned}`;
  return describeConsequence(visit, tables.governance, row) ?? '';
}
