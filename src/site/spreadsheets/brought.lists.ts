// Spreadsheet columns for who brought what.
import type { BroughtSum } from '#custody';
import type { Column, Columns } from './columns.ts';
import type { ListSheets } from './list.ts';

/** The member's id tells namesakes apart. */
const columnsAround = (make: Columns, ...more: Column[]): Column[] => [
  make.name('broughtBy', 'member'),
  make.text('provenance', ({ source }) => source),
  make.material(),
  ...make.amount(),
  ...more,
  make.text('bringerId', ({ member }) => member),
];

/** Gives each source one spelling, so that a pivot table groups as the page does. */
function toSumRows(body: unknown) {
  const groups = Map.groupBy((body as { readonly sums: readonly BroughtSum[] }).sums, ({ group }) => group);
  return [...groups.values()].flatMap((sums) => sums.map((sum) => ({ ...sum, source: sums[0]?.source })));
}

export const BROUGHT_LISTS: ListSheets = {
  '/brought': { title: 'brought', rowsIn: toSumRows, columns: (make) => columnsAround(make, make.number('loads')) },
  '/brought/loads': {
    title: 'brought',
    columns: (make) => [
      make.date('at'),
      ...columnsAround(make, make.lot('lot', 'key'), make.name('owner'), make.name('by')),
    ],
  },
};
