// The table in a register's file: its sheet, its records, and what its columns hold.
import { Readable } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { CsvError, parse, type InfoRecord, type Parser } from 'csv-parse';
import {
  resolveColumns,
  MAX_COLUMNS,
  NAME_THE_CHARSET,
  openTable,
  readSheetText,
  SurveyedColumn,
  type ColumnAnswers,
  type ColumnStep,
  type LayoutMemory,
  type SheetAnswers,
  type SheetLimit,
  type TableFault,
} from '../sheets/index.ts';
import { cleanCellText } from './card-number.ts';
import { columnForHeading, matchColumns, type Column } from './columns.ts';
import { describeRegisterTable, WARNING_WORDS } from './guesses.ts';
import { registerRejections } from './rejections.ts';

/** The longest line that the parser accepts, in bytes. */
const MAX_LINE_LENGTH = 10_000;
/** The parser does not count separators towards that limit, so this one on all characters backs it up. */
const MAX_RECORD_LENGTH = 1_000_000;
/** How many lines to parse before yielding to the event loop. A file may have hundreds of thousands. */
const LINES_PER_TURN = 500;
/** Matches the label of a totals row below the last person. */
export const TOTAL = /^(?:summe|gesamt\p{L}*|insgesamt|zusammen|anzahl|totals?|sum|count|grand total)\b:?/iu;

/** Excel's own limit. A register may have more rows than people, because some rows do not count. */
const MAX_ROWS = 2 ** 20;
export const REGISTER_SHEET: SheetLimit = {
  rows: MAX_ROWS,
  bytes: 64 * 1024 * 1024,
  tooLong: () => registerRejections.RegisterTooLarge({ lines: MAX_ROWS }),
};

export interface RegisterTable {
  readonly csv: Buffer;
  /** The file's charset, unless it is UTF-8. */
  readonly charset?: string | undefined;
  /** The number of columns. */
  readonly width: number;
  readonly step: ColumnStep<Column>;
  /** How many hidden rows the steward chose to skip. */
  readonly hidden: number;
}

interface ScanResult {
  readonly headings: readonly string[];
  readonly headLine: number;
  /** The first line that could not be parsed. */
  readonly brokenAt?: number;
}

const isHeaderRow = (record: readonly string[], headings: readonly string[]): boolean =>
  headings.every((heading, index) => heading.toLowerCase() === (record[index] ?? '').toLowerCase());

/** Counts the lines before any is parsed, which takes far longer. @throws Rejection RegisterTooLarge */
async function checkLength(csv: Buffer): Promise<void> {
  let feeds = 0;
  let returns = 0;
  for (const piece of readSheetText(csv, columnForHeading).text) {
    feeds += piece.split('\n').length - 1;
    returns += piece.split('\r').length - 1;
    if (Math.max(feeds, returns) > MAX_ROWS) throw REGISTER_SHEET.tooLong();
    await turn();
  }
}

/** Hands the text to the parser piece by piece, and watches over stretches that give no record, such as empty lines. */
async function* feedInTurns(text: Iterable<string>, parser: Parser): AsyncGenerator<string> {
  let ended = 0;
  let sinceRecord = 0;
  for (const piece of text) {
    const { records, empty_lines: empty } = parser.info;
    sinceRecord = records + empty > ended ? 0 : sinceRecord + piece.length;
    ended = records + empty;
    if (sinceRecord > MAX_RECORD_LENGTH) throw new CsvError('CSV_MAX_RECORD_SIZE', 'a record has too many fields');
    yield piece;
    await turn();
  }
}

