// Writes a list as an .xlsx file. Every cell has a type, so codes keep their zeros and user text never runs as a
// formula.
import { runInSteps } from '#http';
import type { Instant } from '#kernel';
import { writeWorkbook, type Worksheet } from '#runtime';
import type { Visit } from '../visit.ts';
import type { Column, Row } from './columns.ts';

/**
 * Splits a text into pieces that each fit into a cell. Excel treats a file as damaged if a cell has more than 32,767
 * UTF-16 units, and one character can take two.
 */
const CELL_OF_TEXT = /.{1,16000}/gsu;
const ROWS_IN_A_TURN = 200;
/** Column widths, in characters. */
const WIDTH = { least: 8, date: 16, most: 50, margin: 2 };

/** A proposal's text can be too long for one cell, so it continues in further columns. */
function splitLongTextColumn({ words }: Visit, column: Column, rows: readonly Row[]): Column[] {
  if (column.heading !== words.spreadsheets.headings.prose) return [column];
  const splitIntoCells = (row: Row): readonly string[] => column.of(row).match(CELL_OF_TEXT) ?? [];
  const length = rows.reduce((most, row) => Math.max(most, splitIntoCells(row).length), 1);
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

function toCellValue({ say }: Visit, kind: Column['kind'], value: string): string | number | Date | null {
  if (value === '') return null;
  if (kind === 'date') return toSpreadsheetDate(say, value as Instant);
  return kind === 'text' ? value : Number(value);
}

function* buildWorksheet(
  visit: Visit,
  title: string,
  columns: readonly Column[],
  rows: readonly Row[],
): Generator<void, Worksheet> {
  const formats = { text: '@', number: undefined, share: '0.00%', date: visit.words.spreadsheets.dateFormat };
  const widths = columns.map(({ heading }) => Math.max(WIDTH.least, heading.length));
  const lines = [];
  for (const row of rows) {
    const line = columns.map(({ kind, of }, index) => {
      const value = of(row);
      widths[index] = Math.max(widths[index] ?? 0, kind === 'date' ? WIDTH.date : value.length);
      return toCellValue(visit, kind, value);
    });
    if (lines.push(line) % ROWS_IN_A_TURN === 0) yield;
  }
  return {
    title,
    rows: lines,
    columns: columns.map(({ heading, kind }, index) => ({
      heading,
      align: kind === 'text' ? 'left' : 'right',
      width: Math.min(widths[index] ?? 0, WIDTH.most) + WIDTH.margin,
      format: formats[kind],
    })),
  };
}

export async function buildWorkbook(
  visit: Visit,
  title: string,
  chosen: readonly Column[],
  rows: readonly Row[],
): Promise<Buffer> {
  const columns = chosen.flatMap((column) => splitLongTextColumn(visit, column, rows));
  return writeWorkbook(await runInSteps(buildWorksheet(visit, title, columns, rows)));
}
