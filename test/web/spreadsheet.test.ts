// Lists as spreadsheets open them.
import { expect, test } from '@jest/globals';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { readSheet } from 'read-excel-file/node';
import { answer } from '#http';
import { fetchAllRows } from '#engine/http/responses/sheets.ts';
import type { Column } from '#web/spreadsheets/columns.ts';
import { toCsv } from '#web/spreadsheets/csv.ts';
import { buildWorkbook } from '#web/spreadsheets/workbook.ts';
import { reader } from './reader.ts';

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

test('columns are named, empty ones left out, and text stays text', () => {
  expect(toCsv(reader(), rows)).toBe(
    '\uFEFFKey,Amount,Waste code,Title,At\r\na,12.5,010203,"\'=HYPERLINK(""x"")",2026-06-21 12:00\r\nb,3,170401,"Glass, green",2026-06-21 12:00\r\n',
  );
});

test('semicolons separate the columns where the decimal sign is a comma', () => {
  expect(toCsv(reader({ language: 'de' }), rows).split('\r\n')[2]).toBe('b;3;170401;Glass, green;2026-06-21 12:00');
  expect(toCsv(reader({ language: 'de' }), rows)).toContain('a;12,5;010203;');
});

test('the amounts of a handover are numbers too', () => {
  expect(toCsv(reader({ language: 'de' }), [{ arrived: '9.5', accepted: '8.25', refused: '1.25' }])).toContain(
    '9,5;8,25;1,25',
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
  const texts = ['=SUM(A1)', '+49 30', '0042', '<b>&amp;', 'constructor', '__proto__'];
  expect((await readBack('Source', 'text', texts)).flat()).toEqual(['Source', ...texts]);
});

test('a text that is too long for a cell continues in the next', async () => {
  const prose = 'Glass♻🌱'.repeat(5_000);
  const [headings, cells = []] = await readBack('Text', 'text', [prose]);
  expect(headings).toEqual(['Text', 'Text (continued)', 'Text (continued)']);
  expect(cells.join('')).toBe(prose);
});

test('a list is complete up to 100,000 rows, and refused beyond that', async () => {
  const request = { url: '/lots', headers: {}, query: {} } as FastifyRequest;
  const listOf = (length: number) => {
    const server = { inject: async () => ({ json: () => ({ rows: [{}] }) }) } as unknown as FastifyInstance;
    return fetchAllRows(
      server,
      request,
      answer(1, { rows: Array.from({ length: length - 1 }, () => ({})), next: 'last' }),
    );
  };
  expect(await listOf(100_000)).toHaveLength(100_000);
  await expect(listOf(100_001)).rejects.toMatchObject({ name: 'TooManyRows' });
});
