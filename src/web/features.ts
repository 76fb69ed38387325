// Every feature's pages and tasks.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { Instant } from '#kernel';
import { sortByUrgency, type Task, type TaskSource, type Waiting } from '#personal/my-page';
import { charterPages } from '#community/charter/pages/pages.ts';
import { decisionsPages } from '#governance/proposals/pages/pages.ts';
import { defencePages } from '#defence/defence-log/pages/pages.ts';
import type { FeaturePages } from './feature-pages.ts';
import { foundingPages } from '#community/charter/pages/founding/pages.ts';
import { guardiansPages } from '#governance/enactment/pages/pages.ts';
import { materialsPages } from '#custody/lots/pages/pages.ts';
import { peoplePages } from '#community/people/pages/pages.ts';
import { pollingPages } from '#governance/polling/pages/pages.ts';
import { proposingPages } from '#governance/proposals/pages/proposing/pages.ts';
import { registerPages } from '#community/register/pages/pages.ts';
import { sessionsPages } from '#governance/sessions/pages/pages.ts';
import { recordPages } from '#history/record/pages/pages.ts';
import { proofsPages } from '#history/proofs/pages/pages.ts';
import { disputesPages } from '#governance/disputes/pages/pages.ts';
import { casesPages } from '#history/cases/pages/pages.ts';
import { caseFilesPages } from '#history/case-files/pages/pages.ts';
import { incidentsPages } from '#defence/incidents/pages/pages.ts';
import { callsForHelpPages } from '#defence/calls-for-help/pages/pages.ts';
import { gatheringsPages } from '#defence/gatherings/pages/pages.ts';
import { siphoningPages } from '#defence/siphoning/pages/pages.ts';
import { networkPages } from '#defence/network/pages/pages.ts';
import { alertsPages } from '#personal/alerts/pages/pages.ts';
import { responsePages } from '#defence/response/pages/pages.ts';
import { mediaPages } from '#chronicle/media/pages/pages.ts';
import { storiesPages } from '#chronicle/stories/pages/pages.ts';
import { livePages } from '#chronicle/live/pages/pages.ts';
import { documentariesPages } from '#chronicle/documentaries/pages/pages.ts';
import { adoptionPages } from '#chronicle/adoption/pages/pages.ts';
import { neighboursPages } from '#chronicle/neighbours/pages/pages.ts';
import { erasurePages } from '#personal/erasure/pages/pages.ts';
import { Visit } from './visit.ts';
import { Visits } from './visits.ts';

/** Tasks that are equally urgent keep this order. */
export const FEATURES: readonly FeaturePages[] = [
  defencePages,
  proposingPages,
  decisionsPages,
  pollingPages,
  guardiansPages,
  sessionsPages,
  materialsPages,
  peoplePages,
  registerPages,
  charterPages,
  recordPages,
  proofsPages,
  disputesPages,
  casesPages,
  caseFilesPages,
  incidentsPages,
  callsForHelpPages,
  gatheringsPages,
  siphoningPages,
  networkPages,
  alertsPages,
  responsePages,
  mediaPages,
  storiesPages,
  livePages,
  documentariesPages,
  adoptionPages,
  neighboursPages,
  erasurePages,
  foundingPages,
];

export async function collectTasks(visit: Visit, waiting: Waiting): Promise<Task[]> {
  const lists = await Promise.all(FEATURES.map(async ({ tasks }) => tasks?.(visit, waiting) ?? []));
  return sortByUrgency(lists.flat());
}

/** Supplies the `/my-page` API with the same tasks that Today shows. */
@Injectable()
export class FeatureTasks implements TaskSource {
  constructor(private readonly visits: Visits) {}

  async tasksFor(request: FastifyRequest, position: number, now: Instant, waiting: Waiting): Promise<readonly Task[]> {
    return collectTasks(await this.visits.beginForApiRoute(request, position, now), waiting);
  }
}