/** Calls `take` for each record. It skips header rows, which printed lists repeat on every page. */
export async function forEachRecord(
  csv: Buffer,
  take: (record: readonly string[], line: number, headings: readonly string[]) => void,
): Promise<ScanResult> {
  const { text, delimiter, above, hasHeadings, hasLines } = readSheetText(csv, columnForHeading);
  if (!hasLines) throw registerRejections.EmptyRegister();
  // One file can mix line endings if it was edited in several programs.
  const parser = parse({
    bom: true,
    delimiter,
    info: true,
    record_delimiter: ['\r\n', '\n', '\r'],
    relax_column_count: true,
    relax_quotes: true,
    skip_empty_lines: true,
    trim: true,
    max_record_size: MAX_LINE_LENGTH,
  });
  const source = Readable.from(feedInTurns(text, parser)).on('error', (error) => parser.destroy(error));
  source.pipe(parser);
  let headings: readonly string[] | undefined;
  let records = 0;
  let last = above;
  try {
    for await (const { record, info } of parser as AsyncIterable<{
      readonly record: readonly string[];
      readonly info: InfoRecord;
    }>) {
      last = info.lines + above;
      headings ??= hasHeadings ? record : record.map(() => '');
      // Spreadsheets save an empty row as a line of separators.
      if (record.some((cell) => cell !== '') && !(hasHeadings && isHeaderRow(record, headings)))
        take(record, last, headings);
      if ((records += 1) % LINES_PER_TURN === 0) await turn();
    }
    return { headings: headings ?? [], headLine: above + 1 };
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    // The broken part starts after the last line that was parsed.
    return { headings: headings ?? [], headLine: above + 1, brokenAt: last + 1 };
  } finally {
    source.destroy();
  }
}

const invalidRegisterRejection = (
  fault: { readonly line: number; readonly fault: string; readonly columns?: readonly string[] },
  more: object = {},
) => registerRejections.InvalidRegister({ faults: [fault], total: 1, ...more });

const unreadableRegisterRejection = (fault: TableFault) => invalidRegisterRejection({ line: 1, fault });

/**
 * Builds the rejection for missing or ambiguous columns. Its `question` holds the column report, from which the steward
 * can choose what each column means.
 */
function unclearColumnsRejection(
  { headings, headLine: line }: ScanResult,
  { report }: ColumnStep<Column>,
  isAnswered: boolean,
) {
  const known = matchColumns(headings);
  const missing = isAnswered || report.remembered ? report.missing : known.missing;
  const open = report.columns.filter(({ question }) => question).map(({ heading }) => heading);
  const isLacking = missing.length > 0 && known.unclear.length === 0;
  return invalidRegisterRejection(
    isLacking ? { line, fault: 'no-such-column', columns: missing } : { line, fault: 'unclear-column', columns: open },
    { question: report },
  );
}

/**
 * Finds the table in an uploaded file and works out what its columns hold.
 * @throws Rejection EmptyRegister, or InvalidRegister with `sheets` to choose from, `hiddenRows`, or a `question`
 * about the columns
 */
export async function openRegister(
  bytes: Buffer,
  answers: ColumnAnswers & SheetAnswers = {},
  { layouts, today }: { readonly layouts?: LayoutMemory; readonly today?: string } = {},
): Promise<RegisterTable> {
  const table = await openTable(bytes, answers, REGISTER_SHEET);
  if ('fault' in table) throw unreadableRegisterRejection(table.fault);
  if ('notIn' in table)
    throw invalidRegisterRejection(
      { line: 1, fault: 'unclear-charset' },
      { why: `It is not in ${table.notIn}. ${NAME_THE_CHARSET}` },
    );
  if ('sheets' in table) throw invalidRegisterRejection({ line: 1, fault: 'unclear-sheet' }, { sheets: table.sheets });
  if ('hiddenRows' in table)
    throw invalidRegisterRejection({ line: table.hiddenRows.lines[0] ?? 1, fault: 'hidden-rows' }, table);
  await checkLength(table.csv);
  let columns: SurveyedColumn[] | undefined;
  const walked = await forEachRecord(table.csv, (record, _, headings) => {
    if (headings.length > MAX_COLUMNS) throw unreadableRegisterRejection('too-large');
    columns ??= headings.map((heading) => new SurveyedColumn(cleanCellText(heading), WARNING_WORDS, today));
    if (TOTAL.test(record.find(Boolean) ?? '') && record.filter(Boolean).length <= 2) return;
    for (const [index, column] of columns.entries()) column.addCell(cleanCellText(record[index] ?? ''));
  });
  if (walked.brokenAt !== undefined && !columns)
    throw invalidRegisterRejection({ line: walked.brokenAt, fault: 'malformed' });
  if (!columns) throw registerRejections.EmptyRegister();
  const step = resolveColumns(columns, describeRegisterTable(columns), answers, layouts);
  if (!step.isClear) throw unclearColumnsRejection(walked, step, step.layout !== undefined);
  return { csv: table.csv, charset: table.charset, width: columns.length, step, hidden: table.skippedRows.length };
}
