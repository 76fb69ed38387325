// Downloads of the community's figures: a series, a period's dashboard, and the totals since the founding.
import { type Dashboard } from '#chronicle/dashboards';
import { MASSES, type Totals } from '#chronicle/stories';
import type { Column, Columns } from '../columns.ts';
import type { ListSheets } from '../list.ts';
import { layOutDashboard, TERMS } from './dashboard.ts';
import { layOutSeries } from './series.ts';

const materialNameColumn = ({ text }: Columns): Column => text('material', ({ name }) => name);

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
    columns: (make) => [
      materialNameColumn(make),
      make.text('unit'),
      ...TERMS.map((term) => ({
        ...make.column('number', term),
        heading: make.words.spreadsheets.figures.names[term],
      })),
      make.materialCode(),
    ],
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
