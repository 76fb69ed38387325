// The material half of the dashboard: what came and went, and who holds the rest.
import {
  completeAmounts,
  factorsView,
  FIGURE_UNITS,
  ledgerView,
  materialCustodyView,
  sumBetween,
  sumByUnit,
  sumChanges,
  sumMaterials,
  sumMeasure,
  materialKey,
  type Amounts,
  type LedgerTables,
  type MaterialFigures,
  type FigureFilter,
  type Moments,
} from '#custody';
import type { ProtocolCourse } from '#governance';
import { UNITS, type Period, type Unit } from '#kernel';
import type { ReadView } from '#runtime';
import { createEstimate, sumCo2e } from './co2e.ts';
import type { CustodyShown, CustodyTotals, Masses, MaterialCo2e, ShownAmounts, Withheld } from './dashboard.ts';
import { readHolders } from './holders.queries.ts';
import { cutAtToday, periodBefore } from './periods.ts';
import { createProtectionLookup } from './protection.ts';
import type { Scope } from './scope.ts';
import { computeShares, total } from './shares.ts';

const WITHHELD: Readonly<Record<Withheld, null>> = {
  found: null,
  openingStock: null,
  otherFinds: null,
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
  return clearance.outflows
    ? { ...amounts, ...computeShares(amounts) }
    : { ...amounts, ...WITHHELD, keptHere: null, diverted: null, divertedAmount: null };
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

/** Only the terms of the equation, for a time of any length. */
export function sumStock(
  ledger: LedgerTables,
  scope: Pick<Scope, 'period' | 'clearance'> & FigureFilter & Moments,
): StockShown {
  const { period, since, until } = scope;
  const materials = sumBetween(ledger, { ...period, since, until }, scope).toSorted(largestFirst);
  const units = FIGURE_UNITS.filter((unit) => materials.some((one) => one.unit === unit));
  return {
    totals: units.map((unit) => ({ unit, ...sumMasses(scope, materials, unit) })),
    materials: materials.map((one) => ({ ...one, ...(!scope.clearance.outflows && WITHHELD) })),
  };
}

export interface PeriodFigures extends CustodyTotals, Pick<StockShown, 'materials'> {}

type Estimated = MaterialFigures & { readonly co2e: MaterialCo2e | null };

/** The estimate is null for a reader who may not see its terms. */
async function withCo2e<T extends MaterialFigures>(
  read: ReadView,
  scope: Pick<Scope, 'clearance'>,
  period: Period,
  materials: readonly T[],
) {
  const estimate = scope.clearance.outflows && createEstimate(await read(ledgerView), await read(factorsView), period);
  return materials.map((one) => ({ ...one, co2e: estimate ? estimate(one) : null }));
}

const sumTotals = (scope: Pick<Scope, 'clearance'>, materials: readonly Estimated[], unit: Unit) => ({
  ...sumMasses(scope, materials, unit),
  intake: sumByUnit(materials.map((one) => ({ amount: one.takenIn, unit: one.unit }))),
  co2e: scope.clearance.outflows ? sumCo2e(materials) : null,
});

/** The totals of another period, to compare with. */
export async function readCustodyTotals(
  read: ReadView,
  scope: Scope,
  period: Period,
  unit: Unit,
): Promise<CustodyTotals> {
  const materials = sumMaterials(await read(ledgerView), [period], scope).flat();
  return sumTotals(scope, await withCo2e(read, scope, period, materials), unit);
}

/** A period's totals by weight, and each material's terms. It reads far less than a dashboard. */
export async function readPeriodFigures(
  read: ReadView,
  scope: Pick<Scope, 'period' | 'clearance'>,
): Promise<PeriodFigures> {
  const materials = await withCo2e(
    read,
    scope,
    scope.period,
    sumMaterials(await read(ledgerView), [scope.period]).flat(),
  );
  return {
    ...sumTotals(scope, materials, 'KGM'),
    materials: materials.map(({ co2e: _co2e, ...one }) => ({ ...one, ...(!scope.clearance.outflows && WITHHELD) })),
  };
}

export async function readCustody(
  read: ReadView,
  scope: Scope,
  courses: readonly ProtocolCourse[],
): Promise<CustodyShown> {
  const { period, steps, today, material, clearance } = scope;
  const [ledger, custody, holdersOf] = await Promise.all([
    read(ledgerView),
    read(materialCustodyView),
    clearance.everything && period.to >= today ? readHolders(read) : () => ({ holders: null, lent: null }),
  ]);
  const sums = sumMaterials(ledger, steps, scope);
  const soFar = cutAtToday(period, today) ?? period;
  const materials = await withCo2e(read, scope, soFar, joinSteps(sums).toSorted(largestFirst));
  const unit = (material !== undefined && materials[0]?.unit) || 'KGM';
  const before = periodBefore(period);
  const sumIntakeBefore = () => sumMeasure(ledger, 'takenIn', [before], { material, unit }).flat()[0]?.amount ?? '0';
  const protecting = createProtectionLookup(scope, courses);
  return {
    unit,
    ...sumTotals(scope, materials, unit),
    bySteps: sums.map((step) => sumMasses(scope, step, unit)),
    before: scope.foundedOn <= before.from && period.to <= today ? { ...before, takenIn: sumIntakeBefore() } : null,
    materials: materials.map((one) => ({
      ...one,
      ...(!clearance.outflows && WITHHELD),
      name: custody.material.get(one.material)?.name ?? one.material,
      ...holdersOf(one),
      protectedBy: protecting(one.material),
    })),
  };
}
