// Reads the cells of one sheet, and writes them as CSV.
import { formatCell, type CellContext } from './cell-text.ts';
import { appendText, type Sheet } from './contents.ts';
import { isTrue, parsePart, WorkbookRefused } from './parts.ts';
import type { ReadSheet, SheetRequest } from './read-workbook.ts';

/** Empty cells between the filled ones count too, because the CSV has to write them. */
const MAX_CELLS = 5_000_000;

interface FilledCell {
  /** Rows and columns are counted from 1. */
  readonly row: number;
  readonly column: number;
  readonly text: string;
  readonly isHidden: boolean;
}

const columnNumberOf = (letters: string): number =>
  letters.split('').reduce((column, letter) => column * 26 + Number.parseInt(letter, 36) - 9, 0);

/** Calls `take` for each cell that shows something, in order. A row or cell without an address follows the last one. */
function forEachFilledCell(
  { part }: Sheet,
  context: CellContext,
  take: (cell: FilledCell) => void,
  isDone = (): boolean => false,
): void {
  let row = 0;
  let column = 0;
  let rowBefore = 0;
  let isHidden = false;
  let type = '';
  let style = 0;
  let value = '';
  parsePart(part, {
    isDone,
    open(name, attribute, parent) {
      if (name === 'row' && parent === 'sheetData') {
        [rowBefore, row, column] = [row, Number(attribute('r') ?? row + 1), 0];
        isHidden = isTrue(attribute('hidden')) || (isTrue(attribute('customHeight')) && Number(attribute('ht')) === 0);
      } else if (name === 'c' && parent === 'row') {
        const [, letters, digits] = /^([A-Z]{1,3})(\d+)$/.exec(attribute('r') ?? '') ?? [];
        const next = letters === undefined ? column + 1 : columnNumberOf(letters);
        row = Number(digits ?? row);
        if (!Number.isInteger(row) || row <= rowBefore || next <= column) throw new WorkbookRefused('unreadable');
        [column, type, style, value] = [next, attribute('t') ?? 'n', Number(attribute('s') ?? 0), ''];
      }
    },
    close(name, text, parent) {
      value = name === 'v' && type !== 'inlineStr' ? text : appendText(value, name, text, parent);
      const shown = name === 'c' && parent === 'row' ? formatCell({ type, style, value }, context) : '';
      if (shown !== '') take({ row, column, text: shown, isHidden });
    },
  });
}

export function hasData(sheet: Sheet, context: CellContext): boolean {
  let isFound = false;
  forEachFilledCell(
    sheet,
    context,
    () => (isFound = true),
    () => isFound,
  );
  return isFound;
}

/** A line of CSV up to its last filled cell. */
interface Line {
  readonly text: string;
  readonly width: number;
}

/** Fills all lines up to the same width. A missing line is an empty row. */
function writeLines(lines: readonly (Line | undefined)[], width: number): Uint8Array {
  const pad = (line: Line = { text: '""', width: 1 }): string => `${line.text}${'\t""'.repeat(width - line.width)}\n`;
  let size = 0;
  for (const line of lines) size += Buffer.byteLength(pad(line));
  const csv = Buffer.alloc(size);
  let end = 0;
  for (const line of lines) end += csv.write(pad(line), end);
  return csv;
}

export function readSheetAsCsv(sheet: Sheet, context: CellContext, { skipsHidden, limit }: SheetRequest): ReadSheet {
  const lines: (Line | undefined)[] = [];
  const hiddenRows: number[] = [];
  let cells: string[] = [];
  let width = 0;
  let size = 0;
  let current = 0;
  const endLine = (): void => {
    if (cells.length > 0) lines.push({ text: cells.join('\t'), width: cells.length });
    cells = [];
  };
  forEachFilledCell(sheet, context, ({ row, column, text, isHidden }) => {
    // A workbook stores a repeated text only once, so its cells can hold far more than it unpacks to.
    size += Buffer.byteLength(text);
    if (row > limit.rows || size > limit.bytes) throw new WorkbookRefused('too-long');
    if (row < current) throw new WorkbookRefused('unreadable');
    if (row > current) endLine();
    if (row > current && isHidden) hiddenRows.push(row);
    current = row;
    if (isHidden && skipsHidden) return;
    width = Math.max(width, column);
    if (width > limit.columns || row * width > MAX_CELLS) throw new WorkbookRefused('too-large');
    while (lines.length < row - 1) lines.push(undefined);
    while (cells.length < column - 1) cells.push('""');
    cells.push(`"${text.replaceAll('"', '""')}"`);
  });
  endLine();
  return { csv: writeLines(lines, width), hiddenRows };
}
