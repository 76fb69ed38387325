// Whether pages offer the reader to confirm that a meeting approved earlier minutes.
import { isForCouncil } from '#community';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { hasWaitingRecord, listRecorders } from '#governance/sessions/records/standing.ts';
import { readRoomTables } from '../../room/room.ts';
import type { RoomTables } from '#governance/room/room.queries.ts';
import {
  canApproveAt,
  isListedAt,
  minutesBefore,
  readApproving,
  textOf,
  type MinutesRow,
} from '#governance/sessions/minutes/minutes.queries.ts';
import { listShortfalls } from '#governance/sessions/minutes/shortfall.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';

/** Whether a vote of the meeting was recorded after that log position. */
const hasRecordSince = ({ governance: { tableVote } }: RoomTables, session: string, position: number | undefined) =>
  position !== undefined &&
  [...tableVote.scan({ session })].some(({ key, record }) => tableVote.getAt(key, position)?.record !== record);

export interface Approver {
  readonly visit: Visit;
  readonly room: RoomTables;
  /** The approving meeting. */
  readonly row: SessionRow;
  /** Whether the reader is there now. At a council's meeting, having attended is enough. */
  readonly isPresent?: boolean;
}

/** `offered`, or the name of the text that says why not. Undefined if approval is not the reader's business. */
export function assessApproval({ visit, room, row, isPresent }: Approver, { key, state, writers }: MinutesRow) {
  const { viewer, isPast, say } = visit;
  const { sessions } = room;
  const { person = '' } = viewer;
  const isCouncil = isForCouncil(row);
  if (state !== 'unapproved' || !canApproveAt(sessions, row, key) || !viewer.member || isPast) return undefined;
  if (isCouncil && !viewer.roles.includes('steward')) return undefined;
  if (hasRecordSince(room, key, textOf(sessions, row.key).closed?.position)) return undefined;
  const lacks = listShortfalls(readApproving(sessions, key, row.key), say.timeZone);
  if (lacks.includes('same-day')) return 'laterDay';
  if (hasWaitingRecord({ ...room, community: visit.people }, key, visit.now)) return 'VoteStillWaits';
  if (lacks.includes('too-few')) return isCouncil ? 'twoPresent' : 'twoCheckIns';
  if ([...writers, ...listRecorders(room.governance, key)].includes(person)) return 'byAnother';
  if (isPresent || (isCouncil && isListedAt(sessions, row.key, person))) return 'offered';
  return row.state === 'open' ? 'checkInFirst' : undefined;
}

export const approvalPath = (session: string, later: string): string => `/sessions/${session}/approval?in=${later}`;

/** Asks those who attended the council's latest meeting whether it approved earlier minutes. */
export async function approvalTasks(visit: Visit): Promise<Task[]> {
  if (!visit.viewer.roles.includes('steward')) return [];
  const room = await readRoomTables(visit);
  const row = (['open', 'closed'] as const)
    .flatMap((state) => room.sessions.session.list({ where: { state, kind: 'ordinary' }, order: 'newest' }).rows)
    .filter((one) => isForCouncil(one) && one.openedAt !== null)
    .toSorted((a, b) => b.beginsAt.localeCompare(a.beginsAt))[0];
  if (!row) return [];
  const { task, act } = visit.words.minutes.approval;
  // Meetings that were entered in bulk must not fill Today. The next is asked about once this one is approved.
  const last = minutesBefore(room.sessions, row, room.rules).find(
    ({ minutes }) => assessApproval({ visit, room, row }, minutes) === 'offered',
  );
  if (!last) return [];
  const title = task({ title: last.row.title, day: visit.say.day(last.row.beginsAt) });
  return [{ kind: 'approval', urgency: 'normal', title, action: act, href: approvalPath(last.row.key, row.key) }];
}
