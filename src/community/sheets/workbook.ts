// Opens an upload as a table. An Excel sheet is converted to CSV, one line per row, so that the same code reads both.
import { setImmediate as turn } from 'node:timers/promises';
import { Unzip, UnzipInflate, zipSync } from 'fflate';

/**
 * Why a file cannot be read. `not-csv`: it is neither CSV nor a readable .xlsx file. `too-large`: it exceeds one of the
 * size limits below.
 */
export type TableFault = 'not-csv' | 'too-large';

export type OpenedTable =
  | { readonly csv: Buffer; readonly sheet?: string }
  /** The workbook has several sheets, and the user must choose one. */
  | { readonly sheets: readonly string[] }
  | { readonly fault: TableFault };

export const MOST_COLUMNS = 500;
const MOST_UNPACKED = 64 * 1024 * 1024;
const MOST_CELLS = 5_000_000;
/** Excel's own limit. */
const MOST_ROWS = 2 ** 20;
/** How many compressed bytes to unzip at a time. They can expand to 16 MiB at most. */
const PIECE = 16 * 1024;

const ZIP = 'PK\x03\x04';
/**
 * Matches the first bytes of formats that we cannot read: old or encrypted workbooks, PDFs, and the web pages that some
 * programs save as .xls.
 */
const OTHER_FORMAT = /^(\xD0\xCF.\xE0|%PDF|(\xEF\xBB\xBF)?\s*<(\?xml|!doctype|html|table))/i;

/**
 * Unzips the XML files in a workbook. Returns undefined if they exceed the size limit. It counts the bytes as it
 * unpacks them, because an archive can lie about its sizes.
 */
async function unzipXmlParts(bytes: Buffer): Promise<Map<string, Buffer> | undefined> {
  const parts = new Map<string, Uint8Array[]>();
  let size = 0;
  const archive = new Unzip((part) => {
    if (!/\.xml(\.rels)?$/.test(part.name)) return;
    const pieces: Uint8Array[] = [];
    parts.set(part.name, pieces);
    part.ondata = (error, piece) => {
      if (error) throw error;
      size += piece.length;
      pieces.push(piece);
    };
    part.start();
  });
  archive.register(UnzipInflate);
  for (let from = 0; from < bytes.length; from += PIECE) {
    archive.push(bytes.subarray(from, from + PIECE), from + PIECE >= bytes.length);
    if (size > MOST_UNPACKED) return undefined;
    await turn();
  }
  return new Map([...parts].map(([name, pieces]) => [name, Buffer.concat(pieces)]));
}

/**
 * Counts the cells that the Excel library would allocate for a sheet. The library also allocates every empty cell in
 * between, so one value in a far corner could cost gigabytes.
 */
function countSheetCells(xml: Buffer): number {
  let [row, lastRow, lastColumn] = [0, 0, 0];
  for (const [tag, name] of xml.toString('latin1').matchAll(/<(?:\w+:)?(row|c)\s[^<>]*>/g)) {
    const [, letters = '', digits = '0'] = /\sr\s*=\s*["']([A-Z]*)(\d+)["']/.exec(tag) ?? [];
    if (Number(digits) > MOST_ROWS || (digits === '0' && /\sr\s*=/.test(tag))) return Infinity;
    row = Math.max(name === 'row' ? row + 1 : row, Number(digits));
    if (name === 'row' || tag.endsWith('/>')) continue;
    lastRow = row;
    lastColumn = Math.max(
      lastColumn,
      letters.split('').reduce((column, letter) => column * 26 + parseInt(letter, 36) - 9, 0),
    );
  }
  return Math.max(row, lastRow * lastColumn);
}

function formatExcelDate(date: Date): string {
  if (Number.isNaN(date.getTime())) return '#VALUE!';
  const [day = '', time = ''] = new Date(Math.round(date.getTime() / 1000) * 1000).toISOString().split(/[T.]/);
  // Excel stores a time without a date as a time on the first day of its calendar. Return only the time.
  if (day < '1904-01-02') return time;
  return time === '00:00:00' ? day : `${day} ${time}`;
}

function formatExcelNumber(number: number): string {
  // Excel keeps only fifteen significant digits. Write a longer number with an exponent, so that it is recognised as
  // damaged.
  if (Math.abs(number) >= 1e15) return number.toExponential().toUpperCase();
  // Add a fourth decimal, so that the point in 1.125 is not read as a thousands separator.
  return String(Number(number.toPrecision(15))).replace(/\.\d{3}$/, '$&0');
}

function toCsvCell(cell: unknown): string {
  if (cell instanceof Date) return `"${formatExcelDate(cell)}"`;
  if (typeof cell === 'number') return `"${formatExcelNumber(cell)}"`;
  if (typeof cell === 'boolean') return `"${cell}"`;
  return typeof cell === 'string' ? `"${cell.replace(/\s+/g, ' ').replaceAll('"', '""')}"` : '""';
}

async function readSheets(bytes: Buffer) {
  const parts = await unzipXmlParts(bytes);
  if (!parts || [...parts.values()].reduce((cells, xml) => cells + countSheetCells(xml), 0) > MOST_CELLS)
    return 'too-large';
  // Loaded lazily, because every thread of the service imports this file.
  const { default: readWorkbook } = await import('read-excel-file/universal');
  // Zip the unpacked files again, without compression, so that the library reads only the data whose size we have
  // checked.
  const sheets = await readWorkbook(new Blob([zipSync(Object.fromEntries(parts), { level: 0 })]));
  return sheets.filter(({ data }) => data.length > 0);
}

/**
 * Opens a CSV or .xlsx file as CSV.
 * @param sheet the name of the sheet to read, needed only if several sheets have data
 */
export async function openTable(bytes: Buffer, sheet?: string): Promise<OpenedTable> {
  const start = bytes.toString('latin1', 0, 100);
  if (OTHER_FORMAT.test(start)) return { fault: 'not-csv' };
  if (!start.startsWith(ZIP)) return { csv: bytes };
  // Damaged archives, and others such as .ods, make the libraries throw errors of many kinds.
  const sheets = await readSheets(bytes).catch(() => 'not-csv' as const);
  if (typeof sheets === 'string') return { fault: sheets };
  if (sheets.length === 0) return { csv: Buffer.alloc(0) };
  const chosen = sheets.find((one) => (sheet === undefined ? sheets.length === 1 : one.sheet === sheet));
  if (!chosen) return { sheets: sheets.map((one) => one.sheet) };
  const lines: string[] = [];
  let size = 0;
  for (const cells of chosen.data) {
    // Check the size again. A workbook stores a repeated text only once, so the CSV can be far larger than the unzipped
    // file.
    size += cells.reduce<number>((sum, cell) => sum + (typeof cell === 'string' ? cell.length : 0), 0);
    if (size > MOST_UNPACKED) return { fault: 'too-large' };
    if (lines.push(cells.map(toCsvCell).join('\t')) % 1_000 === 0) await turn();
  }
  return { csv: Buffer.from(`${lines.join('\n')}\n`), sheet: chosen.sheet };
}
