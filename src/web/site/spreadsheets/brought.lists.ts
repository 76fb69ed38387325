// The spreadsheets of who brought what, and of the members' shares.
import type { BroughtSum, SharedAmount } from '#custody';
import { describeWhen } from '#web/pages/custody/brought/amounts.ts';
import { describeLeftOut, describeMethod, listSharesByName } from '#web/pages/custody/brought/sharing.ts';
import { listWarnings } from '#web/pages/custody/brought/sold-warnings.tsx';
import { listLines } from '#web/pages/custody/brought/table.page.tsx';
import type { WholeList } from '#http';
import { unitName } from '#web/kit/amount.tsx';
import { sortByName } from '#web/kit/order.ts';
import { summed, type Column, type Columns } from './columns.ts';
import { columnOf } from './figures/about.ts';
import type { ListSheets } from './list.ts';
import { nameByPeriod, readAskedPeriod } from './naming.ts';
import type { Table, Workbook } from './workbook.ts';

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

function tabulateShares({ visit }: Columns, sharing: SharedAmount): Table {
  const { brought, trade } = visit.words.custody;
  const rows = listSharesByName(visit, sharing);
  const column = columnOf<(typeof rows)[number]>;
  const currency = column(trade.columns.currency, 'text', () => sharing.currency);
  const { sold } = sharing;
  const none = sold
    ? brought.sharing.sold.nothingDue({ when: describeWhen(visit, sold.period) })
    : brought.sharing.nobody;
  const method = rows.length > 0 ? describeMethod(visit, sharing) : none;
  const counted = sold ? brought.sharing.sold.columns.sold : brought.sharing.counted;
  const warnings = sold ? listWarnings(visit, { ...sharing, sold }).map(({ text }) => text) : [];
  if (rows.some(({ amount }) => Number(amount) < 0)) warnings.unshift(brought.sharing.sold.overpaid);
  return {
    title: brought.sharing.title,
    columns: [
      column(brought.member, 'text', ({ name }) => name),
      summed(column(`${counted} (${unitName(visit, 'KGM')})`, 'number', ({ kilograms }) => kilograms)),
      currency,
      summed({ ...column(brought.sharing.share, 'number', ({ amount }) => amount), currency }),
    ],
    rows,
    notes: [method, ...warnings, ...describeLeftOut(visit, sharing)],
  };
}

function broughtWorkbook(make: Columns, { answer }: WholeList): Workbook {
  const { visit } = make;
  const { sharing } = answer.body as { readonly sharing?: SharedAmount };
  const byMaterial = sortByName(
    toSumRows(answer.body).map((sum) => ({ ...sum, name: make.materialName(sum.material) })),
  );
  const { members, sources } = listLines(visit, byMaterial);
  const title = visit.words.spreadsheets.titles.brought;
  const sums = { title, columns: sumColumns(make), rows: [...members, ...sources].flatMap(({ amounts }) => amounts) };
  return nameByPeriod(visit, title, sharing ? [tabulateShares(make, sharing), sums] : [sums], readAskedPeriod(visit));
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
