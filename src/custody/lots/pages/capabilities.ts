// Combines the pages of custody's sub-features, with the most used first.
import type { CustodyTables, LotRow } from '#custody';
import type { Task } from '#personal/my-page';
import { casesOnLots } from '#history/cases/pages/on-subject.tsx';
import { holdOnLot } from '#defence/response/pages/on-lot.tsx';
import type { Visit } from '#web/visit.ts';
import type { Link, LotParts } from './custody-pages.ts';
import { salesPages } from '../../sales/pages/pages.tsx';
import { intakePages } from '../../intake/pages/pages.ts';
import { correctionsPages } from '../../corrections/pages/pages.ts';
import { handoversPages } from '../../handovers/pages/pages.ts';
import { ticketsPages } from '../../tickets/pages/pages.ts';
import { heapsPages } from '../../heaps/pages/pages.ts';
import { countsPages } from '../../counts/pages/pages.ts';
import { containersPages } from '../../containers/pages/pages.ts';
import { runsPages } from '../../runs/pages/pages.ts';
import { ledgerPages } from '../../ledger/pages/pages.ts';
import { namesPages } from '../../names/pages/pages.ts';
import { reportsPages } from '../../limits/pages/pages.tsx';

const ALL = [
  salesPages,
  intakePages,
  correctionsPages,
  handoversPages,
  ticketsPages,
  heapsPages,
  countsPages,
  containersPages,
  runsPages,
  ledgerPages,
  namesPages,
  reportsPages,
  casesOnLots,
];

export const custodyRoutes = ALL.flatMap(({ routes }) => routes);

export const custodyLinks = (visit: Visit): Link[] => ALL.flatMap(({ links }) => links?.(visit) ?? []);

export async function custodyTasks(visit: Visit): Promise<Task[]> {
  if (visit.isPast || visit.viewer.person === undefined) return [];
  return (await Promise.all(ALL.map(async ({ tasks }) => tasks?.(visit) ?? []))).flat();
}

/** Sub-features whose actions are hidden while a lot is on hold, because they would be rejected. */
const STOPPED_BY_HOLD = [
  salesPages,
  intakePages,
  correctionsPages,
  handoversPages,
  heapsPages,
  containersPages,
  runsPages,
];

export async function loadLotPageParts(visit: Visit, lot: LotRow, tables: CustodyTables): Promise<LotParts[]> {
  const hold = await holdOnLot(visit, lot);
  const parts = ALL.map(async (pages) => {
    const part = (await pages.onLot?.(visit, lot, tables)) ?? {};
    return hold && STOPPED_BY_HOLD.includes(pages) ? { ...part, acts: [] } : part;
  });
  return [hold ?? {}, ...(await Promise.all(parts))];
}
