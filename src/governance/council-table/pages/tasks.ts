// Tells each councillor on Today how they are recorded, for as long as they can confirm or disown that.
import type { Task } from '#web/task.ts';
import type { Visit } from '#web/visit.ts';
import { markOf } from '../../proposal-state/table-vote.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { readRoomTables } from '../../room/pages/room.ts';
import { assessRecord } from './table-vote.ts';

/** Only the newest records are looked at, so that Today stays cheap. */
const MAX_RECORDS = 50;

export async function tableVoteTasks(visit: Visit): Promise<Task[]> {
  const { tableVote, proposal } = await visit.read(protocolStatusView);
  const { person = '' } = visit.viewer;
  const own = (['waiting', 'counted'] as const)
    .flatMap((state) => tableVote.list({ where: { state }, order: 'newest', limit: MAX_RECORDS }).rows)
    .filter((table) => markOf(table, person) && !table.witnesses.includes(person));
  if (own.length === 0) return [];
  const tables = await readRoomTables(visit);
  const { councilTable: words, council } = visit.words;
  return own.flatMap((table): Task[] => {
    const row = proposal.require(table.proposal);
    const task = { kind: 'councilVotes', action: words.check, href: `/proposals/${row.key}#council-vote` } as const;
    const { may, isWaiting } = assessRecord(visit, tables, row, table);
    const mark = markOf(table, person);
    if (!mark || !may.disown) return [];
    return [
      {
        ...task,
        urgency: may.confirm ? 'high' : 'low',
        title: words.task({ title: row.title, mark: council.votes[mark] }),
        deadline: isWaiting ? undefined : (row.contestableUntil ?? undefined),
      },
    ];
  });
}
