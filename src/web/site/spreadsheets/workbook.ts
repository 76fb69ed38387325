// Writes tables as an .xlsx file. Every cell has a type, so codes keep their zeros and user text never runs as a
// formula.
import { setImmediate } from 'node:timers/promises';
import { decimalsOf, placesOf } from '#custody';
import type { PagedRows } from '#http';
import type { Instant } from '#kernel';
import { writeWorkbook, type RowStyle, type SheetRow, type Worksheet } from '#runtime';
import type { Visit } from '#web/visit.ts';
import type { Column, Row } from './columns.ts';
import { keepNeededColumns } from './survey.ts';
import { Totals, type Total } from './totals.ts';
import { fitWidths, measureCell } from './widths.ts';

/** What one sheet shows. */
export interface Table {
  /** At most 31 characters. */
  readonly title: string;
  readonly columns: readonly Column[];
  readonly rows: readonly object[] | PagedRows;
  readonly styleOf?: (row: object) => RowStyle;
  /** Lines of text below the table. */
  readonly notes?: readonly string[];
  /** By default, totals count every row. */
  readonly isInTotal?: (row: Row) => boolean;
}

export interface Workbook {
  /** The file's name, without its extension. */
  readonly name: string;
  /** Whose figures these are, and of which days. It is printed on every page. */
  readonly caption: string;
  readonly tables: readonly Table[];
}

/** Excel treats a file as damaged if a cell has more UTF-16 units. */
const MAX_CELL_LENGTH = 32_767;
/** Splits a text into pieces that each fit into a cell. One character can take two units. */
const CELL_OF_TEXT = /.{1,16000}/gsu;
/** Other requests are answered in between. */
const ROWS_PER_TURN = 500;
/** Spreadsheets cannot show an earlier date, or disagree about it. */
const FIRST_DATE = '1900-03-01';

/** A proposal's text can be too long for one cell, so it continues in further columns. */
async function splitLongTextColumn({ words }: Visit, column: Column, pages: PagedRows): Promise<Column[]> {
  if (column.heading !== words.spreadsheets.headings.prose) return [column];
  const splitIntoCells = (row: Row): readonly string[] => column.of(row).match(CELL_OF_TEXT) ?? [];
  let length = 1;
  for await (const page of pages) length = Math.max(length, ...page.map((row) => splitIntoCells(row).length));
  return Array.from({ length }, (_, part) => ({
    heading: part === 0 ? column.heading : `${column.heading} (${words.spreadsheets.continued})`,
    kind: 'text',
    of: (row) => splitIntoCells(row)[part] ?? '',
  }));
}

/**
 * Converts a timestamp to the community's local time, because spreadsheets have no time zones.
 * It adds a millisecond. Spreadsheets store times as fractions of a day, and programs that round down would otherwise
 * show 12:00 as 11:59.
 */
const toSpreadsheetDate = (say: Visit['say'], at: Instant): Date => new Date(`${say.local(at)}:00.001Z`);

function fitIntoCell({ words }: Visit, text: string): string {
  if (text.length <= MAX_CELL_LENGTH) return text;
  // The note comes first, where somebody will see it.
  return `${words.spreadsheets.cut} ${text}`.slice(0, MAX_CELL_LENGTH - 1).replace(/[\ud800-\udbff]$/, '') + '…';
}

function toCellValue(visit: Visit, kind: Column['kind'], value: string): string | number | Date | null {
  if (value === '') return null;
  if (kind === 'date') return value < FIRST_DATE ? value : toSpreadsheetDate(visit.say, value);
  if (kind === 'day') return value < FIRST_DATE ? value : new Date(value);
  return kind === 'text' ? fitIntoCell(visit, value) : Number(value);
}

/** A price keeps the decimals that it has beyond its currency's. */
function formatOfMoney(amount: string, currency: string): string {
  const places = Math.max(decimalsOf(currency), placesOf(amount));
  return places === 0 ? '#,##0' : `#,##0.${'0'.repeat(places)}`;
}

/** Goes through the rows once, for their totals and the columns' widths. */
async function surveyTable(columns: readonly Column[], pages: PagedRows, { styleOf, isInTotal }: Table) {
  const longest = columns.map(() => 0);
  function measure(valueIn: (column: Column) => string, style?: RowStyle): void {
    for (const [index, column] of columns.entries()) {
      const isFormatted = (column.format ?? column.currency ?? style?.format) !== undefined;
      longest[index] = Math.max(longest[index] ?? 0, measureCell(column, valueIn(column), isFormatted));
    }
  }
  const sums = new Totals(columns);
  for await (const page of pages)
    for (const row of page) {
      measure((column) => column.of(row), styleOf?.(row));
      if (isInTotal?.(row) ?? true) sums.add(row);
    }
  const totals = sums.list();
  for (const total of totals) measure((column) => total.get(column) ?? '');
  return { totals, widths: fitWidths(columns, longest) };
}

function pagesOf({ rows }: Table): PagedRows {
  if (Symbol.asyncIterator in rows) return rows;
  return {
    async *[Symbol.asyncIterator]() {
      for (let at = 0; at < rows.length; at += ROWS_PER_TURN) {
        if (at > 0) await setImmediate();
        yield rows.slice(at, at + ROWS_PER_TURN) as Row[];
      }
    },
  };
}

async function buildWorksheet(visit: Visit, table: Table, caption: string): Promise<Worksheet> {
  const { title, styleOf, notes = [] } = table;
  const pages = pagesOf(table);
  const { dateFormat, dayFormat, figures } = visit.words.spreadsheets;
  const formats = { text: '@', number: undefined, share: '0.00%', date: dateFormat, day: dayFormat };
  const columns: Column[] = [];
  for (const column of await keepNeededColumns(table.columns, pages))
    columns.push(...(await splitLongTextColumn(visit, column, pages)));
  const { totals, widths } = await surveyTable(columns, pages, table);
  const toSheetRow = (valueIn: (column: Column) => string, style: RowStyle | undefined): SheetRow => ({
    cells: columns.map((column) => toCellValue(visit, column.kind, valueIn(column))),
    formats: columns.map((column) => column.currency && formatOfMoney(valueIn(column), valueIn(column.currency))),
    style,
  });
  function toTotalRow(total: Total): SheetRow {
    const labelAt = columns.findIndex(({ isSummed }) => !isSummed);
    const row = toSheetRow((column) => total.get(column) ?? '', { isBold: true });
    return { ...row, cells: row.cells.with(labelAt, figures.total) };
  }
  async function* listSheetRows(): AsyncGenerator<SheetRow[]> {
    for await (const page of pages) yield page.map((row) => toSheetRow((column) => column.of(row), styleOf?.(row)));
    // The empty row keeps the totals out of sorting, filters and pivot tables.
    if (totals.length > 0) yield [{ cells: [] }, ...totals.map(toTotalRow)];
  }
  return {
    title,
    caption,
    notes: notes.map((note) => fitIntoCell(visit, note)),
    pages: listSheetRows(),
    columns: columns.map(({ heading, kind, format }, index) => ({
      heading,
      align: kind === 'text' ? 'left' : 'right',
      width: widths[index] ?? 0,
      format: format ?? formats[kind],
    })),
  };
}

export async function buildWorkbook(visit: Visit, tables: readonly Table[], caption = ''): Promise<Buffer> {
  return writeWorkbook(await Promise.all(tables.map((table) => buildWorksheet(visit, table, caption))));
}
