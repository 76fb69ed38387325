// A dashboard's query, with what every part of it needs to know about the community.
import { communityView, readCommunity } from '#community';
import { findFirstDayWithEntries, ledgerView, sumMeasure } from '#custody';
import type { Clearance } from '#defence/defence-log';
import { addDays, dayOf, divideIntoSteps, msOf, type Day, type Period, type Step } from '#kernel';
import type { ReadView } from '#runtime';
import type { DashboardQuery } from './dashboard.ts';
import { chooseStep, hasBegun } from './periods.ts';

export interface Scope extends DashboardQuery {
  readonly timeZone: string;
  readonly foundedOn: Day;
  readonly recordsFrom: Day;
  /** Like `recordsFrom`, but only if old sales were entered too. Imported tickets alone say nothing about sales. */
  readonly salesFrom: Day;
  readonly step: Step;
  /** Only those that have begun. */
  readonly steps: readonly Period[];
}

/** When the community and its records began. */
export async function readBeginning(read: ReadView, clearance: Clearance, today: Day) {
  const community = readCommunity(await read(communityView));
  const timeZone = community?.timeZone ?? 'UTC';
  const foundedOn = community ? dayOf(msOf(community.foundedAt), timeZone) : today;
  const ledger = clearance.totals ? await read(ledgerView) : undefined;
  const firstEntry = ledger && findFirstDayWithEntries(ledger);
  const recordsFrom = firstEntry !== undefined && firstEntry < foundedOn ? firstEntry : foundedOn;
  return { timeZone, foundedOn, recordsFrom, ledger };
}

/** @throws Rejection TooManyYears */
export async function readScope(read: ReadView, query: DashboardQuery): Promise<Scope> {
  const { period, today, clearance } = query;
  const step = chooseStep(period);
  const { timeZone, foundedOn, recordsFrom, ledger } = await readBeginning(read, clearance, today);
  const older = { from: recordsFrom, to: addDays(foundedOn, -1) };
  const hasOlderSales =
    ledger && recordsFrom < foundedOn && sumMeasure(ledger, 'passedOn', [older], {}).flat().length > 0;
  const salesFrom = hasOlderSales ? recordsFrom : foundedOn;
  const steps = divideIntoSteps(period, step).filter(({ from }) => hasBegun({ from, today }));
  return { ...query, timeZone, foundedOn, recordsFrom, salesFrom, step, steps };
}
