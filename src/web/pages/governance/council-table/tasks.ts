// Tells each councillor on Today how they are recorded at a meeting, for as long as they can confirm or disown that.
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { markOf } from '#governance/proposal-state/table-vote.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { readRoomTables } from '../room/room.ts';
import { vouchingPath } from './records.ts';
import { assessRecord } from './table-vote.ts';

/** Only the newest records are looked at, so that Today stays cheap. */
const MAX_RECORDS = 50;

export async function tableVoteTasks(visit: Visit): Promise<Task[]> {
  const { tableVote, proposal } = await visit.read(protocolStatusView);
  const { person = '' } = visit.viewer;
  const own = (['waiting', 'counted'] as const)
    .flatMap((state) => tableVote.list({ where: { state }, order: 'newest', limit: MAX_RECORDS }).rows.toReversed())
    .filter((table) => markOf(table, person) && !table.witnesses.includes(person));
  if (own.length === 0) return [];
  const tables = await readRoomTables(visit);
  const { councilTable: words, council } = visit.words;
  const open = own.flatMap((table) => {
    const row = proposal.require(table.proposal);
    const { may, isWaiting } = assessRecord(visit, tables, row, table);
    const mark = markOf(table, person);
    if (!mark || !may.disown) return [];
    return {
      session: table.session,
      said: council.votes[mark],
      isAwaited: isWaiting && may.confirm,
      deadline: isWaiting ? null : row.contestableUntil,
    };
  });
  return [...Map.groupBy(open, ({ session }) => session)].map(([session, records]) => ({
    kind: 'councilVotes',
    urgency: records.some(({ isAwaited }) => isAwaited) ? 'high' : 'low',
    title: words.task({
      day: visit.say.day(tables.sessions.session.require(session).beginsAt),
      marks: [...Map.groupBy(records, ({ said }) => said)]
        .map(([said, { length }]) => (records.length === 1 ? said : `${length} × ${said}`))
        .join(', '),
    }),
    action: words.check,
    href: vouchingPath(session),
    deadline: records.flatMap(({ deadline }) => deadline ?? []).toSorted()[0],
  }));
}
