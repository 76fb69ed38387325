// Splits a file's text into tables. Handles two-line headings, repeated headings, and subheadings between the loads.
import { CsvError, parse, type Options } from 'csv-parse/sync';
import { MAX_COLUMNS, readSheetText, namesPeriod, parseDateCells } from '#community';
import { isBlank } from '#kernel';
import { MAX_LINES, ticketRejections } from '../rejections.ts';
import { parseAmountCell } from './amounts.ts';
import type { Findings } from './findings.ts';
import { recogniseHeading, saysSum, parseUnitWord, WARNING_WORDS } from './vocabulary.ts';

/** The heading of an extra column added to grouped reports. It holds the subheading that each line falls under. */
export const SUBHEADINGS = '(subheadings)';

export interface Line {
  readonly line: number;
  /** The cells as they appear in the file. */
  readonly written: readonly string[];
  /** Exactly one cell per heading. */
  readonly cells: readonly string[];
}

export interface Table {
  readonly line: number;
  readonly headings: readonly string[];
  /** The number of columns in the file, not counting the added subheadings column. */
  readonly width: number;
  readonly lines: readonly Line[];
}

type WrittenLine = Omit<Line, 'cells'>;

const tidyCell = (cell: string): string =>
  (isBlank(cell) ? '' : cell)
    .replace(/[\u200b\ufeff]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^="(.*)"$/, '$1')
    .replace(/^'(?=\d)|^[-–—]$/, '')
    .normalize();

/** The most bytes in one record. */
const MAX_RECORD_LENGTH = 100_000;

/** Parses the record at the start of the text. Returns undefined if a quotation mark is never closed. */
function parseFirstRecord(text: Buffer, delimiter: string) {
  let record: { readonly cells: string[]; readonly lines: number; readonly bytes: number } | undefined;
  const keepRecord: Options['on_record'] = (cells, { lines, bytes }) => {
    record = { cells, lines, bytes };
    return null;
  };
  try {
    parse(text, {
      delimiter,
      record_delimiter: '\n',
      ltrim: delimiter !== '\t',
      relax_quotes: true,
      to: 1,
      on_record: keepRecord,
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
  }
  return record;
}

function* parseCsvLines(csv: Buffer, findings: Findings) {
  const { text, delimiter, above, title, hasHeadings } = readSheetText(
    csv,
    (heading) => recogniseHeading(heading)?.column,
  );
  let whole = '';
  for (const piece of text) {
    whole += piece;
    yield;
  }
  whole = whole.replace(/\r{1,2}\n|\r/g, '\n').trimEnd();
  if (whole.includes('\0')) return findings.addFault('not-csv', 1);
  if (whole.split('\n', MAX_LINES + 2).length > MAX_LINES + 1)
    throw ticketRejections.TicketFileTooLarge({ lines: MAX_LINES });
  for (let line = 1; line <= above; line += 1) findings.skipLines('title', line);
  const lines: WrittenLine[] = [];
  let line = above + 1;
  for (let rest = Buffer.from(whole && `${whole}\n`); rest.length > 0;) {
    yield;
    const record = parseFirstRecord(rest.subarray(0, MAX_RECORD_LENGTH), delimiter);
    if (!record) return findings.addFault('quotes', line);
    const { cells, bytes } = record;
    if (cells.length > MAX_COLUMNS) return findings.addFault('too-large', line);
    if (bytes >= MAX_RECORD_LENGTH) return findings.addFault('text', line, cells.join(' | '));
    // A stray quotation mark can swallow the tickets that follow it.
    const containsFollowingLines = (cell: string): boolean =>
      cell.includes('\n') && cell.split(delimiter).length >= Math.max(cells.length, 3);
    if (cells.some(containsFollowingLines)) findings.addFault('quotes', line);
    else lines.push({ line, written: cells.map(tidyCell) });
    line += record.lines;
    rest = rest.subarray(bytes);
  }
  return { lines, title: title.map(tidyCell), hasHeadings };
}

const containsNumbers = (cells: readonly string[]): boolean => cells.some((cell) => /\d\d|^\d/.test(cell));
const isHeadingLine = (cells: readonly string[]): boolean =>
  !containsNumbers(cells) && cells.filter(recogniseHeading).length >= 2;
const isUnitLine = (cells: readonly string[]): boolean =>
  !containsNumbers(cells) &&
  cells.some(parseUnitWord) &&
  cells.every((cell) => cell.length <= 5 || parseUnitWord(cell));

/**
 * Joins a second heading line, such as units, to the first. Skips a column if that would make a known heading
 * unrecognisable.
 */
const joinHeadingLines = (headings: readonly string[], below: readonly string[]): string[] =>
  headings.map((heading, index) => {
    const both = `${heading} ${below[index] ?? ''}`.trim();
    return recogniseHeading(heading) && !recogniseHeading(both) ? heading : both;
  });

/** "Product: Slate" gives "Slate". Totals and page numbers are not subheadings. */
function parseSubheading(cells: readonly string[]): string | undefined {
  const filled = cells.filter(Boolean);
  const isLoad =
    filled.length === 2 &&
    filled.some((cell) => parseDateCells(cell, '') || namesPeriod(cell)) &&
    filled.some(parseAmountCell);
  if (filled.length === 0 || filled.length > 2 || isLoad || filled.some(saysSum)) return undefined;
  const text = filled.join(' ');
  const isOther = /\b(page|seite|página) \d|^sep=/i.test(text) || !(/\p{L}/u.test(text) || parseDateCells(text, ''));
  return isOther ? undefined : text.replace(/^[\p{L} .]+: ?(?=\S)/u, '');
}

/**
 * Builds a table. If the report is grouped by subheadings, such as material or direction, they become an extra column.
 */
function* buildTable(
  line: number,
  headings: readonly string[],
  written: readonly WrittenLine[],
  title: readonly string[],
): Generator<void, Table> {
  const width = headings.length;
  let current = parseSubheading(title) ?? '';
  const firstLoad = written.find(({ written: cells }) => cells.filter(Boolean).length > 2);
  const dateColumn = firstLoad?.written.findIndex((cell) => parseDateCells(cell, '')) ?? -1;
  const isDatedLabel = (cells: readonly string[]) =>
    cells.filter(Boolean).length === 2 && parseDateCells(cells[dateColumn] ?? '', '');
  // A note beside a date, such as "no collection", is about that day only. But if one of them says "Outgoing" or
  // "Cancelled", they are subheadings for the lines below.
  const hasNotes = !written.some(
    ({ written: cells }) => isDatedLabel(cells) && cells.some((cell) => WARNING_WORDS.test(cell)),
  );
  const groups: string[] = [];
  for (const { written: cells } of written) {
    const subheading = hasNotes && isDatedLabel(cells) ? undefined : parseSubheading(cells);
    current = subheading ?? current;
    const isSum = cells.some(saysSum) || cells.filter(Boolean).every(parseAmountCell);
    groups.push(subheading !== undefined || isSum ? '' : current);
    yield;
  }
  const used = [...new Set(groups)].filter(Boolean);
  const isGrouped = width > 2 && (used.length > 1 || used.some((text) => WARNING_WORDS.test(text)));
  const lines: Line[] = [];
  for (const [at, one] of written.entries()) {
    // Most lines have a cell for each heading, and need no copy.
    const cells = one.written.length === width ? one.written : headings.map((_, index) => one.written[index] ?? '');
    lines.push({ ...one, cells: isGrouped ? [...cells, groups[at] ?? ''] : cells });
    yield;
  }
  return { line, headings: isGrouped ? [...headings, SUBHEADINGS] : headings, width, lines };
}

/** A file nearly always has one table. A new one starts wherever the headings or their units change. */
export function* readTables(csv: Buffer, findings: Findings): Generator<void, Table[]> {
  const { lines = [], title = [], hasHeadings = true } = (yield* parseCsvLines(csv, findings)) ?? {};
  const [first] = lines;
  if (!first) return [];
  let head = hasHeadings ? first.written : first.written.map(() => '');
  let table = { line: first.line, headings: head, lines: [] as WrittenLine[] };
  const tables = [table];
  const startTable = (line: number, headings: readonly string[]): void => {
    if (table.lines.length === 0) table.headings = headings;
    else if (headings.join() !== table.headings.join()) tables.push((table = { line, headings, lines: [] }));
  };
  for (const one of lines.slice(hasHeadings ? 1 : 0)) {
    const { line, written } = one;
    const continuesHead = line === first.line + 1 && !containsNumbers(written) && written.filter(Boolean).length > 2;
    if (written.join().toLowerCase() === head.join().toLowerCase()) findings.skipLines('title', line);
    else if (isUnitLine(written)) startTable(line, joinHeadingLines(head, written));
    else if (continuesHead) {
      findings.skipLines('title', line);
      startTable(line, joinHeadingLines(head, written));
    } else if (isHeadingLine(written) && !written.some((cell) => cell.endsWith(':'))) {
      findings.skipLines('title', line);
      head = written;
      startTable(line, head);
    } else table.lines.push(one);
    yield;
  }
  const built: Table[] = [];
  for (const [at, one] of tables.entries()) {
    // A later table's own title, such as "Outgoing", is the last line of the table before it.
    const above = tables[at - 1]?.lines.findLast(({ written }) => written.some(Boolean))?.written ?? [];
    built.push(
      yield* buildTable(one.line, one.headings, one.lines, parseSubheading(above) === undefined ? title : above),
    );
  }
  return built;
}
