// Tells whoever recorded a vote of the council, on Today, that the record was disowned or has lapsed.
import { after } from '#kernel';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { canStillBeDisowned } from '#governance/proposal-state/table-vote.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { voteKey } from '#governance/voting/vote-key.ts';
import { TIME_TO_TELL, whyRecordLapsed } from '#governance/sessions/records/standing.ts';

/** Only the newest records are looked at, so that Today stays cheap. */
const MAX_RECORDS = 100;

export async function recorderTasks(visit: Visit): Promise<Task[]> {
  const { now, words } = visit;
  const governance = await visit.read(protocolStatusView);
  const { tableVote } = governance;
  const { person } = visit.viewer;
  type Version = ReturnType<typeof tableVote.get>;
  const wasOwn = (table: Version): boolean =>
    table !== undefined && (table.recordedBy === person || wasOwn(tableVote.getAt(table.key, table.since - 1)));
  // Somebody else may have replaced the reader's record, and then taken their own back.
  const own = tableVote
    .list({ order: 'newest', limit: MAX_RECORDS })
    .rows.filter(({ heldAt }) => now < after(heldAt, TIME_TO_TELL))
    .filter((table) =>
      table.recordedBy === person ? table.state !== 'taken-back' : table.state === 'taken-back' && wasOwn(table),
    );
  if (own.length === 0) return [];
  const tables = { governance, sessions: await visit.read(sessionsView), community: visit.people };
  return own.flatMap((table) => {
    const { proposal, round, state, disownedBy } = table;
    const row = governance.proposal.require(proposal);
    const isSettled = row.certificate !== null && !canStillBeDisowned(row.state, row.contestableUntil, now);
    if (isSettled || tableVote.get(voteKey(proposal, round + 1))) return [];
    const hasLapsed = state === 'taken-back' || (state === 'waiting' && whyRecordLapsed(tables, table, now));
    if (!hasLapsed && disownedBy.length === 0) return [];
    const fate = hasLapsed ? 'lapsed' : state === 'disowned' ? 'overturned' : 'disowned';
    return {
      kind: 'councilVotes',
      urgency: fate === 'disowned' || row.state === 'withdrawn' ? 'low' : 'normal',
      title: words.tableRecord[fate]({ title: row.title }),
      action: words.councilTable.check,
      href: `/proposals/${proposal}#council-vote`,
    };
  });
}
