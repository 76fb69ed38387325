// Reads the figures of periods from the ledger's sums. A read costs by the number of steps and materials, however many
// entries they have.
import { addAmounts, addDays, FIRST_DAY, subtract, isInPeriod, type Day, type Period, type Unit } from '#kernel';
import { listDaysWithEntries } from './calendar.rows.ts';
import { quantityInUnit } from './entries.ts';
import { LATEST, SPANS, sumKey } from './figures.rows.ts';
import {
  FIGURE_UNITS,
  GAINS,
  LOSSES,
  NO_CHANGES,
  STOCK_CHANGES,
  type MaterialFigures,
  type WentOut,
} from './figures.ts';
import type { LedgerTables } from './ledger.view.ts';

/** The fewest spans that contain exactly the days from index `start` up to, but not including, `end`. */
function coverWithSpans(days: readonly Day[], start: number, end: number, [spanOf, ...shorter] = SPANS): string[] {
  if (start >= end || !spanOf) return [];
  const overhanging = [days[start - 1], days[end]].map((day) => day && spanOf(day));
  const spans = days.slice(start, end).map(spanOf);
  const fits = (span: string) => !overhanging.includes(span);
  const [first, after] = [spans.findIndex(fits), spans.findLastIndex(fits) + 1];
  if (first === -1) return coverWithSpans(days, start, end, shorter);
  return [
    ...coverWithSpans(days, start, start + first, shorter),
    ...new Set(spans.slice(first, after)),
    ...coverWithSpans(days, start + after, end, shorter),
  ];
}

/** The spans to read for each period. The periods must be in order. */
function findSpans(ledger: LedgerTables, periods: readonly Period[]): string[][] {
  const days = listDaysWithEntries(ledger);
  const latest = ledger.latest.get(LATEST)?.day;
  let next = 0;
  const skipWhile = (isPassed: (day: Day) => boolean): number => {
    for (let day = days[next]; day !== undefined && isPassed(day); day = days[next]) next += 1;
    return next;
  };
  return periods.map(({ from, to }) => {
    const start = skipWhile((day) => day < from);
    const end = skipWhile((day) => day <= to);
    const spans = coverWithSpans(days, start, end);
    // The latest day is not in its longer spans yet.
    return latest && isInPeriod(latest, { from, to }) && !spans.includes(latest) ? [...spans, latest] : spans;
  });
}

/** Most figures are zero, and exact arithmetic is slow. */
const minus = (unit: Unit, a: string, b: string): string =>
  b === '0' ? a : subtract(quantityInUnit(unit, a), quantityInUnit(unit, b)).amount;

type RunningFigures = { -readonly [Figure in keyof MaterialFigures]: MaterialFigures[Figure] };

const keyOf = ({ material, unit }: Record<'material' | 'unit', string>): string => `${material} ${unit}`;

const startFigures = (material: string, unit: Unit, stock: string): RunningFigures => ({
  material,
  unit,
  stockAtStart: stock,
  ...NO_CHANGES,
  inStock: stock,
});

const hasAnyFigure = (figures: MaterialFigures): boolean =>
  figures.inStock !== '0' || STOCK_CHANGES.some((measure) => figures[measure] !== '0');

export interface FigureFilter {
  readonly material?: string | undefined;
  readonly unit?: string | undefined;
}

const matches = (row: Record<'material' | 'unit', string>, { material, unit }: FigureFilter): boolean =>
  (material ?? row.material) === row.material && (unit ?? row.unit) === row.unit;

function readSums({ sum }: LedgerTables, span: string, filter: FigureFilter) {
  const { material } = filter;
  const rows =
    material === undefined
      ? [...sum.scan({ span })]
      : FIGURE_UNITS.flatMap((unit) => sum.get(sumKey(span, material, unit)) ?? []);
  return rows.filter((row) => matches(row, filter));
}

function sumStep(sums: ReturnType<typeof readSums>, before: readonly MaterialFigures[]) {
  const step = new Map(before.map((one) => [keyOf(one), startFigures(one.material, one.unit, one.inStock)]));
  for (const row of sums) {
    const figures = step.get(keyOf(row)) ?? startFigures(row.material, row.unit, '0');
    for (const measure of STOCK_CHANGES) figures[measure] = addAmounts(figures[measure], row[measure]);
    for (const gain of GAINS) figures.inStock = addAmounts(figures.inStock, row[gain]);
    for (const loss of LOSSES) figures.inStock = minus(row.unit, figures.inStock, row[loss]);
    step.set(keyOf(row), figures);
  }
  const shown = [...step.values()].filter(hasAnyFigure);
  // The materials of the step before are in order already.
  return step.size === before.length ? shown : shown.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

/**
 * The figures of each step, by material code. A material is left out of a step in which all its figures are zero. Steps
 * without entries that follow each other share one list.
 * @param steps periods that follow each other without a gap
 */
export function sumMaterials(
  ledger: LedgerTables,
  steps: readonly Period[],
  filter: FigureFilter = {},
): MaterialFigures[][] {
  if (!steps[0]) return [];
  const earlier = { from: FIRST_DAY, to: addDays(steps[0].from, -1) };
  const figures: MaterialFigures[][] = [];
  let wasEmpty = false;
  for (const spans of findSpans(ledger, [earlier, ...steps])) {
    const [sums, before] = [spans.flatMap((span) => readSums(ledger, span, filter)), figures.at(-1) ?? []];
    figures.push(wasEmpty && sums.length === 0 ? before : sumStep(sums, before));
    wasEmpty = sums.length === 0;
  }
  return figures.slice(1);
}

/** Each step's `wentOut`, by outside party. */
export function sumWentOutByParty(
  ledger: LedgerTables,
  steps: readonly Period[],
  filter: FigureFilter = {},
): WentOut[][] {
  return findSpans(ledger, steps).map((spans) => {
    const step = new Map<string, WentOut>();
    for (const row of spans.flatMap((span) => [...ledger.wentOut.scan({ span })])) {
      if (!matches(row, filter)) continue;
      const key = `${row.party} ${keyOf(row)}`;
      const amount = addAmounts(step.get(key)?.amount ?? '0', row.amount);
      step.set(key, { party: row.party, material: row.material, unit: row.unit, amount });
    }
    return [...step.values()].filter(({ amount }) => amount !== '0');
  });
}
