// Finds the header row and the delimiter of an uploaded table in UTF-8.

/** Returns what a heading means, or undefined if the heading is unknown. */
type ColumnOf = (heading: string) => string | undefined;

/** How many bytes to decode at a time. */
const PIECE = 16 * 1024;
/** How many lines to search for the header row, which may follow a title. */
const LINES_ABOVE = 30;
const MAX_HEAD_LENGTH = 100_000;
/** The CSV delimiters to try. Spreadsheets use different ones in different countries. */
const DELIMITERS = [',', ';', '\t', '|'];
const LINE = /\r\n|\n|\r/;

/** Leaves out the first `skipped` characters. */
function* decodeInChunks(bytes: Buffer, skipped = 0): Generator<string> {
  const decoder = new TextDecoder();
  for (let from = 0, passed = 0; from < bytes.length; from += PIECE) {
    const piece = decoder.decode(bytes.subarray(from, from + PIECE), { stream: from + PIECE < bytes.length });
    if (passed + piece.length > skipped) yield piece.slice(Math.max(0, skipped - passed));
    passed += piece.length;
  }
}

const readDeclaredSeparator = (line: string): string | undefined => /^"?sep=(.)"?/i.exec(line)?.[1];

export interface SheetText {
  readonly delimiter: string;
  /** The number of lines above the table. */
  readonly above: number;
  /** The filled cells of the last non-empty line above the table. */
  readonly title: readonly string[];
  /** False if the table has no header row, so that its first line is data. */
  readonly hasHeadings: boolean;
  /** The text from the table's first line on, in chunks. */
  readonly text: Iterable<string>;
  /** False if the file has no line break, which means that it has at most a header row. */
  readonly hasLines: boolean;
}

/** A rough split, good enough to find the table. A real CSV parser reads it afterwards. */
const splitCellsRoughly = (line: string, delimiter: string): string[] =>
  line
    .replace(/"([^"]*)"/g, (_, quoted: string) => quoted.replaceAll(delimiter, ' '))
    .split(delimiter)
    .map((cell) => cell.trim());

/** Whether a cell is a number, a code or a date. Headings rarely are. */
const isMostlyDigits = (cell: string): boolean => cell.replace(/\D/g, '').length * 2 >= cell.length && /\d/.test(cell);

/**
 * Picks the delimiter that splits the most lines into the same number of cells. In a tie, any other delimiter beats the
 * comma, which may be a decimal mark.
 */
function detectDelimiter(lines: readonly string[], delimiters: readonly string[]): string {
  const countLinesOfEqualWidth = (delimiter: string): number => {
    const widths = lines.map((line) => splitCellsRoughly(line, delimiter).length).filter((width) => width > 1);
    return Math.max(0, ...[...Map.groupBy(widths, (width) => width).values()].map(({ length }) => length));
  };
  return delimiters.reduce((best, one) =>
    countLinesOfEqualWidth(one) >= Math.max(1, countLinesOfEqualWidth(best)) ? one : best,
  );
}

interface Head {
  readonly line: number;
  readonly delimiter: string;
  readonly hasHeadings: boolean;
}

/**
 * Finds the header row: the line with the most known headings. If no line has enough, it takes the first line in which
 * most columns are filled.
 */
function findHeaderRow(all: readonly string[], columnOf: ColumnOf): Head {
  const said = readDeclaredSeparator(all[0] ?? '');
  const [lines, delimiters] = said === undefined ? [all, DELIMITERS] : [all.with(0, ''), [said]];
  const candidates = lines.flatMap((text, line) =>
    delimiters.map((delimiter) => {
      const cells = splitCellsRoughly(text, delimiter).filter(Boolean);
      const known = new Set(cells.flatMap((cell) => columnOf(cell) ?? [])).size;
      return { line, delimiter, known, filled: cells.length, figures: cells.filter(isMostlyDigits).length };
    }),
  );
  const steady = detectDelimiter(lines, delimiters);
  const parted = candidates.filter(({ delimiter }) => delimiter === steady);
  const width = Math.max(...parted.map(({ filled }) => filled));
  const [named] = candidates
    .filter(({ known, figures, filled }) => known > Math.max(1, figures) && (known > 2 || filled * 2 > width))
    .toSorted((a, b) => b.known - a.known || b.filled - a.filled);
  if (named) return { line: named.line, delimiter: named.delimiter, hasHeadings: true };
  const wide = parted.filter(({ filled }) => filled * 2 > width);
  // Prefer a line without numbers, because a title such as "From, 1 May, To, 31 May" may come before the headings.
  const worded = wide.slice(0, 3).find(({ figures }) => figures === 0);
  const first = worded && worded.filled >= (wide[0]?.filled ?? 0) ? worded : wide[0];
  return { line: first?.line ?? 0, delimiter: steady, hasHeadings: !first || first.figures === 0 || first.known > 1 };
}

export function readSheetText(bytes: Buffer, columnOf: ColumnOf): SheetText {
  let beginning = '';
  for (const piece of decodeInChunks(bytes)) if ((beginning += piece).length >= MAX_HEAD_LENGTH) break;
  const lines = beginning.slice(0, MAX_HEAD_LENGTH).split(LINE);
  const { line, delimiter, hasHeadings } = findHeaderRow(lines.slice(0, LINES_ABOVE), columnOf);
  let from = 0;
  for (const { length } of lines.slice(0, line)) from += length + (beginning.startsWith('\r\n', from + length) ? 2 : 1);
  const titles = lines.slice(0, line).map((text) => splitCellsRoughly(text, delimiter).filter(Boolean));
  return {
    delimiter,
    above: line,
    title: titles.findLast(({ length }) => length > 0) ?? [],
    hasHeadings,
    hasLines: lines.length > 1,
    text: decodeInChunks(bytes, from),
  };
}
