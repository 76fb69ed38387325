// One measure over time, as flat rows that any charting tool can draw.
import { communityView } from '#community';
import { materialCustodyView } from '#custody';
import { listProtocolCourses, protocolStatusView } from '#governance';
import { addAmounts, countSteps, divideIntoSteps, STEPS, type Day, type Period, type Step, type Unit } from '#kernel';
import type { ReadView } from '../stories/index.ts';
import type { Clearance } from './clearance.ts';
import { definitionOf, DIMENSIONS, isMaterialMeasure, type Dimension, type Measure, type Part } from './measures.ts';
import { dashboardRejections, MOST_ROWS } from './rejections.ts';

export interface SeriesQuery extends Partial<Record<Dimension, string | undefined>> {
  readonly measure: Measure;
  readonly period: Period;
  readonly step: Step;
  readonly by?: Dimension | undefined;
}

export interface SeriesRow {
  readonly start: Day;
  readonly group: string | null;
  readonly name: string | null;
  readonly amount: string;
  readonly unit: Unit | null;
}

/** One line of a chart. Its amounts are keyed by the index of their step. */
interface Line extends Pick<SeriesRow, 'group' | 'unit'> {
  readonly amounts: Map<number, string>;
}

const usesDimension = (query: SeriesQuery, dimension: Dimension): boolean =>
  query.by === dimension || query[dimension] !== undefined;

/** @throws Rejection MeasureNotKeptThatWay, FigureNotPublic */
export function assertMayRead(query: SeriesQuery, clearance: Clearance): void {
  const { measure } = query;
  const { dimensions, needs } = definitionOf(measure);
  const asked = DIMENSIONS.find((one) => usesDimension(query, one) && !dimensions.includes(one));
  if (asked) throw dashboardRejections.MeasureNotKeptThatWay({ measure, asked, possible: dimensions });
  if (!clearance[usesDimension(query, 'party') ? 'everything' : needs])
    throw dashboardRejections.FigureNotPublic({ measure });
}

/** Looks up the names of materials, outside parties, or protocols and barriers that have been in force. */
export async function readNames(read: ReadView, dimension: Dimension): Promise<(key: string) => string | undefined> {
  if (dimension === 'protocol') {
    const courses = listProtocolCourses(await read(protocolStatusView));
    const enacted = courses.filter(({ phases }) => phases.some(({ kind }) => kind === 'in-force'));
    const titles = new Map(enacted.map(({ key, title }) => [key, title]));
    return (key) => titles.get(key);
  }
  const table = dimension === 'party' ? (await read(communityView)).party : (await read(materialCustodyView)).material;
  return (key) => table.get(key)?.name;
}

async function readLines(read: ReadView, query: SeriesQuery, steps: readonly Period[]): Promise<Line[]> {
  const { measure, by } = query;
  const filters = DIMENSIONS.filter((one) => query[one] !== undefined);
  const isWanted = (part: Part): boolean =>
    part.amount !== '0' && filters.every((one) => part[one]?.includes(query[one] as string));
  const lines = new Map<string, Line>();
  const partsBySteps = await definitionOf(measure).read(read, steps, usesDimension(query, 'party'));
  for (const [index, parts] of partsBySteps.entries()) {
    for (const { amount, unit = null, ...part } of parts.filter(isWanted)) {
      for (const group of by ? (part[by] ?? []) : [null]) {
        const key = `${group} ${unit}`;
        const line = lines.get(key) ?? { group, unit, amounts: new Map<number, string>() };
        lines.set(key, line);
        line.amounts.set(index, addAmounts(line.amounts.get(index) ?? '0', amount));
      }
    }
  }
  if (lines.size === 0 && !by)
    return [{ group: null, unit: isMaterialMeasure(measure) ? 'KGM' : null, amounts: new Map() }];
  return [...lines].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, line]) => line);
}

function assertFits({ period, step }: SeriesQuery, lines: readonly Line[]): void {
  const rowsAt = (one: Step): number => countSteps(period, one) * Math.max(lines.length, 1);
  if (rowsAt(step) <= MOST_ROWS) return;
  const stepThatFits = STEPS.find((one) => rowsAt(one) <= MOST_ROWS) ?? null;
  throw dashboardRejections.SeriesTooLong({ rows: rowsAt(step), most: MOST_ROWS, stepThatFits });
}

/** With more steps than this, the period is read as a whole first, so that a refusal costs little. */
const MANY_STEPS = 366;

/**
 * Does no access control: call `assertMayRead` first.
 * @throws Rejection SeriesTooLong
 */
export async function readSeries(read: ReadView, query: SeriesQuery): Promise<SeriesRow[]> {
  const { period, step, by } = query;
  if (countSteps(period, step) > MANY_STEPS) assertFits(query, await readLines(read, query, [period]));
  const steps = divideIntoSteps(period, step);
  const lines = await readLines(read, query, steps);
  assertFits(query, lines);
  const nameOf = by && (await readNames(read, by));
  const named = lines.map((line) => ({ ...line, name: line.group && (nameOf?.(line.group) ?? line.group) }));
  return steps.flatMap(({ from: start }, index) =>
    named.map(({ group, name, unit, amounts }) => ({ start, group, name, amount: amounts.get(index) ?? '0', unit })),
  );
}
