// Writes a list as CSV. Adds names beside ids, formats numbers and times for the viewer's language, and escapes
// formulas.
import { ACCOUNTED, INCOMING } from '#custody';
import { INSTANT, isUuid } from '#kernel';
import type { Visit } from '../visit.ts';
import { propertyToHeading, type Column, type Row } from './columns.ts';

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
  'arrived',
  'accepted',
  'refused',
  ...INCOMING,
  ...ACCOUNTED,
]);

const hasDecimalComma = ({ say }: Visit): boolean => say.number(0.5).includes(',');
const localiseDecimal = (visit: Visit, decimal: string): string =>
  hasDecimalComma(visit) ? decimal.replace('.', ',') : decimal;

function formatCsvValue(visit: Visit, name: string, value: unknown): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'number' || (AMOUNTS.has(name) && typeof value === 'string' && DECIMAL.test(value)))
    return localiseDecimal(visit, String(value));
  if (typeof value === 'boolean') return visit.words.readable[value ? 'yes' : 'no'];
  if (typeof value !== 'string') return JSON.stringify(value);
  if (INSTANT.test(value)) return visit.say.local(value).replace('T', ' ');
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
function buildScalarColumns(visit: Visit, shown: readonly Row[]): Omit<Column, 'kind'>[] {
  return listScalarProperties(shown).flatMap((name) => {
    const heading = propertyToHeading(name);
    const formatCell = (row: Row) => formatCsvValue(visit, name, row[name]);
    const holdsNamedId = ({ [name]: value, names }: Row): boolean =>
      isUuid(value) ? visit.nameOf(value) !== undefined : value === '' && name in Object(names);
    if (!shown.some(holdsNamedId)) return { heading, of: formatCell };
    return [
      { heading, of: (row: Row) => formatCsvValue(visit, name, visit.nameOf(String(row[name]))) },
      { heading: `${heading} (id)`, of: formatCell },
    ];
  });
}

export interface CsvParts {
  readonly leading?: readonly Column[];
  /**
   * The rows from which the columns for top-level properties are read, one per list row. For an empty list, pass one
   * blank row to supply the headings.
   */
  readonly plain?: readonly Row[];
  readonly columns?: readonly Column[];
}

export function toCsv(
  visit: Visit,
  rows: readonly Row[],
  { leading = [], plain = rows, columns = [] }: CsvParts = {},
): string {
  // In languages with a decimal comma, spreadsheets expect semicolons between columns.
  const separator = hasDecimalComma(visit) ? ';' : ',';
  const first = buildScalarColumns(visit, plain);
  const cellsOf = (row: Row, some: readonly Column[]): string[] =>
    some.map(({ kind, of }) =>
      kind === 'number' || kind === 'share' ? localiseDecimal(visit, of(row)) : formatCsvValue(visit, '', of(row)),
    );
  const lines = [
    [...leading, ...first, ...columns].map(({ heading }) => heading),
    ...rows.map((row, index) => [
      ...cellsOf(row, leading),
      ...first.map(({ of }) => of(plain[index] ?? row)),
      ...cellsOf(row, columns),
    ]),
  ];
  // The byte order mark makes spreadsheets read the file as UTF-8.
  return `\uFEFF${lines.map((line) => line.map((text) => quoteCell(text, separator)).join(separator)).join('\r\n')}\r\n`;
}
