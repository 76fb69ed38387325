// Lists as spreadsheets open them.
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import { readSheet } from 'read-excel-file/node';
import type { Column, Row } from '#web/site/spreadsheets/columns.ts';
import { writeCsv } from '#web/site/spreadsheets/csv.ts';
import { sampleRows } from '#web/site/spreadsheets/survey.ts';
import { buildWorkbook } from '#web/site/spreadsheets/workbook.ts';
import { kg } from '../../support/town-builders.ts';
import { linesOf } from '../../support/workbook.ts';
import { COMMUNITY, reader } from '../reader.ts';

const pagesOf = (...pages: readonly (readonly Row[])[]) => ({
  async *[Symbol.asyncIterator]() {
    yield* pages;
  },
});

/** Each row is on a page of its own. */
async function toCsv(visit: ReturnType<typeof reader>, list: readonly Row[], samples?: readonly Row[]) {
  const pages = pagesOf(...list.map((row) => [row]));
  const plain = { reshape: (row: Row) => row, samples: samples ?? (await sampleRows(visit, pages)) };
  return (await Readable.from(writeCsv(visit, pages, { plain })).toArray()).join('');
}

const rows = [
  {
    key: 'a',
    amount: '12.5',
    wasteCode: '010203',
    title: '=HYPERLINK("x")',
    at: '2026-06-21T12:00:00.000Z',
    clauses: [],
    until: null,
  },
  {
    key: 'b',
    amount: '3',
    wasteCode: '170401',
    title: 'Glass, green',
    at: '2026-06-21T12:00:00.000Z',
    clauses: [],
    until: null,
  },
];

test('columns are named, empty ones left out, and text stays text', async () => {
  expect(await toCsv(reader(), rows)).toBe(
    '\uFEFFKey,Amount,Waste code,Title,At\r\na,12.5,010203,"\'=HYPERLINK(""x"")",2026-06-21T12:00:00+00:00\r\nb,3,170401,"Glass, green",2026-06-21T12:00:00+00:00\r\n',
  );
});

test('semicolons separate the columns where the decimal sign is a comma', async () => {
  expect((await toCsv(reader({ language: 'de' }), rows)).split('\r\n')[2]).toBe(
    'b;3;170401;Glass, green;2026-06-21T12:00:00+00:00',
  );
  expect(await toCsv(reader({ language: 'de' }), rows)).toContain('a;12,5;010203;');
});

test('the amounts of a handover are numbers too', async () => {
  expect(await toCsv(reader({ language: 'de' }), [{ arrived: '9.5', accepted: '8.25', refused: '1.25' }])).toContain(
    '9,5;8,25;1,25',
  );
});

test('the samples of a list give the same file as all its rows', async () => {
  const visit = reader();
  const value = fc.constantFrom<unknown>(null, 1, true, '', 'Glass', rows[0]?.at, COMMUNITY, randomUUID(), [], kg(1));
  const row = fc.dictionary(fc.constantFrom('a', 'b', 'c'), value);
  await fc.assert(
    fc.property(fc.array(row, { maxLength: 40, size: 'max' }), async (list) => {
      expect(await toCsv(visit, list)).toBe(await toCsv(visit, list, list));
    }),
  );
});

async function readBack(heading: string, kind: Column['kind'], values: readonly string[]) {
  const column = { heading, kind, of: ({ value }: Record<string, unknown>) => String(value) };
  const visit = reader({ timeZone: 'Europe/Berlin' });
  const table = { title: 'List', columns: [column], rows: values.map((value) => ({ value })) };
  return readSheet(await buildWorkbook(visit, [table]));
}

test('a workbook has the times that the community’s clocks showed', async () => {
  const [, ...dates] = (
    await readBack('Date', 'date', ['2026-01-31T23:30:00.000Z', '2026-06-21T10:00:00.000Z'])
  ).flat();
  expect(dates.map((date) => date instanceof Date && date.toISOString().slice(0, 19))).toEqual([
    '2026-02-01T00:30:00',
    '2026-06-21T12:00:00',
  ]);
});

