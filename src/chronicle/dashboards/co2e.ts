// Estimates the CO₂e avoided, from a period's amounts and the factors that held in it.
import {
  listFactorsOf,
  materialKey,
  quantityInUnit,
  sumByUnit,
  sumMaterials,
  type Amounts,
  type Factor,
  type FactorTables,
  type LedgerTables,
  type MaterialFigures,
} from '#custody';
import {
  addDays,
  multiplyAmounts,
  scaleInProportion,
  subtractAmounts,
  type Day,
  type Period,
  type Unit,
} from '#kernel';
import type { Co2e, Co2eEstimate, MaterialCo2e } from './dashboard.ts';
import { shareOf, sumIncoming, sumWasted, total } from './shares.ts';

function estimateSpan(amounts: Amounts | undefined, factor: Factor | undefined): Co2eEstimate {
  const [incoming, wasted] = amounts ? [sumIncoming(amounts), sumWasted(amounts)] : ['0', '0'];
  // Wasting older stock takes back credit, and getting back an older theft earns none. So periods never add up to more
  // than the whole.
  const counted = wasted.startsWith('-') ? incoming : subtractAmounts(incoming, wasted);
  return {
    counted,
    factor: factor?.amount ?? null,
    source: factor?.source ?? null,
    avoided: factor ? multiplyAmounts(counted, factor.amount) : null,
  };
}

const sumAvoided = (parts: readonly Co2eEstimate[]): string | null =>
  parts.every(({ avoided }) => avoided === null) ? null : total(parts.map(({ avoided }) => avoided));

export const inKilograms = (amount: string) => quantityInUnit('KGM', amount);

function joinSpans(parts: readonly Co2eEstimate[]): Co2eEstimate {
  const estimated = parts.filter(({ factor }) => factor !== null);
  const avoided = sumAvoided(parts);
  const weight = total(estimated.map(({ counted }) => counted));
  const mean =
    avoided !== null &&
    weight !== '0' &&
    scaleInProportion(inKilograms(avoided), inKilograms('1'), inKilograms(weight));
  return {
    counted: total(parts.map(({ counted }) => counted)),
    factor: mean ? mean.amount : null,
    source: [...new Set(estimated.map(({ source }) => source))].join('; ') || null,
    avoided,
  };
}

/** Returns a function that estimates one material from its figures for the period. */
export function createEstimate(ledger: LedgerTables, tables: FactorTables, period: Period) {
  const divide = (starts: readonly Day[]) => {
    const spans = starts.map((from, index) => ({ from, to: addDays(starts[index + 1] ?? addDays(period.to, 1), -1) }));
    const sums = sumMaterials(ledger, spans);
    return spans.map((span, index) => ({ span, sums: new Map(sums[index]?.map((one) => [materialKey(one), one])) }));
  };
  // A new table begins on the same day for most materials, so they share their spans.
  const divisions = new Map<string, ReturnType<typeof divide>>();
  return (whole: MaterialFigures): MaterialCo2e => {
    const factors = listFactorsOf(tables, whole.material).filter(({ unit }) => unit === whole.unit);
    const factorOn = (day: Day) => factors.findLast(({ from }) => from === null || from <= day);
    const later = factors.flatMap(({ from }) => (from !== null && period.from < from && from <= period.to ? from : []));
    if (later.length === 0) {
      const estimate = estimateSpan(whole, factorOn(period.from));
      return { ...estimate, parts: [{ from: period.from, to: period.to, ...estimate }] };
    }
    const spans = divisions.get(later.join()) ?? divide([period.from, ...later]);
    divisions.set(later.join(), spans);
    const parts = spans.map(({ span, sums }) => ({
      ...span,
      ...estimateSpan(sums.get(materialKey(whole)), factorOn(span.from)),
    }));
    return { ...joinSpans(parts), parts };
  };
}

export function sumCo2e(materials: readonly { readonly unit: Unit; readonly co2e: MaterialCo2e | null }[]): Co2e {
  const parts = materials.flatMap(({ unit, co2e }) => co2e?.parts.map((part) => ({ ...part, unit })) ?? []);
  const counting = parts.filter(({ counted }) => Number(counted) > 0);
  const lacking = counting.filter(({ factor }) => factor === null);
  const massOf = (some: typeof parts) => total(some.map(({ unit, counted }) => (unit === 'KGM' ? counted : '0')));
  return {
    avoided: sumAvoided(parts),
    withoutFactor: sumByUnit(lacking.map(({ counted, unit }) => ({ amount: counted, unit }))),
    shareWithoutFactor: shareOf(massOf(lacking), massOf(counting)),
  };
}
