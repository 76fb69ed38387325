// Opens an upload as a table. An Excel sheet is converted to CSV, one line per row, so that the same code reads both.
import type { Rejection } from '#kernel';
import { readWorkbook } from '#runtime';

export const MAX_COLUMNS = 500;
/** How many hidden rows a question names. */
const MAX_NAMED_ROWS = 100;

/**
 * Why a file cannot be read:
 * - not-csv: it is neither CSV nor a readable .xlsx file
 * - too-large: it is too wide, or unpacks too large
 * - hidden-sheet: only hidden sheets have data
 */
export type TableFault = 'not-csv' | 'too-large' | 'hidden-sheet';

export const HIDDEN_ANSWERS = ['take', 'skip'] as const;

export interface SheetAnswers {
  readonly sheet?: string | undefined;
  readonly hidden?: (typeof HIDDEN_ANSWERS)[number] | undefined;
}

export interface HiddenRows {
  readonly count: number;
  /** The numbers of the first ones. */
  readonly lines: readonly number[];
}

export type OpenedTable =
  /** `skippedRows` are the hidden rows that the user chose to skip. Their lines are empty. */
  | { readonly csv: Buffer; readonly skippedRows: readonly number[] }
  /** The workbook has several sheets, and the user must choose one. */
  | { readonly sheets: readonly string[] }
  /** The sheet has hidden rows, and the user must say whether they count. */
  | { readonly hiddenRows: HiddenRows }
  | { readonly fault: TableFault };

/** How long a workbook's sheet may be. `bytes` limits the text in its cells. */
export interface SheetLimit {
  readonly rows: number;
  readonly bytes: number;
  readonly tooLong: () => Rejection;
}

const ZIP = 'PK\x03\x04';
/**
 * Matches the first bytes of formats that we cannot read: old or encrypted workbooks, PDFs, and the web pages that some
 * programs save as .xls.
 */
const OTHER_FORMAT = /^(\xD0\xCF.\xE0|%PDF|(\xEF\xBB\xBF)?\s*<(\?xml|!doctype|html|table))/i;

/** Opens a CSV or .xlsx file as CSV. @throws Rejection from `limit`, before the rest of the sheet is read */
export async function openTable(
  bytes: Buffer,
  { sheet, hidden }: SheetAnswers,
  { tooLong, ...limit }: SheetLimit,
): Promise<OpenedTable> {
  const start = bytes.toString('latin1', 0, 100);
  if (OTHER_FORMAT.test(start)) return { fault: 'not-csv' };
  if (!start.startsWith(ZIP)) return { csv: bytes, skippedRows: [] };
  const skipsHidden = hidden === 'skip';
  const read = await readWorkbook({ bytes, sheet, skipsHidden, limit: { ...limit, columns: MAX_COLUMNS } });
  if ('sheets' in read) return read;
  if ('fault' in read) {
    if (read.fault === 'too-long') throw tooLong();
    return { fault: read.fault === 'unreadable' ? 'not-csv' : read.fault };
  }
  const { csv, hiddenRows } = read;
  if (hiddenRows.length > 0 && hidden === undefined)
    return { hiddenRows: { count: hiddenRows.length, lines: hiddenRows.slice(0, MAX_NAMED_ROWS) } };
  return { csv: Buffer.from(csv.buffer, csv.byteOffset, csv.length), skippedRows: skipsHidden ? hiddenRows : [] };
}
