// Downloads of the community's figures: a series, a period's dashboard, and the totals since the founding.
import { clearanceOf, dashboardRejections, type Dashboard } from '#chronicle/dashboards';
import { MASSES, type Totals } from '#chronicle/stories';
import type { Column, Columns } from '../columns.ts';
import type { ListSheets } from '../list.ts';
import { layOutDashboard, TERMS } from './dashboard.ts';
import { layOutSeries } from './series.ts';

const materialNameColumn = ({ text }: Columns): Column => text('material', ({ name }) => name);

/** @throws Rejection FigureNotPublic, because a file without rows would say that there was no material */
function dashboardCsvColumns(make: Columns): Column[] {
  if (!clearanceOf(make.visit.viewer).totals) throw dashboardRejections.FigureNotPublic();
  const { names } = make.words.spreadsheets.figures;
  return [
    materialNameColumn(make),
    make.text('unit'),
    ...TERMS.map((term) => ({ ...make.column('number', term), heading: names[term] })),
    make.materialCode(),
  ];
}

export const FIGURE_LISTS: ListSheets = {
  '/series': {
    columns: (make) => [
      make.column('day', 'start'),
      make.column('text', 'group'),
      make.text('name'),
      make.column('number', 'amount'),
      make.text('unit'),
    ],
    workbook: layOutSeries,
  },
  '/dashboard': {
    rowsIn: (body) => (body as Dashboard).custody?.materials.map((one) => ({ ...one })) ?? [],
    columns: dashboardCsvColumns,
    workbook: layOutDashboard,
  },
  '/totals': {
    title: 'totals',
    rowsIn: (body) => (body as Totals).materials.map((one) => ({ ...one })),
    columns: (make) => [
      materialNameColumn(make),
      ...MASSES.flatMap((mass) => make.quantity(mass, undefined, make.words.spreadsheets.totals[mass])),
      make.materialCode(),
    ],
  },
};
