// Writes a list as CSV. Adds names beside ids, formats numbers for the viewer's language, and escapes formulas.
import { ACCOUNTED, INCOMING } from '#custody';
import type { PagedRows } from '#http';
import { formatWithOffset, INSTANT, isUuid, msOf } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { propertyToHeading, type Column, type Row } from './columns.ts';
import { keepNeededColumns } from './survey.ts';

/**
 * Matches the places where a spreadsheet would start a formula: a cell that begins with `=`, `+`, `-`, `@`, a tab or a
 * carriage return. It also matches after any possible separator, because the separator varies by country.
 */
const FORMULA = /(^|[,;\t\r\n])(?=[=+\-@\t\r])/g;
/** A plain decimal, as used in quantities. */
const DECIMAL = /^-?(0|[1-9]\d*)(\.\d+)?$/;
/** The columns that hold amounts. Digits in other columns are codes, which must keep their zeros. */
const AMOUNTS = new Set<string>([
  'amount',
  'balance',
  'difference',
  'openingStock',
  'arrived',
  'accepted',
  'refused',
  ...INCOMING,
  ...ACCOUNTED,
]);

/** The viewer, and the decimal sign of their language. */
interface Reader {
  readonly visit: Visit;
  readonly decimalSign: '.' | ',';
  readonly isOwn: boolean;
}

function formatCsvValue({ visit, decimalSign, isOwn }: Reader, name: string, value: unknown): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'number' || (AMOUNTS.has(name) && typeof value === 'string' && DECIMAL.test(value)))
    return String(value).replace('.', decimalSign);
  if (typeof value === 'boolean') return visit.words.readable[value ? 'yes' : 'no'];
  if (typeof value !== 'string') return JSON.stringify(value);
  if (!isOwn && INSTANT.test(value)) return formatWithOffset(msOf(value), visit.say.timeZone);
  return value.replace(FORMULA, "$1'");
}

const quoteCell = (text: string, separator: string): string =>
  text.includes(separator) || /["\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;

/** The rows' property names in order of first appearance, leaving out nested and always-empty ones. */
function listScalarProperties(rows: readonly Row[]): string[] {
  const plain = rows.flatMap((row) =>
    Object.entries(row)
      .filter(([, value]) => typeof value !== 'object' || value === null)
      .map(([name]) => name),
  );
  return [...new Set(plain)].filter((name) => rows.some((row) => row[name] !== null && row[name] !== undefined));
}

/**
 * Builds a column for each top-level property. A property that holds the id of a person or party gets two: the name and
 * the id. The blank row of an empty list has no ids, so its `names` object says which properties would hold them.
 */
function buildScalarColumns(reader: Reader, shown: readonly Row[]): Omit<Column, 'kind'>[] {
  const { visit } = reader;
  return listScalarProperties(shown).flatMap((name) => {
    const heading = propertyToHeading(name);
    const formatCell = (row: Row) => formatCsvValue(reader, name, row[name]);
    const holdsNamedId = ({ [name]: value, names }: Row): boolean =>
      isUuid(value) ? visit.nameOf(value) !== undefined : value === '' && name in Object(names);
    if (!shown.some(holdsNamedId)) return { heading, of: formatCell };
    return [
      { heading, of: (row: Row) => formatCsvValue(reader, name, visit.nameOf(String(row[name]))) },
      { heading: `${heading} (id)`, of: formatCell },
    ];
  });
}

export interface CsvParts {
  /** In an operator's own projection, a text that looks like a time is still a text. */
  readonly isOwn?: true | undefined;
  readonly leading?: readonly Column[];
  /** Gives each top-level property a column. */
  readonly plain?: {
    /** Makes the row whose properties are shown. */
    readonly reshape: (row: Row) => Row;
    /** Of the reshaped rows. For an empty list, pass one blank row to supply the headings. */
    readonly samples: readonly Row[];
  };
  readonly columns?: readonly Column[];
}

/** Yields the file a page at a time. */
export async function* writeCsv(visit: Visit, pages: PagedRows, parts: CsvParts): AsyncGenerator<string> {
  const reader: Reader = {
    visit,
    isOwn: parts.isOwn ?? false,
    decimalSign: visit.say.number(0.5).includes(',') ? ',' : '.',
  };
  // In languages with a decimal comma, spreadsheets expect semicolons between columns.
  const separator = reader.decimalSign === ',' ? ';' : ',';
  const leading = await keepNeededColumns(parts.leading ?? [], pages);
  const scalars = buildScalarColumns(reader, parts.plain?.samples ?? []);
  const columns = await keepNeededColumns(parts.columns ?? [], pages);
  const toLine = (cells: readonly string[]): string =>
    `${cells.map((text) => quoteCell(text, separator)).join(separator)}\r\n`;
  const cellsOf = (row: Row, some: readonly Column[]): string[] =>
    some.map(({ kind, of }) =>
      kind === 'number' || kind === 'share'
        ? of(row).replace('.', reader.decimalSign)
        : formatCsvValue(reader, '', of(row)),
    );
  function writeRow(row: Row): string {
    const shown = parts.plain?.reshape(row) ?? row;
    return toLine([...cellsOf(row, leading), ...scalars.map(({ of }) => of(shown)), ...cellsOf(row, columns)]);
  }
  // The byte order mark makes spreadsheets read the file as UTF-8.
  yield `\uFEFF${toLine([...leading, ...scalars, ...columns].map(({ heading }) => heading))}`;
  for await (const page of pages) yield page.map(writeRow).join('');
}
