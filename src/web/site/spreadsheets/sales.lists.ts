// The treasurer's workbook: every sold line, and the tables of the Sales tab.
import { altersFigure, listChangesOfLine, type MaterialTotal, type SaleLine, sumSales } from '#custody';
import { sortByMaterial } from '#web/pages/custody/trade/wording.ts';
import { casesView, listCases } from '#history/cases';
import type { WholeList } from '#http';
import { readsCommunity, subtractAmounts } from '#kernel';
import { unitName } from '#web/kit/amount.tsx';
import { nameRules } from '#web/pages/custody/breaches/wording.ts';
import { summariseChange } from '#web/pages/custody/trade/changes.tsx';
import { describeCaseStanding } from '#web/pages/history/cases/subject.ts';
import { optional, summed, type Column, type Columns } from './columns.ts';
import type { ListSheets } from './list.ts';
import { nameByPeriod, readAskedPeriod } from './naming.ts';
import type { Table, Workbook } from './workbook.ts';
import { isCorrectedByKeepers } from '#web/pages/custody/trade/lines.tsx';

type Heading = keyof Columns['words']['custody']['trade']['columns'];

/** Builds columns for rows of a known type, with the headings of the pages. */
const columnsFor =
  <R>(make: Columns) =>
  (kind: Column['kind'], heading: Heading, value: (row: R) => unknown): Column => ({
    ...make.column(kind, heading, (row) => value(row as R)),
    heading: make.words.custody.trade.columns[heading],
  });

function headColumns(make: Columns): Column[] {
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
    ...make.quantity('sent', undefined, columns.sent).map(summed),
  ];
}

const returnedColumns = (make: Columns): Column[] =>
  make.quantity('returned', ({ returned }) => returned !== '0' && returned, make.words.custody.trade.columns.returned);

function moneyColumns(make: Columns) {
  const column = columnsFor<SaleLine>(make);
  const currency = column('text', 'currency', ({ price }) => price?.currency);
  return {
    price: [
      { ...column('number', 'price', ({ price }) => price?.amount), currency },
      column('text', 'basis', ({ price }) => price && make.visit.words.custody.trade.price.per[price.per]),
      currency,
    ],
    valueOf: (name: 'value' | 'valueKept', heading: Heading = name): Column => ({
      ...column('number', heading, (line) => line.price && (line[name]?.amount ?? '0')),
      currency,
    }),
  };
}

/** As in the API, a line has both what was accepted and what was kept. */
function csvColumns(make: Columns): Column[] {
  const { columns } = make.words.custody.trade;
  const { price, valueOf } = moneyColumns(make);
  return [
    ...headColumns(make),
    ...make.quantity('amount', undefined, columns.amount),
    ...price,
    valueOf('value'),
    ...returnedColumns(make),
    ...make.quantity('kept', undefined, columns.kept),
    valueOf('valueKept'),
  ];
}

/** The amount and the value are those of what the buyer kept, as on the other sheets. */
function lineColumns(make: Columns): Column[] {
  const { price, valueOf } = moneyColumns(make);
  return [
    ...headColumns(make),
    ...differenceColumns(make),
    ...returnedColumns(make).map((column) => optional(summed(column))),
    ...make.quantity('kept', undefined, make.words.custody.trade.columns.amount).map(summed),
    ...price,
    summed(valueOf('valueKept', 'value')),
  ];
}

/** Only a workbook with a late entry or a breach has these. */
function lateColumns(make: Columns): Column[] {
  const column = columnsFor<SaleLine>(make);
  return [
    optional(column('day', 'entered', ({ enteredOn, day }) => (enteredOn > day ? enteredOn : undefined))),
    optional(column('text', 'against', ({ broke }) => nameRules(make.visit, broke))),
  ];
}

/** Only a workbook with a correction or a dispute has these. */
async function loadAftermathColumns(make: Columns): Promise<Column[]> {
  const { visit } = make;
  const column = columnsFor<SaleLine>(make);
  const cases = await visit.read(casesView);
  const describeChanges = (line: SaleLine) =>
    listChangesOfLine(make.lookups.sales, visit.viewer, line.key)
      .filter(altersFigure)
      .map((change) => summariseChange(visit, [line], change));
  const describeDisputes = ({ key: subject }: SaleLine) =>
    listCases(cases, visit.viewer, { subject }).rows.map((row) => describeCaseStanding(visit, row));
  return [
    optional(column('text', 'corrections', (line) => describeChanges(line).join(' '))),
    optional(column('text', 'dispute', (line) => describeDisputes(line).toReversed().join('; '))),
  ];
}

