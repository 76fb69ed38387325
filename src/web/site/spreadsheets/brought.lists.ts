// The spreadsheets of who brought what.
import type { BroughtSum } from '#custody';
import { listLines } from '#web/pages/custody/brought/table.page.tsx';
import type { WholeList } from '#http';
import { sortByName } from '#web/kit/order.ts';
import { summed, type Column, type Columns } from './columns.ts';
import type { ListSheets } from './list.ts';
import { nameByPeriod, readAskedPeriod } from './naming.ts';
import type { Workbook } from './workbook.ts';

const columnsAround = (make: Columns, ...more: Column[]): Column[] => [
  make.name('broughtBy', 'member'),
  make.text('provenance', ({ source }) => source),
  make.material(),
  ...make.amount().map(summed),
  ...more,
];

/** Gives each source one spelling, so that a pivot table groups as the page does. */
function toSumRows(body: unknown) {
  const groups = Map.groupBy((body as { readonly sums: readonly BroughtSum[] }).sums, ({ group }) => group);
  return [...groups.values()].flatMap((sums) => sums.map((sum) => ({ ...sum, source: sums[0]?.source ?? null })));
}

const sumColumns = (make: Columns): Column[] => columnsAround(make, summed(make.number('loads')));

function broughtWorkbook(make: Columns, { answer }: WholeList): Workbook {
  const { visit } = make;
  const byMaterial = sortByName(
    toSumRows(answer.body).map((sum) => ({ ...sum, name: make.materialName(sum.material) })),
  );
  const { members, sources } = listLines(visit, byMaterial);
  const title = visit.words.spreadsheets.titles.brought;
  const sums = { title, columns: sumColumns(make), rows: [...members, ...sources].flatMap(({ amounts }) => amounts) };
  return nameByPeriod(visit, title, [sums], readAskedPeriod(visit));
}

export const BROUGHT_LISTS: ListSheets = {
  '/brought': {
    rowsIn: toSumRows,
    columns: (make) => [...sumColumns(make), make.text('bringerId', ({ member }) => member)],
    workbook: broughtWorkbook,
  },
  '/brought/loads': {
    title: 'brought',
    isHistory: true,
    columns: (make) => [
      make.date('at'),
      ...columnsAround(make, make.lot('lot', 'key'), make.name('owner'), make.name('by')),
    ],
  },
};
