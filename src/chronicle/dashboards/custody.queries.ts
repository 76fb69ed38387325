// The material half of the dashboard: what came and went, and who holds the rest.
import {
  completeAmounts,
  factorsView,
  FIGURE_UNITS,
  ledgerView,
  materialCustodyView,
  sumByUnit,
  sumChanges,
  sumMaterials,
  sumMeasure,
  materialKey,
  type Amounts,
  type LedgerTables,
  type MaterialFigures,
} from '#custody';
import type { ProtocolCourse } from '#governance';
import { UNITS, type Period, type Unit } from '#kernel';
import type { ReadView } from '../stories/index.ts';
import type { CustodyShown, CustodyTotals, ForMembers, Masses, MaterialCo2e, ShownAmounts } from './dashboard.ts';
import { readHolders } from './holders.queries.ts';
import { periodBefore } from './periods.ts';
import { createProtectionLookup } from './protection.ts';
import type { Scope } from './scope.ts';
import { computeShares, estimateMaterialCo2e, sumCo2e, total } from './shares.ts';

const WITHHELD: Readonly<Record<ForMembers, null>> = {
  received: null,
  found: null,
  passedOn: null,
  used: null,
  recovered: null,
  destroyed: null,
  lost: null,
  stolen: null,
  disposed: null,
  usedHere: null,
  lostOrStolen: null,
};

function sumMasses({ clearance }: Pick<Scope, 'clearance'>, materials: readonly MaterialFigures[], unit: Unit): Masses {
  const rows = materials.filter((one) => one.unit === unit);
  const amounts = completeAmounts(total(rows.map(({ stockAtStart }) => stockAtStart)), sumChanges(rows));
  return clearance.everything
    ? { ...amounts, ...computeShares(amounts) }
    : { ...amounts, ...WITHHELD, keptHere: null, diverted: null };
}

/** Joins each material's steps into its figures for the whole period. */
function joinSteps(steps: readonly (readonly MaterialFigures[])[]) {
  const byKey = steps.map((step) => new Map(step.map((one) => [materialKey(one), one])));
  return [...Map.groupBy(steps.flat(), materialKey)].map(([key, rows]) => {
    const { material, unit } = rows[0] as MaterialFigures;
    const stockBySteps = byKey.map((step) => step.get(key)?.inStock ?? '0');
    const amounts: Amounts = completeAmounts(byKey[0]?.get(key)?.stockAtStart ?? '0', sumChanges(rows));
    return Object.assign({ material, unit }, amounts, { stockBySteps });
  });
}

const largestFirst = (a: MaterialFigures, b: MaterialFigures): number =>
  UNITS.indexOf(a.unit) - UNITS.indexOf(b.unit) ||
  Number(b.takenIn) - Number(a.takenIn) ||
  Number(b.inStock) - Number(a.inStock) ||
  (a.material < b.material ? -1 : 1);

export type StockInUnit = ShownAmounts & { readonly unit: Unit };

export interface StockShown {
  /** One for each unit that has any figure. */
  readonly totals: readonly StockInUnit[];
  readonly materials: readonly (StockInUnit & { readonly material: string })[];
}

/** Only the terms of the equation, for a period of any length. */
export function sumStock(ledger: LedgerTables, scope: Pick<Scope, 'period' | 'material' | 'clearance'>): StockShown {
  const materials = sumMaterials(ledger, [scope.period], scope).flat().toSorted(largestFirst);
  const units = FIGURE_UNITS.filter((unit) => materials.some((one) => one.unit === unit));
  return {
    totals: units.map((unit) => ({ unit, ...sumMasses(scope, materials, unit) })),
    materials: materials.map((one) => ({ ...one, ...(!scope.clearance.everything && WITHHELD) })),
  };
}

type Estimate = (of: MaterialFigures) => MaterialCo2e;

/** Undefined for a reader who may not see the terms of the estimate. */
async function readEstimate(read: ReadView, { clearance }: Scope): Promise<Estimate | undefined> {
  if (!clearance.everything) return undefined;
  const { factor } = await read(factorsView);
  return (of) => estimateMaterialCo2e(of, factor.get(materialKey(of)));
}

const sumTotals = (scope: Scope, materials: readonly MaterialFigures[], unit: Unit, estimate?: Estimate) => ({
  ...sumMasses(scope, materials, unit),
  intake: sumByUnit(materials.map((one) => ({ amount: one.takenIn, unit: one.unit }))),
  co2e: estimate ? sumCo2e(materials.map((one) => ({ unit: one.unit, ...estimate(one) }))) : null,
});

/** The totals of another period, to compare with. */
export async function readCustodyTotals(
  read: ReadView,
  scope: Scope,
  period: Period,
  unit: Unit,
): Promise<CustodyTotals> {
  const materials = sumMaterials(await read(ledgerView), [period], scope).flat();
  return sumTotals(scope, materials, unit, await readEstimate(read, scope));
}

export async function readCustody(
  read: ReadView,
  scope: Scope,
  courses: readonly ProtocolCourse[],
): Promise<CustodyShown> {
  const { period, steps, today, material, clearance } = scope;
  const [ledger, custody, estimate, holdersOf] = await Promise.all([
    read(ledgerView),
    read(materialCustodyView),
    readEstimate(read, scope),
    clearance.everything && period.to >= today ? readHolders(read) : () => ({ holders: null, lent: null }),
  ]);
  const sums = sumMaterials(ledger, steps, scope);
  const materials = joinSteps(sums).toSorted(largestFirst);
  const unit = (material !== undefined && materials[0]?.unit) || 'KGM';
  const before = periodBefore(period);
  const sumIntakeBefore = () => sumMeasure(ledger, 'takenIn', [before], { material, unit }).flat()[0]?.amount ?? '0';
  const protecting = createProtectionLookup(scope, courses);
  return {
    unit,
    ...sumTotals(scope, materials, unit, estimate),
    bySteps: sums.map((step) => sumMasses(scope, step, unit)),
    before: scope.foundedOn <= before.from && period.to <= today ? { ...before, takenIn: sumIntakeBefore() } : null,
    materials: materials.map((one) => ({
      ...one,
      ...(!clearance.everything && WITHHELD),
      name: custody.material.get(one.material)?.name ?? one.material,
      ...holdersOf(one),
      protectedBy: protecting(one.material),
      co2e: estimate?.(one) ?? null,
    })),
  };
}