const correctionOf = (line: SaleLine): string =>
  isCorrectedByKeepers(line) ? subtractAmounts(line.arrived ?? '0', line.buyersWeight ?? line.sent) : '';

function differenceColumns(make: Columns): Column[] {
  const { ledger } = make.words.custody;
  const { difference, columns } = make.words.custody.trade;
  const ifPositive = (amount: string) => (Number(amount) > 0 ? amount : '');
  const quantity = (heading: string, amountOf: (line: SaleLine) => string) =>
    make.quantity(heading, (row) => ifPositive(amountOf(row as unknown as SaleLine)), heading);
  return [
    // As on the dashboard, only a lower weight is a difference. A higher one is a find.
    ...quantity(difference, ({ sent, buyersWeight }) => subtractAmounts(sent, buyersWeight ?? sent)),
    ...quantity(ledger.kinds.found, ({ sent, buyersWeight }) => subtractAmounts(buyersWeight ?? sent, sent)),
    ...make.quantity(columns.correction, (row) => correctionOf(row as unknown as SaleLine), columns.correction),
    ...quantity(columns.refused, ({ refused }) => refused),
  ].map((column) => optional(summed(column)));
}

/** A second currency gets a row of its own, without the amounts, so that those can still be summed. */
const toTotalRows = (totals: readonly (MaterialTotal & { readonly to?: string })[]) =>
  totals.flatMap(({ values: [first, ...others], material, unit, to, ...amounts }) =>
    [first, ...others].map((value) => ({ material, unit, to, value, amounts: value === first ? amounts : undefined })),
  );

function totalColumns(make: Columns): Column[] {
  const column = columnsFor<ReturnType<typeof toTotalRows>[number]>(make);
  const unit = column('text', 'unit', (row) => unitName(make.visit, row.unit));
  const currency = column('text', 'currency', ({ value }) => value?.currency);
  return [
    make.material(),
    unit,
    ...(['amount', 'given', 'withoutPrice', 'returned'] as const).map((name) =>
      summed({ ...column('number', name, ({ amounts }) => amounts?.[name]), unit }),
    ),
    currency,
    { ...column('number', 'average', ({ value }) => value?.average), currency },
    summed({ ...column('number', 'value', ({ value }) => value?.amount), currency }),
  ];
}

async function salesWorkbook(make: Columns, { pages }: WholeList): Promise<Workbook> {
  const { visit } = make;
  const { report } = make.words.custody.trade;
  const lines: SaleLine[] = [];
  for await (const page of pages) lines.push(...(page as unknown as SaleLine[]));
  const { byMaterial, byBuyer, toMembers } = sumSales(lines);
  const sheet = (title: string, totals: readonly MaterialTotal[], ...leading: Column[]): Table[] =>
    totals.length === 0 ? [] : [{ title, columns: [...leading, ...totalColumns(make)], rows: toTotalRows(totals) }];
  const buyer = columnsFor<{ readonly to: string }>(make)('text', 'buyer', ({ to }) => visit.name(to));
  const ofBuyers = [...Map.groupBy(byBuyer, ({ to }) => to).values()].flatMap((some) => sortByMaterial(visit, some));
  // The newest sale comes first, but its lines are in the order in which they were entered.
  const rows = [...Map.groupBy(lines, ({ sale }) => sale).values()].flatMap((some) => some.toReversed());
  const title = readsCommunity(visit.viewer) ? make.words.frame.tabs.sales : make.words.custody.trade.purchases.title;
  const tables = [
    {
      title,
      columns: [...lineColumns(make), ...lateColumns(make), ...(await loadAftermathColumns(make))],
      rows,
    },
    ...sheet(report.byMaterial, sortByMaterial(visit, byMaterial)),
    ...sheet(report.byBuyer, ofBuyers, buyer),
    ...sheet(report.toMembers, sortByMaterial(visit, toMembers)),
  ];
  return nameByPeriod(visit, title, tables, readAskedPeriod(visit));
}

export const SALES_LISTS: ListSheets = { '/sales': { columns: csvColumns, workbook: salesWorkbook } };
