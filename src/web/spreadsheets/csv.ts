// A list as CSV: names beside ids, numbers and times as the reader's language writes them, and text that stays text.
import { ACCOUNTED, INCOMING } from '#custody/ledger';
import { INSTANT, isUuid } from '#kernel';
import type { Visit } from '../visit.ts';
import { headingOf, type Column, type Row } from './columns.ts';

/** Spreadsheets take what begins like this for a formula, and would run it; in another country also what follows its separator. */
const FORMULA = /(^|[,;\t\r\n])(?=[=+\-@\t\r])/g;
/** A plain decimal, as quantities have it. */
const DECIMAL = /^-?(0|[1-9]\d*)(\.\d+)?$/;
/** Columns that hold amounts: everywhere else figures are codes, whose zeros count. */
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
const numberFor = (visit: Visit, decimal: string): string =>
  hasDecimalComma(visit) ? decimal.replace('.', ',') : decimal;

function textOf(visit: Visit, name: string, value: unknown): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'number' || (AMOUNTS.has(name) && typeof value === 'string' && DECIMAL.test(value)))
    return numberFor(visit, String(value));
  if (typeof value === 'boolean') return visit.words.readable[value ? 'yes' : 'no'];
  if (typeof value !== 'string') return JSON.stringify(value);
  if (INSTANT.test(value)) return visit.say.local(value).replace('T', ' ');
  return value.replace(FORMULA, "$1'");
}

const cell = (text: string, separator: string): string =>
  text.includes(separator) || /["\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;

/** In the order in which they first occur, without those that are nested or always empty. */
function plainProperties(rows: readonly Row[]): string[] {
  const plain = rows.flatMap((row) =>
    Object.entries(row)
      .filter(([, value]) => typeof value !== 'object' || value === null)
      .map(([name]) => name),
  );
  return [...new Set(plain)].filter((name) => rows.some((row) => row[name] !== null && row[name] !== undefined));
}

/** A name comes with its id. A blank row has no ids, and says in `names` which properties would be named. */
function plainColumns(visit: Visit, shown: readonly Row[]): Omit<Column, 'kind'>[] {
  return plainProperties(shown).flatMap((name) => {
    const heading = headingOf(name);
    const of = (row: Row) => textOf(visit, name, row[name]);
    const isNamed = ({ [name]: value, names }: Row): boolean =>
      isUuid(value) ? visit.nameOf(value) !== undefined : value === '' && name in Object(names);
    if (!shown.some(isNamed)) return { heading, of };
    return [
      { heading, of: (row: Row) => textOf(visit, name, visit.nameOf(String(row[name]))) },
      { heading: `${heading} (id)`, of },
    ];
  });
}

export interface CsvParts {
  /** The rows whose plain properties come first, one for each row of the list. An empty list has a blank one, for its headings. */
  readonly plain?: readonly Row[];
  readonly columns?: readonly Column[];
}

export function csv(visit: Visit, rows: readonly Row[], { plain = rows, columns = [] }: CsvParts = {}): string {
  // Where a comma is the decimal sign, spreadsheets part columns by semicolons.
  const separator = hasDecimalComma(visit) ? ';' : ',';
  const first = plainColumns(visit, plain);
  const lines = [
    [...first, ...columns].map(({ heading }) => heading),
    ...rows.map((row, index) => [
      ...first.map(({ of }) => of(plain[index] ?? row)),
      ...columns.map(({ kind, of }) =>
        kind === 'number' || kind === 'share' ? numberFor(visit, of(row)) : textOf(visit, '', of(row)),
      ),
    ]),
  ];
  // The mark at the beginning has spreadsheets read it as UTF-8.
  return `\uFEFF${lines.map((line) => line.map((text) => cell(text, separator)).join(separator)).join('\r\n')}\r\n`;
}
