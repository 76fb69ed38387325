// Downloads of the community's figures: a series, a period's dashboard, and the totals since the founding.
import { clearanceOf, type Dashboard, dashboardRejections, type Tonnage } from '#chronicle/dashboards';
import { MASSES, type Totals } from '#chronicle/stories';
import { summed, type Column, type Columns } from '../columns.ts';
import type { ListSheets } from '../list.ts';
import { co2eColumns, layOutDashboard } from './dashboard.ts';
import { layOutSeries } from './series.ts';
import { layOutTonnage, tonnageColumns } from './tonnage.ts';

const TERMS = [
  'stockAtStart',
  'takenIn',
  'made',
  'found',
  'wentOut',
  'used',
  'disposed',
  'lost',
  'stolen',
  'inStock',
] as const;
/** These came later, and follow the older columns. */
const PARTS = ['passedOn', 'received', 'recovered', 'destroyed'] as const;

const materialNameColumn = ({ text }: Columns): Column => text('material', ({ name }) => name);

/** @throws Rejection FigureNotPublic, because a file without rows would say that there was no material */
function dashboardCsvColumns(make: Columns): Column[] {
  if (!clearanceOf(make.visit.viewer).totals) throw dashboardRejections.FigureNotPublic();
  const { names } = make.words.spreadsheets.figures;
  const column = (term: keyof typeof names): Column => ({ ...make.column('number', term), heading: names[term] });
  return [
    materialNameColumn(make),
    make.text('unit'),
    ...TERMS.map(column),
    make.materialCode(),
    ...PARTS.map(column),
    ...co2eColumns(make.words),
    column('openingStock'),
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
  '/tonnage': {
    rowsIn: (body) => (body as Tonnage).materials.map((one) => ({ ...one })),
    columns: tonnageColumns,
    workbook: layOutTonnage,
  },
  '/totals': {
    title: 'totals',
    rowsIn: (body) => (body as Totals).materials.map((one) => ({ ...one })),
    columns: (make) => [
      materialNameColumn(make),
      ...MASSES.flatMap((mass) => make.quantity(mass, undefined, make.words.spreadsheets.totals[mass]).map(summed)),
      make.materialCode(),
    ],
  },
};
