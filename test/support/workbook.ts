// Makes an .xlsx file from rows of cells, by the names of its sheets, and reads one that the service made.
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import readWorkbook from 'read-excel-file/node';
import writeWorkbook from 'write-excel-file/node';

type Cell = string | number | Date | null;

const cellOf = (value: Cell) => (value instanceof Date ? { value, format: 'dd/mm/yyyy hh:mm' } : value);

export const workbook = (sheets: Readonly<Record<string, readonly (readonly Cell[])[]>>): Promise<Buffer> =>
  writeWorkbook(
    Object.entries(sheets).map(([sheet, rows]) => ({ sheet, data: rows.map((row) => row.map(cellOf)) })),
  ).toBuffer();

/** The rows of each sheet, by its name. */
export async function sheetsOf(response: Response) {
  const sheets = await readWorkbook(Buffer.from(await response.arrayBuffer()));
  return Object.fromEntries(sheets.map(({ sheet, data }) => [sheet, data]));
}

/** The rows before the empty one, which totals and notes follow. */
export function withoutFoot<R extends readonly unknown[]>(rows: readonly R[]): R[] {
  const gap = rows.findIndex((row) => row.every((cell) => cell === null));
  return rows.slice(0, gap < 0 ? undefined : gap);
}

/** Each row's filled cells, as one text. */
export const linesOf = (rows: readonly (readonly unknown[])[] = []): string[] =>
  rows.map((row) => row.filter((cell) => cell !== null).join(' | '));

/** Rewrites the XML inside a workbook, for what the library cannot write. `edits` are keyed by the path below `xl/`. */
export function editWorkbook(bytes: Buffer, edits: Readonly<Record<string, (xml: string) => string>>): Buffer {
  const parts = unzipSync(bytes);
  for (const [name, edit] of Object.entries(edits))
    parts[`xl/${name}`] = strToU8(edit(strFromU8(parts[`xl/${name}`] ?? new Uint8Array())));
  return Buffer.from(zipSync(parts, { level: 1 }));
}

/** Hides rows of the first sheet, as a filter does. */
export const hideRows = (bytes: Buffer, ...rows: readonly number[]): Buffer =>
  editWorkbook(bytes, {
    'worksheets/sheet1.xml': (xml) => xml.replace(new RegExp(`<row r="(${rows.join('|')})"`, 'g'), '$& hidden="1"'),
  });
