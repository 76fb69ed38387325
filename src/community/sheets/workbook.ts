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

/** What spreadsheets save a CSV file in, apart from UTF-8. The pages offer these. A program can name any. */
export const CHARSETS = [
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'windows-1254',
  'macintosh',
  'utf-16le',
] as const;

/** The key of the row in which a view keeps the last one that was named. */
export const LAST_CHARSET = 'last';
export const NAME_THE_CHARSET = 'Name its charset in Content-Type, as in text/csv; charset=windows-1252.';

export interface SheetAnswers {
  readonly charset?: string | undefined;
  readonly sheet?: string | undefined;
  readonly hidden?: (typeof HIDDEN_ANSWERS)[number] | undefined;
}

export interface HiddenRows {
  readonly count: number;
  /** The numbers of the first ones. */
  readonly lines: readonly number[];
}

export type OpenedTable =
  /**
   * `csv` is in UTF-8, and `charset` is the file's own if it was another. `skippedRows` are the hidden rows that the
   * user chose to skip. Their lines are empty.
   */
  | { readonly csv: Buffer; readonly charset?: string; readonly skippedRows: readonly number[] }
  /** The file is not in this charset, and the user must name the right one. */
  | { readonly notIn: string }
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

/** No table has these. They come of reading it in the wrong charset. */
const MISREAD = /[\0\x80-\x9f\ufffe]/;

/** Nothing is guessed, because a Windows charset decodes any bytes. */
function openText(bytes: Buffer, charset: string): OpenedTable {
  try {
    const decoder = new TextDecoder(charset, { fatal: true });
    const text = decoder.decode(bytes);
    if (decoder.encoding === 'utf-8') return { csv: bytes, skippedRows: [] };
    if (MISREAD.test(text)) return { notIn: charset };
    return { csv: Buffer.from(text), charset: decoder.encoding, skippedRows: [] };
  } catch {
    return { notIn: charset };
  }
}

/** Opens a CSV or .xlsx file as CSV. @throws Rejection from `limit`, before the rest of the sheet is read */
export async function openTable(
  bytes: Buffer,
  { charset = 'utf-8', sheet, hidden }: SheetAnswers,
  { tooLong, ...limit }: SheetLimit,
): Promise<OpenedTable> {
  const start = bytes.toString('latin1', 0, 100);
  if (OTHER_FORMAT.test(start)) return { fault: 'not-csv' };
  if (!start.startsWith(ZIP)) return openText(bytes, charset);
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
