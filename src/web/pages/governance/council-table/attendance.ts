// The councillors at the top of a meeting's attendance list.
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { markOf } from '#governance/proposal-state/table-vote.ts';
import type { RoomTables } from '#governance/room/room.queries.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { presenceKey } from '#governance/voting/presence.rows.ts';
import { loadCouncilOf } from './table-vote.ts';

/** Until somebody has been ticked, all are expected, unless they apologised or a record says that they were away. */
export async function listCouncilToTick(
  visit: Visit,
  { sessions, governance }: Pick<RoomTables, 'sessions' | 'governance'>,
  meeting: SessionRow,
) {
  const { key: session, beginsAt } = meeting;
  const { councillors } = await loadCouncilOf(visit, meeting);
  const isFirst = [...sessions.attendee.scan({ session, isListed: true })].every((one) => one.hasCheckedIn);
  const records = [...governance.tableVote.scan({ session })];
  const isAway = (id: string): boolean =>
    sessions.attendee.get(presenceKey(session, id))?.apologisedFor === beginsAt ||
    records.some((table) => markOf(table, id) === 'absent' || table.disownedBy.includes(id));
  return sortByName(
    councillors.map((id) => ({ id, name: visit.capitalisedName(id), isExpected: isFirst && !isAway(id) })),
  );
}
