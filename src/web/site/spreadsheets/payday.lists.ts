// The spreadsheet of a payday: a row for each member and currency.
import type { PaydayShown } from '#web/pages/custody/paydays/amounts.tsx';
import { SETTLED_FIGURES } from '#web/pages/custody/paydays/debts/wording.ts';
import { notePostponedSales } from '#web/pages/custody/paydays/in-doubt.tsx';
import { namePayday, sortByMember } from '#web/pages/custody/paydays/wording.ts';
import { addAmounts } from '#kernel';
import { summed, type Columns } from './columns.ts';
import { columnOf } from './figures/about.ts';
import type { ListSheet, ListSheets } from './list.ts';
import { nameByToday } from './naming.ts';

type Payday = PaydayShown & { readonly struckOutAt?: string | null };

const toPayRows = (body: unknown) =>
  (body as Payday).statements.flatMap(({ member, pay }) => pay.map((one) => ({ member, ...one })));

/** @param settled Which figures of settled debts get a column. */
function payColumns(make: Columns, settled: readonly (typeof SETTLED_FIGURES)[number][]) {
  const { brought, paydays, trade } = make.words.custody;
  const column = columnOf<ReturnType<typeof toPayRows>[number]>;
  const currency = column(trade.columns.currency, 'text', (row) => row.currency);
  const money = (heading: string, of: Parameters<typeof column>[2]) =>
    summed({ ...column(heading, 'number', (row) => of(row) ?? '0'), currency });
  const earned = [
    column(brought.member, 'text', ({ member }) => make.visit.capitalisedName(member)),
    currency,
    ...(['fetched', 'costs', 'share'] as const).map((figure) => money(paydays.sheet[figure], (row) => row[figure])),
    money(paydays.sheet.corrections, ({ corrections = [] }) =>
      corrections.map((one) => one.amount).reduce(addAmounts, '0'),
    ),
    money(paydays.totals.carried, ({ carried }) => carried),
  ];
  return {
    earned,
    settled: settled.map((figure) => money(paydays.debts.figures[figure], (row) => row[figure])),
    result: [money(paydays.gets, ({ paid }) => paid), money(paydays.totals.owed, ({ owes }) => owes)],
  };
}

const paydaySheet: ListSheet = {
  rowsIn: toPayRows,
  columns(make) {
    const { earned, settled, result } = payColumns(make, SETTLED_FIGURES);
    // Programs may read a CSV file's columns by position, so the newest come last.
    return [...earned, ...result, make.text('bringerId', ({ member }) => member), ...settled];
  },
  workbook(make, { answer }) {
    const { visit } = make;
    const words = visit.words.custody.paydays;
    const { terms, struckOutAt } = answer.body as Payday;
    const state = struckOutAt === undefined ? words.next.notRecorded : struckOutAt && words.struckOut;
    const name = namePayday(visit, terms);
    const rows = sortByMember(visit, toPayRows(answer.body));
    const used = SETTLED_FIGURES.filter((figure) => rows.some((row) => row[figure]));
    const { earned, settled, result } = payColumns(make, used);
    const columns = [...earned, ...settled, ...result];
    const postponed = notePostponedSales({ visit, terms, isRecorded: struckOutAt !== undefined });
    const notes = [name, ...(state ? [state] : []), ...postponed];
    const table = { title: words.title, columns, rows, notes };
    return { ...nameByToday(visit, name, [table]), name };
  },
};

export const PAYDAY_LISTS: ListSheets = { '/paydays/next': paydaySheet, '/paydays/:payday': paydaySheet };