test('a workbook keeps whatever people wrote', async () => {
  const texts = ['=SUM(A1)', '+49 30', '0042', '<b>&amp;', 'constructor', '__proto__', '"a"\nb', '🌱'];
  expect((await readBack('Source', 'text', texts)).flat()).toEqual(['Source', ...texts]);
});

test('a workbook drops only the characters that XML cannot hold', async () => {
  expect((await readBack('Source', 'text', ['a\0b\u000Bc\uD800d\uFFFEe\tf'])).flat()).toEqual(['Source', 'ab\ncde\tf']);
});

test('a workbook can have more columns than the alphabet has letters', async () => {
  const numbers = Array.from({ length: 60 }, (_, n) => n);
  const columns = numbers.map((n): Column => ({ heading: `Column ${n}`, kind: 'number', of: () => String(n) }));
  expect((await readSheet(await buildWorkbook(reader(), [{ title: 'List', columns, rows: [{}] }])))[1]).toEqual(
    numbers,
  );
});

test('a text that is too long for a cell continues in the next', async () => {
  const prose = 'Glass♻🌱'.repeat(5_000);
  const [headings, cells = []] = await readBack('Text', 'text', [prose]);
  expect(headings).toEqual(['Text', 'Text (continued)', 'Text (continued)']);
  expect(cells.join('')).toBe(prose);
});

const columnOf = (heading: string, kind: Column['kind'], more: Partial<Column> = {}): Column => ({
  heading,
  kind,
  of: (row) => (row[heading] as string | undefined) ?? '',
  ...more,
});

function buildSales(sold: readonly Row[], caption?: string) {
  const [unit, currency] = [columnOf('unit', 'text'), columnOf('currency', 'text')];
  const amount = columnOf('amount', 'number', { isSummed: true, unit });
  const value = columnOf('value', 'number', { isSummed: true, currency });
  const columns = [columnOf('what', 'text'), unit, amount, currency, value];
  return buildWorkbook(reader(), [{ title: 'Ana’s', columns, rows: sold }], caption);
}

const partOf = (file: Buffer, name: string): string => strFromU8(unzipSync(file)[`xl/${name}.xml`]!);

const GLASS = { what: 'Glass', unit: 'kg', amount: '0.1', currency: 'EUR', value: '0.10' };

test('a total is exact, and stands apart from the rows', async () => {
  const gift = { ...GLASS, currency: '', value: '0' };
  const file = await buildSales([GLASS, { ...GLASS, value: '0.20' }, gift]);
  expect(linesOf(await readSheet(file)).slice(4)).toEqual(['', 'Total | kg | 0.3 | EUR | 0.3']);
});

test('each unit and each currency has a total of its own', async () => {
  const file = await buildSales([GLASS, GLASS, { ...GLASS, unit: 'pieces', amount: '2', currency: 'CLP', value: '9' }]);
  expect(linesOf(await readSheet(file)).slice(5)).toEqual([
    'Total | kg | 0.2',
    'Total | pieces | 2',
    'Total | EUR | 0.2',
    'Total | CLP | 9',
  ]);
});

test.each([
  ['EUR', '5', '#,##0.00'],
  ['EUR', '0.415', '#,##0.000'],
  ['CLP', '5', '#,##0'],
  ['TND', '5', '#,##0.000'],
])('%s %s is shown as %s', async (currency, value, format) => {
  const styles = partOf(await buildSales([{ ...GLASS, currency, value }]), 'styles');
  expect(styles.match(/(?<=formatCode=")#[^"]*/g)).toEqual([format]);
});

test('a sheet prints one page wide, with its caption and headings on each page, and with room for wrapped text', async () => {
  const file = await buildSales([{ ...GLASS, what: 'Green glass. '.repeat(20) }], 'Ana & Co.');
  const sheet = partOf(file, 'worksheets/sheet1');
  expect(sheet).toMatch(/fitToPage="1".*<row r="2" ht="45".*fitToWidth="1" fitToHeight="0".*LAna &amp;&amp; Co\./);
  expect(partOf(file, 'workbook')).toContain('Print_Titles');
  expect(partOf(file, 'styles')).toContain('wrapText="1"');
});
