// The dashboard's public figures as they stand, which stories quote and live pages count from.
import { ledgerView, materialCustodyView } from '#custody';
import { defenceLogView, type Clearance } from '#defence/defence-log';
import { ALL_TIME, LAST_DAY, type Period } from '#kernel';
import type { ReadView } from '#runtime';
import { sumStock } from './custody.queries.ts';
import { countAll, countKept, readRefusals } from './refusals.queries.ts';
import { readBeginning } from './scope.ts';

const TOTALS_ONLY: Clearance = { everything: false, names: false, totals: true, outflows: false, decisions: false };

export type FiguresSoFar = Awaited<ReturnType<typeof readFiguresSoFar>>;

/** Does no access control. Check that the charter makes totals public before showing them to a visitor. */
export async function readFiguresSoFar(read: ReadView, period: Period = ALL_TIME) {
  const [ledger, { material }, defence, { recordsFrom }] = await Promise.all([
    read(ledgerView),
    read(materialCustodyView),
    read(defenceLogView),
    readBeginning(read, TOTALS_ONLY, LAST_DAY),
  ]);
  const { totals, materials } = sumStock(ledger, { period, clearance: TOTALS_ONLY });
  const refusals = readRefusals(defence, {}, [period]);
  return {
    from: recordsFrom,
    totals,
    materials: materials.map((one) => ({ ...one, name: material.get(one.material)?.name ?? one.material })),
    kept: countKept(refusals),
    blockedOffers: countAll(refusals.flatMap(({ offers }) => offers)),
  };
}
