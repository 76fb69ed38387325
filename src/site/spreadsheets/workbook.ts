// Writes tables as an .xlsx file. Every cell has a type, so codes keep their zeros and user text never runs as a
// formula.
import type { PagedRows } from '#http';
import type { Instant } from '#kernel';
import { writeWorkbook, type RowStyle, type SheetRow, type Worksheet } from '#runtime';
import type { Visit } from '#web/visit.ts';
import type { Column, Row } from './columns.ts';
import { keepNeededColumns } from './survey.ts';

/** What one sheet shows. */
export interface Table {
  /** At most 31 characters. */
  readonly title: string;
  readonly columns: readonly Column[];
  readonly rows: readonly object[] | PagedRows;
  readonly styleOf?: (row: object) => RowStyle;
  /** Lines of text below the table. */
  readonly notes?: readonly string[];
  /** The most characters that a column makes room for, if not the usual. */
  readonly widest?: number;
}

export interface Workbook {
  /** The file's name, without its extension. */
  readonly name: string;
  readonly tables: readonly Table[];
}

/** Excel treats a file as damaged if a cell has more UTF-16 units. */
const MAX_CELL_LENGTH = 32_767;
/** Splits a text into pieces that each fit into a cell. One character can take two units. */
const CELL_OF_TEXT = /.{1,16000}/gsu;
/** Column widths, in characters. */
const WIDTH = { least: 8, date: 16, most: 50, margin: 2, separatorsAndDecimals: 6 };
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

function measureCell({ kind, format }: Column, value: string, style: RowStyle | undefined): number {
  if (kind === 'date') return WIDTH.date;
  if (kind === 'share') return WIDTH.least;
  const isFormatted = kind === 'number' && (format ?? style?.format) !== undefined;
  return isFormatted ? value.replace(/\..*/, '').length + WIDTH.separatorsAndDecimals : value.length;
}

async function measureColumns(columns: readonly Column[], pages: PagedRows, { styleOf }: Table): Promise<number[]> {
  let widths = columns.map(({ heading }) => Math.max(WIDTH.least, heading.length));
  for await (const page of pages) {
    const widen = (column: Column, index: number): number =>
      Math.max(widths[index] ?? 0, ...page.map((row) => measureCell(column, column.of(row), styleOf?.(row))));
    widths = columns.map(widen);
  }
  return widths;
}

const pagesOf = ({ rows }: Table): PagedRows =>
  Symbol.asyncIterator in rows
    ? rows
    : {
        async *[Symbol.asyncIterator]() {
          yield rows as readonly Row[];
        },
      };

async function buildWorksheet(visit: Visit, table: Table): Promise<Worksheet> {
  const { title, styleOf, notes = [], widest = WIDTH.most } = table;
  const pages = pagesOf(table);
  const { dateFormat, dayFormat } = visit.words.spreadsheets;
  const formats = { text: '@', number: undefined, share: '0.00%', date: dateFormat, day: dayFormat };
  const columns: Column[] = [];
  for (const column of await keepNeededColumns(table.columns, pages))
    columns.push(...(await splitLongTextColumn(visit, column, pages)));
  const widths = await measureColumns(columns, pages, table);
  const toSheetRow = (row: Row): SheetRow => ({
    cells: columns.map(({ kind, of }) => toCellValue(visit, kind, of(row))),
    style: styleOf?.(row),
  });
  async function* listSheetRows(): AsyncGenerator<SheetRow[]> {
    for await (const page of pages) yield page.map(toSheetRow);
    if (notes.length > 0) yield [{ cells: [] }, ...notes.map((note) => ({ cells: [fitIntoCell(visit, note)] }))];
  }
  return {
    title,
    pages: listSheetRows(),
    columns: columns.map(({ heading, kind, format }, index) => ({
      heading,
      align: kind === 'text' ? 'left' : 'right',
      width: Math.min(widths[index] ?? 0, widest) + WIDTH.margin,
      format: format ?? formats[kind],
    })),
  };
}

export async function buildWorkbook(visit: Visit, tables: readonly Table[]): Promise<Buffer> {
  return writeWorkbook(await Promise.all(tables.map((table) => buildWorksheet(visit, table))));
}
