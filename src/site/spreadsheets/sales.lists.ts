// The treasurer's workbook: every sold line, and the tables of the Sales tab.
import { sumSales, type MaterialTotal, type SaleLine } from '#custody';
import type { WholeList } from '#http';
import { unitName } from '#web/kit/amount.tsx';
import type { Column, Columns } from './columns.ts';
import type { ListSheets } from './list.ts';
import type { Workbook } from './workbook.ts';

type Heading = keyof Columns['words']['custody']['trade']['columns'];

/** Builds columns for rows of a known type, with the headings of the pages. */
const columnsFor =
  <R>(make: Columns) =>
  (kind: Column['kind'], heading: Heading, value: (row: R) => unknown): Column => ({
    ...make.column(kind, heading, (row) => value(row as R)),
    heading: make.words.custody.trade.columns[heading],
  });

function lineColumns(make: Columns): Column[] {
  const column = columnsFor<SaleLine>(make);
  const { visit } = make;
  const { columns } = make.words.custody.trade;
  return [
    column('day', 'day', ({ day }) => day),
    { ...make.lot('lot', 'sale'), heading: columns.reference },
    column('text', 'seller', ({ owner }) => visit.name(owner)),
    column('text', 'buyer', ({ to }) => visit.capitalisedName(to)),
    column('text', 'toMember', ({ kind }) => visit.words.readable[kind === 'member' ? 'yes' : 'no']),
    make.material(),
    make.wasteCode(),
    make.lot(),
    ...(['sent', 'amount'] as const).flatMap((name) => make.quantity(name, undefined, columns[name])),
    column('number', 'price', ({ price }) => price?.amount),
    column('text', 'basis', ({ price }) => price && visit.words.custody.trade.price.per[price.per]),
    column('text', 'currency', ({ price }) => price?.currency),
    column('number', 'value', ({ price, value }) => price && (value?.amount ?? '0')),
    ...make.quantity('returned', ({ returned }) => returned !== '0' && returned, columns.returned),
  ];
}

/** A second currency gets a row of its own, without the amounts, so that those can still be summed. */
const toTotalRows = (totals: readonly (MaterialTotal & { readonly to?: string })[]) =>
  totals.flatMap(({ values: [first, ...others], material, unit, to, ...amounts }) =>
    [first, ...others].map((value) => ({ material, unit, to, value, amounts: value === first ? amounts : undefined })),
  );

async function sumPages(pages: AsyncIterable<readonly object[]>) {
  const lines: SaleLine[] = [];
  for await (const page of pages) lines.push(...(page as SaleLine[]));
  return sumSales(lines);
}

function salesWorkbook(make: Columns, { pages }: WholeList): Workbook {
  const { visit } = make;
  const { report } = make.words.custody.trade;
  const column = columnsFor<ReturnType<typeof toTotalRows>[number]>(make);
  const ofMaterial = [
    make.material(),
    column('text', 'unit', ({ unit }) => unitName(visit, unit)),
    ...(['amount', 'given', 'withoutPrice', 'returned'] as const).map((name) =>
      column('number', name, ({ amounts }) => amounts?.[name]),
    ),
    column('text', 'currency', ({ value }) => value?.currency),
    column('number', 'average', ({ value }) => value?.average),
    column('number', 'value', ({ value }) => value?.amount),
  ];
  let totals: ReturnType<typeof sumSales> | undefined;
  const sheet = (name: 'byMaterial' | 'byBuyer' | 'toMembers', ...leading: Column[]) => ({
    title: report[name],
    columns: [...leading, ...ofMaterial],
    rows: {
      async *[Symbol.asyncIterator]() {
        totals ??= await sumPages(pages);
        yield toTotalRows(totals[name]);
      },
    },
  });
  const title = make.words.frame.tabs.sales;
  return {
    name: [title, visit.query['from'], visit.query['to']].filter(Boolean).join(' '),
    tables: [
      { title, columns: lineColumns(make), rows: pages },
      sheet('byMaterial'),
      sheet(
        'byBuyer',
        column('text', 'buyer', ({ to }) => to && visit.name(to)),
      ),
      sheet('toMembers'),
    ],
  };
}

export const SALES_LISTS: ListSheets = { '/sales': { columns: lineColumns, workbook: salesWorkbook } };
