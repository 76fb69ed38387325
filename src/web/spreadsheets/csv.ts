// Writes a list as CSV. Adds names beside ids, formats numbers and times for the viewer's language, and escapes
// formulas.
import { ACCOUNTED, INCOMING } from '#custody';
import { INSTANT, isUuid } from '#kernel';
import type { Visit } from '../visit.ts';
import { propertyToHeading, type Column, type Row } from './columns.ts';

/**
 * Spreadsheets run a cell that starts with one of these characters as a formula. Text after any separator is escaped
 * too, since the separator varies by country.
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
function plainProperties(rows: readonly Row[]): string[] {
  const plain = rows.flatMap((row) =>
    Object.entries(row)
      .filter(([, value]) => typeof value !== 'object' || value === null)
      .map(([name]) => name),
  );
  return [...new Set(plain)].filter((name) => rows.some((row) => row[name] !== null && row[name] !== undefined));
}

/**
 * An id that has a name gets two columns, the name and the id. A blank row has no ids, so its `names` lists those
 * properties.
 */
function plainColumns(visit: Visit, shown: readonly Row[]): Omit<Column, 'kind'>[] {
  return plainProperties(shown).flatMap((name) => {
    const heading = propertyToHeading(name);
    const of = (row: Row) => formatCsvValue(visit, name, row[name]);
    const isNamed = ({ [name]: value, names }: Row): boolean =>
      isUuid(value) ? visit.nameOf(value) !== undefined : value === '' && name in Object(names);
    if (!shown.some(isNamed)) return { heading, of };
    return [
      { heading, of: (row: Row) => formatCsvValue(visit, name, visit.nameOf(String(row[name]))) },
      { heading: `${heading} (id)`, of },
    ];
  });
}

export interface CsvParts {
  /**
   * The rows to read the plain columns from, one per list row. An empty list has one blank row, to supply the headings.
   */
  readonly plain?: readonly Row[];
  readonly columns?: readonly Column[];
}

export function toCsv(visit: Visit, rows: readonly Row[], { plain = rows, columns = [] }: CsvParts = {}): string {
  // In languages with a decimal comma, spreadsheets expect semicolons between columns.
  const separator = hasDecimalComma(visit) ? ';' : ',';
  const first = plainColumns(visit, plain);
  const lines = [
    [...first, ...columns].map(({ heading }) => heading),
    ...rows.map((row, index) => [
      ...first.map(({ of }) => of(plain[index] ?? row)),
      ...columns.map(({ kind, of }) =>
        kind === 'number' || kind === 'share' ? localiseDecimal(visit, of(row)) : formatCsvValue(visit, '', of(row)),
      ),
    ]),
  ];
  // The byte order mark makes spreadsheets read the file as UTF-8.
  return `\uFEFF${lines.map((line) => line.map((text) => quoteCell(text, separator)).join(separator)).join('\r\n')}\r\n`;
}
