// One measure over time, as a workbook.
import { closePeriod, DIMENSIONS, isMaterialMeasure, type Dimension, type Measure } from '#chronicle/dashboards';
import { parsePeriod, type WholeList } from '#http';
import { dayOf, type Step, type Unit } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Column, Columns, Row } from '../columns.ts';
import { namePeriod } from '../naming.ts';
import type { Workbook } from '../workbook.ts';
import { describeFigures } from './about.ts';

/** The route has already checked the query. */
type Asked = {
  readonly measure: Measure;
  readonly step?: Step;
  readonly by?: Dimension;
  readonly unit?: Unit;
} & Partial<Record<Dimension, string>>;

function nameFilter(visit: Visit, dimension: Dimension, key: string): string {
  if (dimension === 'party') return visit.nameOf(key) ?? key;
  return (dimension === 'material' ? visit.materialName(key) : visit.protocolTitle(key)) ?? key;
}

function listAmountColumns(make: Columns, measure: Measure): Column[] {
  const heading = make.words.spreadsheets.figures.names[measure];
  if (isMaterialMeasure(measure)) return make.quantity(measure, (row: Row) => row, heading);
  return [{ ...make.column(measure === 'turnout' ? 'share' : 'number', 'amount'), heading }];
}

export function layOutSeries(make: Columns, { pages, answer: { position } }: WholeList): Workbook {
  const { visit } = make;
  const { say, query, words } = visit;
  const { dimensions, firstDay, names, steps } = words.spreadsheets.figures;
  const { measure, step = 'month', by, unit, ...asked } = query as Asked;
  const period = closePeriod(parsePeriod(query, say.timeZone), dayOf(say.now, say.timeZone));
  const filters = DIMENSIONS.flatMap((dimension) => {
    const key = asked[dimension];
    return key === undefined ? [] : [[dimensions[dimension], nameFilter(visit, dimension, key)] as const];
  });
  if (unit) filters.push([words.spreadsheets.headings.unit, words.units[unit]({ amount: '', isPlural: true }).trim()]);
  const columns = [
    { ...make.column('day', 'start'), heading: firstDay },
    ...(by ? [{ ...make.text('name'), heading: dimensions[by] }] : []),
    ...listAmountColumns(make, measure),
  ];
  const tables = [
    { title: steps[step], columns, rows: pages },
    describeFigures(visit, { period, position, figures: [measure], filters }),
  ];
  return { ...namePeriod(visit, names[measure], period), tables };
}
