// Tasks of polling officers, trustees and the stewards who oversee a vote.
import type { Waiting, Task } from '#personal/my-page';
import { createTaskListMapper, type JoinableTask } from '#web/task.ts';
import type { Visit } from '#web/visit.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import { VOTING_STATES } from '#governance/proposal-state/proposal.ts';
import { currentVoteKey } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { releaseKeyPath } from '../privacy/keys.ts';
import { choiceInWords } from '../voting/voters.ts';
import { dependsOnStewards, entryPath, mayEnterBallots } from './entering/entering.ts';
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

const MAX_TASKS_PER_VOTE = 50;

/** Asks stewards to confirm the ballots that another steward has entered. */
async function enteringTasks(visit: Visit): Promise<JoinableTask[]> {
  if (!visit.viewer.roles.includes('steward')) return [];
  const tables = await visit.read(protocolStatusView);
  if (tables.unconfirmedBallot.count() === 0) return [];
  const words = visit.words.polling.entering;
  const votes = VOTING_STATES.flatMap((state) => [...tables.proposal.scan({ state })]);
  return votes
    .filter((row) => mayEnterBallots(visit, row))
    .flatMap((row) =>
      tables.unconfirmedBallot
        .list({ where: { vote: currentVoteKey(row) }, limit: MAX_TASKS_PER_VOTE })
        .rows.filter(
          ({ steward, voter }) => steward !== visit.viewer.person && dependsOnStewards(visit, tables, row, voter),
        )
        .map(({ steward, voter, choice }): JoinableTask => {
          const href = entryPath(row.key, voter);
          const heard = {
            steward: visit.capitalisedName(steward),
            name: visit.name(voter),
            choice: choiceInWords(visit, row, choice),
          };
          return {
            kind: 'ballotEntries',
            urgency: 'high',
            title: words.task({ ...heard, title: row.title }),
            action: words.confirm,
            href,
            deadline: row.closesAt ?? undefined,
            sends: { action: href, values: { choice } },
          };
        }),
    );
}

export async function pollingTasks(visit: Visit, waiting: Waiting): Promise<JoinableTask[]> {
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
    ...(await enteringTasks(visit)),
    ...from('stations', 'normal', ({ proposal, name }) => ({
      href: stationsPath(proposal),
      title: waits.stations.title({ name }),
    })),
  ];
}
