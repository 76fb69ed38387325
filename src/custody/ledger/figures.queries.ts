// Reads the figures of periods from the ledger's sums. A read costs by the number of steps and materials, however many
// entries they have.
import { addAmounts, addDays, FIRST_DAY, isInPeriod, type Day, type Period, type Quantity } from '#kernel';
import { listDaysWithEntries } from './calendar.rows.ts';
import { LATEST, SPANS, sumKey } from './figures.rows.ts';
import {
  amountOf,
  completeAmounts,
  FIGURE_UNITS,
  materialKey,
  STOCK_CHANGES,
  sumChanges,
  type MaterialFigures,
  type MaterialMeasure,
  type PartyFigure,
} from './figures.ts';
import type { LedgerTables } from './ledger.view.ts';

/** The fewest spans that contain exactly the days from index `start` up to, but not including, `end`. */
function coverWithSpans(days: readonly Day[], start: number, end: number, [spanOf, ...shorter] = SPANS): string[] {
  if (start >= end || !spanOf) return [];
  const overhanging = [days[start - 1], days[end]].map((day) => day && spanOf(day));
  const spans = days.slice(start, end).map(spanOf);
  const fits = (span: string) => !overhanging.includes(span);
  const first = spans.findIndex(fits);
  const after = spans.findLastIndex(fits) + 1;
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

export const hasAnyFigure = (figures: MaterialFigures): boolean =>
  figures.inStock !== '0' || STOCK_CHANGES.some((measure) => figures[measure] !== '0');

export interface FigureFilter {
  readonly material?: string | undefined;
  /** Applies only without `material`. */
  readonly materials?: readonly string[] | undefined;
  readonly unit?: string | undefined;
}

/** One material is read by its key, which is cheaper than a list. */
export function toFigureFilter(materials: readonly string[] | 'all'): FigureFilter {
  if (materials === 'all') return {};
  return materials.length === 1 ? { material: materials[0] } : { materials };
}

export const matchesFilter = (row: Record<'material' | 'unit', string>, filter: FigureFilter): boolean =>
  (filter.material === undefined
    ? (filter.materials?.includes(row.material) ?? true)
    : filter.material === row.material) && (filter.unit ?? row.unit) === row.unit;

function readSums({ sum }: LedgerTables, span: string, filter: FigureFilter) {
  const { material } = filter;
  const rows =
    material === undefined
      ? [...sum.scan({ span })]
      : FIGURE_UNITS.flatMap((unit) => sum.get(sumKey(span, material, unit)) ?? []);
  return rows.filter((row) => matchesFilter(row, filter));
}

/** Tells whether any entry counts on a day. A year, month or week without one is looked up only once. */
export function createDayCheck(ledger: LedgerTables, filter: FigureFilter): (day: Day) => boolean {
  const latest = ledger.latest.get(LATEST)?.day;
  const known = new Map<string, boolean>();
  const hasSums = (span: string): boolean => {
    const has = known.get(span) ?? readSums(ledger, span, filter).length > 0;
    known.set(span, has);
    return has;
  };
  return (day) => day === latest || SPANS.every((spanOf) => hasSums(spanOf(day)));
}

function sumStep(sums: ReturnType<typeof readSums>, before: readonly MaterialFigures[]): MaterialFigures[] {
  const stocks = new Map(before.map((one) => [materialKey(one), one.inStock]));
  const changes = Map.groupBy(sums, materialKey);
  return [...new Map([...before, ...sums].map((one) => [materialKey(one), one]))]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, { material, unit }]) => ({
      material,
      unit,
      ...completeAmounts(stocks.get(key) ?? '0', sumChanges(changes.get(key) ?? [])),
    }))
    .filter(hasAnyFigure);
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
    const sums = spans.flatMap((span) => readSums(ledger, span, filter));
    const before = figures.at(-1) ?? [];
    figures.push(wasEmpty && sums.length === 0 ? before : sumStep(sums, before));
    wasEmpty = sums.length === 0;
  }
  return figures.slice(1);
}

/** One sum for each unit that has any, kilograms first. */
export const sumByUnit = (parts: readonly Quantity[]): Quantity[] =>
  FIGURE_UNITS.map((unit) => ({
    unit,
    amount: parts.reduce((sum, part) => (part.unit === unit ? addAmounts(sum, part.amount) : sum), '0'),
  })).filter(({ amount }) => amount !== '0');

/**
 * What each period adds to one measure, by unit. This is cheaper than all figures, which need the opening stock.
 * @param periods in order
 */
export const sumMeasure = (
  ledger: LedgerTables,
  measure: MaterialMeasure,
  periods: readonly Period[],
  filter: FigureFilter,
): Quantity[][] =>
  findSpans(ledger, periods).map((spans) =>
    sumByUnit(
      spans
        .flatMap((span) => readSums(ledger, span, filter))
        .map((row) => ({ unit: row.unit, amount: amountOf(measure, row) })),
    ),
  );

/** Each step's figures of a measure of trade, by outside party. */
export function sumTradeByParty(
  ledger: LedgerTables,
  measure: MaterialMeasure,
  steps: readonly Period[],
  filter: FigureFilter = {},
): PartyFigure[][] {
  return findSpans(ledger, steps).map((spans) => {
    const step = new Map<string, PartyFigure>();
    for (const row of spans.flatMap((span) => [...ledger.trade.scan({ span })])) {
      if (!matchesFilter(row, filter)) continue;
      const key = `${row.party} ${materialKey(row)}`;
      const amount = addAmounts(step.get(key)?.amount ?? '0', amountOf(measure, { [row.measure]: row.amount }));
      step.set(key, { party: row.party, material: row.material, unit: row.unit, amount });
    }
    return [...step.values()].filter(({ amount }) => amount !== '0');
  });
}

/** The first day on which anything happened to material. Imported loads can be older than the community. */
export const findFirstDayWithEntries = (ledger: LedgerTables): Day | undefined => listDaysWithEntries(ledger)[0];
