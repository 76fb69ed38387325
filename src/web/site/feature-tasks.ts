// Collects every feature's tasks, for the Today page and for the `/my-page` API.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { Instant } from '#kernel';
import type { Task, Waiting } from '#personal/my-page';
import type { TaskSource } from '#personal/my-page/task-source.service.ts';
import { reportTasks } from '#web/pages/chronicle/documentaries/tasks.ts';
import { neighboursTasks } from '#web/pages/chronicle/neighbours/tasks.ts';
import { withdrawnPictureTasks } from '#web/pages/chronicle/stories/tasks.ts';
import { endingKeyTasks } from '#web/pages/community/access-keys/tasks.ts';
import { peopleTasks } from '#web/pages/community/people/tasks.ts';
import { wrongPinTasks } from '#web/pages/community/phones/tasks.ts';
import { registerTasks } from '#web/pages/community/register/tasks.ts';
import { materialsTasks } from '#web/pages/custody/lots/tasks.ts';
import { settlementTasks } from '#web/pages/custody/paydays/debts/tasks.ts';
import { callTasks } from '#web/pages/defence/calls-for-help/tasks.ts';
import { incidentsTasks, emergencyNumberTasks, findingTasks } from '#web/pages/defence/incidents/tasks.ts';
import { responseTasks } from '#web/pages/defence/response/tasks.ts';
import { sabotageTasks } from '#web/pages/defence/sabotage/tasks.ts';
import { recorderTasks } from '#web/pages/governance/council-table/recorder-tasks.ts';
import { tableVoteTasks } from '#web/pages/governance/council-table/tasks.ts';
import { sponsorshipTasks } from '#web/pages/governance/deliberation/tasks.ts';
import { disputeTasks } from '#web/pages/governance/disputes/tasks.ts';
import { pollingTasks } from '#web/pages/governance/paper-votes/tasks.ts';
import { pollTasks } from '#web/pages/governance/polls/tasks.ts';
import { decisionsTasks } from '#web/pages/governance/proposals/tasks.ts';
import { proxyTasks } from '#web/pages/governance/room/proxy.tsx';
import { sessionsTasks } from '#web/pages/governance/sessions/tasks.ts';
import { caseTasks } from '#web/pages/history/cases/tasks.ts';
import { erasureTasks } from '#web/pages/personal/erasure/tasks.ts';
import { sortByUrgency, type JoinableTask, type ReadTasks } from '#web/task.ts';
import { Visits } from '#web/visits.ts';

/** Tasks that are equally urgent are shown in this order. */
const READERS: readonly ReadTasks[] = [
  sabotageTasks,
  sponsorshipTasks,
  pollTasks,
  decisionsTasks,
  pollingTasks,
  sessionsTasks,
  proxyTasks,
  tableVoteTasks,
  recorderTasks,
  materialsTasks,
  settlementTasks,
  peopleTasks,
  wrongPinTasks,
  endingKeyTasks,
  registerTasks,
  disputeTasks,
  caseTasks,
  incidentsTasks,
  findingTasks,
  emergencyNumberTasks,
  callTasks,
  responseTasks,
  withdrawnPictureTasks,
  reportTasks,
  neighboursTasks,
  erasureTasks,
];

/** All of the reader's tasks, the most urgent first. */
export const readTasks: ReadTasks = async (visit, waiting) => {
  const lists = await Promise.all(READERS.map(async (read) => read(visit, waiting)));
  return sortByUrgency(lists.flat());
};

@Injectable()
export class FeatureTasks implements TaskSource {
  constructor(private readonly visits: Visits) {}

  async tasksFor(request: FastifyRequest, position: number, now: Instant, waiting: Waiting): Promise<readonly Task[]> {
    const tasks = await readTasks(await this.visits.beginForApiRoute(request, position, now), waiting);
    return tasks.map(({ partOf: _partOf, sends: _sends, ...task }: JoinableTask) => task);
  }
}
