// A dashboard's query, with what every part of it needs to know about the community.
import { communityView, readCommunity } from '#community';
import { findFirstDayWithEntries, ledgerView, materialCustodyView } from '#custody';
import { dayOf, divideIntoSteps, msOf, type Day, type Period, type Step } from '#kernel';
import type { ReadView } from '../stories/index.ts';
import type { DashboardQuery } from './dashboard.ts';
import { chooseStep } from './periods.ts';
import { dashboardRejections } from './rejections.ts';

export interface Scope extends DashboardQuery {
  readonly timeZone: string;
  readonly foundedOn: Day;
  readonly recordsFrom: Day;
  readonly step: Step;
  readonly steps: readonly Period[];
}

/** @throws Rejection TooManyYears, UnknownSeriesFilter */
export async function readScope(read: ReadView, query: DashboardQuery): Promise<Scope> {
  const { period, today, material, clearance } = query;
  const step = chooseStep(period);
  if (material !== undefined && !(await read(materialCustodyView)).material.get(material))
    throw dashboardRejections.UnknownSeriesFilter({ material });
  const community = readCommunity(await read(communityView));
  const timeZone = community?.timeZone ?? 'UTC';
  const foundedOn = community ? dayOf(msOf(community.foundedAt), timeZone) : today;
  const firstEntry = clearance.totals ? findFirstDayWithEntries(await read(ledgerView)) : undefined;
  const recordsFrom = firstEntry !== undefined && firstEntry < foundedOn ? firstEntry : foundedOn;
  return { ...query, timeZone, foundedOn, recordsFrom, step, steps: divideIntoSteps(period, step) };
}
