// One measure over time, as flat rows that any charting tool can draw.
import { communityView, countedAs, readCommunity, type CommunityTables } from '#community';
import { materialCustodyView } from '#custody';
import type { Clearance } from '#defence/defence-log';
import { listProtocolCourses, protocolStatusView, listInForce } from '#governance';
import { addAmounts, countSteps, divideIntoSteps, STEPS, type Day, type Period, type Step, type Unit } from '#kernel';
import type { ReadView } from '#runtime';
import {
  COMMUNITY_GROUP,
  definitionOf,
  DIMENSIONS,
  isMaterialMeasure,
  mapSteps,
  type Dimension,
  type Measure,
  type Part,
} from './measures.ts';
import { cutAtToday } from './periods.ts';
import { dashboardRejections, MAX_ROWS } from './rejections.ts';

export interface SeriesQuery extends Partial<Record<Dimension, string | undefined>>, Pick<Clearance, 'includes'> {
  readonly measure: Measure;
  readonly period: Period;
  readonly today: Day;
  readonly step: Step;
  readonly by?: Dimension | undefined;
  readonly unit?: Unit | undefined;
}

export interface SeriesRow {
  readonly start: Day;
  readonly group: string | null;
  readonly name: string | null;
  /** Null for a rate of nothing. */
  readonly amount: string | null;
  readonly unit: Unit | null;
}

/** One line of a chart, with an amount for each step. */
interface Line extends Pick<SeriesRow, 'group' | 'unit'> {
  readonly amountAt: (step: number) => string | null;
}

const usesDimension = (query: SeriesQuery, dimension: Dimension): boolean =>
  query.by === dimension || query[dimension] !== undefined;

/** @throws Rejection MeasureNotKeptThatWay, FigureNotPublic */
export function assertMayRead(query: SeriesQuery, clearance: Clearance): void {
  const { measure } = query;
  const { dimensions, needs } = definitionOf(measure);
  const asked =
    query.unit && !isMaterialMeasure(measure)
      ? 'unit'
      : DIMENSIONS.find((one) => usesDimension(query, one) && !dimensions.includes(one));
  if (asked) throw dashboardRejections.MeasureNotKeptThatWay({ measure, asked, possible: dimensions });
  if (!clearance[usesDimension(query, 'party') ? 'everything' : needs])
    throw dashboardRejections.FigureNotPublic({ measure });
}

/** Looks up the names of materials, outside parties, or protocols and barriers that have been in force. */
async function readNames(read: ReadView, dimension: Dimension): Promise<(key: string) => string | undefined> {
  if (dimension === 'protocol') {
    const courses = listProtocolCourses(await read(protocolStatusView));
    const enacted = courses.filter((course) => listInForce(course).length > 0);
    const titles = new Map(enacted.map(({ key, title }) => [key, title]));
    return (key) => titles.get(key);
  }
  if (dimension === 'material') {
    const { material } = await read(materialCustodyView);
    return (key) => material.get(key)?.name;
  }
  const people = await read(communityView);
  return (key) => {
    if (key === COMMUNITY_GROUP) return readCommunity(people)?.name;
    const party = people.party.get(key);
    return party?.kind === 'facility' ? undefined : party?.name;
  };
}

/** One step's amounts, keyed by their line. */
function sumByLine(query: SeriesQuery, parts: readonly Part[]) {
  const filters = DIMENSIONS.filter((one) => query[one] !== undefined);
  const isWanted = (part: Part): boolean =>
    part.amount !== '0' && filters.every((one) => part[one]?.some((value) => value === query[one]));
  const sums = new Map<string, Pick<SeriesRow, 'group' | 'unit'> & Pick<Part, 'amount'>>();
  for (const { amount, unit = null, ...part } of parts.filter(isWanted)) {
    for (const group of query.by ? (part[query.by] ?? []) : [null]) {
      const key = `${group} ${unit}`;
      sums.set(key, { group, unit, amount: addAmounts(sums.get(key)?.amount ?? '0', amount) });
    }
  }
  return sums;
}

const joinDoubles = (people: CommunityTables, part: Part): Part =>
  part.party ? { ...part, party: part.party.map((id) => countedAs(people, id)) } : part;

async function readLines(read: ReadView, query: SeriesQuery, steps: readonly Period[]): Promise<Line[]> {
  const { measure, by, unit: onlyUnit = 'KGM' } = query;
  const isByParty = usesDimension(query, 'party');
  const parts = await definitionOf(measure).read(read, steps, isByParty, query);
  const people = isByParty ? await read(communityView) : undefined;
  const sums = mapSteps(
    parts,
    (step) => step && sumByLine(query, people ? step.map((part) => joinDoubles(people, part)) : step),
  );
  const lines = new Map([...new Set(sums)].flatMap((step) => Array.from(step ?? [])));
  const zeroAt = (step: number) => (sums[step] ? '0' : null);
  if (lines.size === 0 && !by)
    return [{ group: null, unit: isMaterialMeasure(measure) ? onlyUnit : null, amountAt: zeroAt }];
  return [...lines]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, { group, unit }]) => ({
      group,
      unit,
      amountAt: (step) => sums[step]?.get(key)?.amount ?? zeroAt(step),
    }));
}

/** With more steps than this, the period is read as a whole first, so that a refusal costs little. */
const MANY_STEPS = 366;

/** Undefined if the series has too many rows at this step. */
async function readLinesThatFit(read: ReadView, query: SeriesQuery, step: Step): Promise<Line[] | undefined> {
  const { period } = query;
  const steps = countSteps(period, step);
  const fit = (lines: readonly Line[]): boolean => steps * Math.max(lines.length, 1) <= MAX_ROWS;
  // The whole period can have fewer lines than its steps, for example if a material has run out, but never more.
  if (steps > MANY_STEPS && !fit(await readLines(read, query, [period]))) return undefined;
  const lines = await readLines(read, query, divideIntoSteps(period, step));
  return fit(lines) ? lines : undefined;
}

async function findStepThatFits(read: ReadView, query: SeriesQuery): Promise<Step | null> {
  for (const step of STEPS.slice(STEPS.indexOf(query.step) + 1))
    if (await readLinesThatFit(read, query, step)) return step;
  return null;
}

/**
 * Has no rows for steps that have not begun. Does no access control: call `assertMayRead` first.
 * @throws Rejection SeriesTooLong
 */
export async function readSeries(read: ReadView, asked: SeriesQuery): Promise<SeriesRow[]> {
  const { step, by, today } = asked;
  const period = cutAtToday(asked.period, today);
  if (!period) return [];
  const query = { ...asked, period };
  const lines = await readLinesThatFit(read, query, step);
  if (!lines)
    throw dashboardRejections.SeriesTooLong({ most: MAX_ROWS, stepThatFits: await findStepThatFits(read, query) });
  const nameOf = by && (await readNames(read, by));
  const named = lines.map((line) => ({ ...line, name: line.group && (nameOf?.(line.group) ?? line.group) }));
  return divideIntoSteps(period, step).flatMap(({ from: start }, index) =>
    named.map(({ group, name, unit, amountAt }) => ({ start, group, name, amount: amountAt(index), unit })),
  );
}
