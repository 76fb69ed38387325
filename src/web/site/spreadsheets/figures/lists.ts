// Downloads of the community's figures: a series, a period's dashboard, and the town hall's sheet.
import {
  type Dashboard,
  dashboardRejections,
  type MaterialShown,
  splitThefts,
  type Tonnage,
} from '#chronicle/dashboards';
import { clearanceOf } from '#defence/defence-log';
import type { Column, Columns, Row } from '../columns.ts';
import type { ListSheets } from '../list.ts';
import { co2eColumns, layOutDashboard, nameMaterialTerms } from './dashboard.ts';
import { layOutSeries } from './series.ts';
import { layOutTonnage, tonnageColumns } from './tonnage.ts';

/** The workbook's terms. A CSV file has all of them, even where they are zero. */
const TERMS = [
  'stockAtStart',
  'takenIn',
  'received',
  'made',
  'openingStock',
  'otherFinds',
  'passedOn',
  'used',
  'disposed',
  'lost',
  'stolen',
  'cameBack',
  'inStock',
  'recovered',
  'destroyed',
] as const;

/** @throws Rejection FigureNotPublic, because a file without rows would say that there was no material */
function dashboardCsvColumns(make: Columns): Column[] {
  if (!clearanceOf(make.visit.viewer).totals) throw dashboardRejections.FigureNotPublic();
  const names = nameMaterialTerms(make.words);
  return [
    make.text('material', ({ name }) => name),
    make.text('unit'),
    ...TERMS.map((term) => ({ ...make.column('number', term), heading: names[term] })),
    ...co2eColumns(make.words),
    make.materialCode(),
  ];
}

function listMaterialRows({ custody }: Dashboard): Row[] {
  const thefts = (one: MaterialShown) => (one.stolen === null ? {} : splitThefts([one]));
  return custody?.materials.map((one) => ({ ...one, ...thefts(one) })) ?? [];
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
    rowsIn: (body) => listMaterialRows(body as Dashboard),
    columns: dashboardCsvColumns,
    workbook: layOutDashboard,
  },
  '/tonnage': {
    rowsIn: (body) => (body as Tonnage).materials.map((one) => ({ ...one })),
    columns: tonnageColumns,
    workbook: layOutTonnage,
  },
};
