// Tasks of polling officers, trustees and the stewards who oversee a vote.
import type { Task, Waiting } from '#personal/my-page';
import { createTaskListMapper } from '#web/tasks.ts';
import type { Visit } from '#web/visit.ts';
import { pollingView } from '../paper-votes.view.ts';
import { VOTING_STATES } from '../../proposal-state/proposal.ts';
import { currentVoteKey } from '../../protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { releaseKeyPath } from '../../privacy/pages/keys.ts';
import { loadStations, stationsPath } from './papers/station.ts';
import { objectionsPath } from './roll/open-roll.ts';

/** One task for each station where the reader has voters to mark or papers to count. */
async function officersTasks(visit: Visit, { batches }: Waiting): Promise<Task[]> {
  const words = visit.words.polling.tasks;
  const [{ proposal }, { station }] = await Promise.all([visit.read(protocolStatusView), visit.read(pollingView)]);
  const tasks: Task[] = [];
  for (const row of [...VOTING_STATES, 'canvass' as const].flatMap((state) => [...proposal.scan({ state })])) {
    if (station.count({ vote: currentVoteKey(row) }) === 0) continue;
    for (const { code, name, href, isMine, marked, papers } of await loadStations(visit, row)) {
      if (!isMine) continue;
      const task = { href, urgency: 'normal', title: words.station({ station: name, title: row.title }) } as const;
      if (row.state !== 'canvass')
        tasks.push({ ...task, kind: 'marks', action: words.mark, deadline: row.closesAt ?? undefined });
      else if (papers < marked || batches.some((one) => one.proposal === row.key && one.station === code))
        tasks.push({ ...task, kind: 'batches', action: words.count, deadline: row.canvassUntil ?? undefined });
    }
  }
  return tasks;
}

export async function pollingTasks(visit: Visit, waiting: Waiting): Promise<Task[]> {
  const { waits } = visit.words.today;
  const from = createTaskListMapper(visit, waiting);
  return [
    ...from('keys', 'high', ({ proposal, title, until }) => ({
      href: releaseKeyPath(proposal),
      title: waits.keys.title({ title }),
      deadline: until,
    })),
    ...from('objections', 'normal', ({ proposal }) => ({
      href: objectionsPath(proposal),
      title: waits.objections.title,
    })),
    ...(await officersTasks(visit, waiting)),
    ...from('stations', 'normal', ({ proposal, name }) => ({
      href: stationsPath(proposal),
      title: waits.stations.title({ name }),
    })),
  ];
}
