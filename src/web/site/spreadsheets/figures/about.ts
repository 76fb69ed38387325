// The sheet that says what a workbook's figures mean, and how to get the same ones again.
import type { Period } from '#kernel';
import { formatReportPeriod } from '#web/pages/chronicle/documentaries/period.ts';
import type { Visit, Words } from '#web/visit.ts';
import type { Column } from '../columns.ts';
import type { Table } from '../workbook.ts';

export type Figure = keyof Words['spreadsheets']['figures']['names'];

/** Builds a column of a table whose rows are all of one type. */
export const columnOf = <R>(
  heading: string,
  kind: Column['kind'],
  value: (row: R) => string | number | null | undefined,
): Column => ({ heading, kind, of: (row) => String(value(row as R) ?? '') });

/** Fixes the period and the position, so that the address gives the same figures after any later entry. */
function addressOf({ origin, path, query }: Visit, { from, to }: Period, position: number): string {
  const { waitFor: _waitFor, ...asked } = query;
  return `${origin}${path}.xlsx?${new URLSearchParams({ ...asked, from, to, asOf: String(position) }).toString()}`;
}

type Line = readonly [item: string, meaning: string];

interface Subject {
  readonly period: Period;
  /** The log position that the figures were read at. */
  readonly position: number;
  readonly figures: readonly Figure[];
  readonly filters?: readonly Line[];
}

export function describeFigures(visit: Visit, { period, position, figures, filters = [] }: Subject): Table {
  const { say, words, now, community } = visit;
  const { about, names, definitions } = words.spreadsheets.figures;
  const moment = `${say.dayAndYear(now)}, ${say.time(now)}`;
  const lines: Line[] = [
    [about.community, community?.name ?? ''],
    [about.period, formatReportPeriod(visit, period)],
    ...filters,
    [about.timeZone, say.timeZone],
    [about.read, words.caseFiles.asOf({ moment, position: say.number(position) })],
    [about.again, addressOf(visit, period, position)],
    [about.days, about.byDay],
    ...figures.map((figure): Line => [names[figure], definitions[figure]]),
  ];
  return {
    title: about.title,
    columns: [
      columnOf<Line>(about.item, 'text', ([item]) => item),
      columnOf<Line>(about.meaning, 'text', ([, meaning]) => meaning),
    ],
    rows: lines,
  };
}
