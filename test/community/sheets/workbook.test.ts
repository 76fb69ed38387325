// How a workbook becomes a table, and which workbooks are refused.
import { describe, expect, test } from '@jest/globals';
import { strToU8, zipSync } from 'fflate';
import { openTable, type SheetAnswers } from '#community/sheets';
import { TICKET_SHEET } from '#custody/tickets/rejections.ts';
import { isDateFormat } from '#engine/runtime/workbooks/cell-text.ts';
import { editWorkbook, hideRows, workbook } from '../../support/workbook.ts';

const SHEET = 'worksheets/sheet1.xml';

/** The table's lines, with `|` between the cells, or else the reason why there are none. */
async function open(bytes: Buffer, answers: SheetAnswers = {}) {
  const table = await openTable(bytes, answers, TICKET_SHEET);
  if (!('csv' in table)) return table;
  const lines = table.csv.toString().split('\n').slice(0, -1);
  return lines.map((line) => line.slice(1, -1).replaceAll('"\t"', '|'));
}

const withRows = async (rows: string, others: Parameters<typeof editWorkbook>[1] = {}): Promise<Buffer> =>
  editWorkbook(await workbook({ March: [['a']] }), {
    [SHEET]: () => `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
    ...others,
  });

describe('a workbook', () => {
  test('becomes CSV, one line per row, with unambiguous dates and numbers', async () => {
    const row = [new Date('2024-03-04T08:15:00Z'), 1.125, 0.1 + 0.2, 12_345_678_901_234_568, 'Two\n"lines"'];
    expect(await open(await workbook({ March: [['Title'], [], row] }))).toEqual([
      'Title||||',
      '||||',
      '2024-03-04 08:15:00|1.1250|0.3|1.2345678901234568E+16|Two ""lines""',
    ]);
  });

  test('is read in the forms that other programs write', async () => {
    const cells = [
      '<x:c t="inlineStr"><x:is><x:r><x:t>Ott </x:t></x:r><x:r><x:t>&amp; Söhne</x:t></x:r><x:rPh><x:t>otto</x:t></x:rPh></x:is></x:c>',
      '<x:c t="str"><x:f>A1</x:f><x:v>Hill_x000D_farm</x:v></x:c>',
      '<x:c t="e"><x:v>#N/A</x:v></x:c>',
      "<x:c r='E1' t='b'><x:v>1</x:v></x:c>",
    ];
    expect(await open(await withRows(`<x:row>${cells.join('\n')}</x:row>`))).toEqual(['Ott & Söhne|Hill farm|||true']);
  });

  test('with several filled sheets needs one to be chosen', async () => {
    const bytes = await workbook({ March: [['a']], Empty: [], April: [['b']] });
    expect(await open(bytes)).toEqual({ sheets: ['March', 'April'] });
    expect(await open(bytes, { sheet: 'May' })).toEqual({ sheets: ['March', 'April'] });
    expect(await open(bytes, { sheet: 'April' })).toEqual(['b']);
  });
});

describe('what a spreadsheet does not show', () => {
  const hideSheet = (bytes: Buffer, name: string): Buffer =>
    editWorkbook(bytes, { 'workbook.xml': (xml) => xml.replace(`name="${name}"`, '$& state="hidden"') });

  test('is asked about, if it is a row with data', async () => {
    const bytes = hideRows(await workbook({ March: [['a'], ['b'], [null], ['d'], ['e']] }), 2, 3, 5);
    expect(await open(bytes)).toEqual({ hiddenRows: { count: 2, lines: [2, 5] } });
    expect(await open(bytes, { hidden: 'take' })).toEqual(['a', 'b', '', 'd', 'e']);
    expect(await open(bytes, { hidden: 'skip' })).toEqual(['a', '', '', 'd']);
  });

  test('is read only by name, if it is a sheet', async () => {
    const bytes = hideSheet(await workbook({ Draft: [['a']], Final: [['b']] }), 'Draft');
    expect(await open(bytes)).toEqual(['b']);
    expect(await open(bytes, { sheet: 'Draft' })).toEqual(['a']);
    expect(await open(hideSheet(bytes, 'Final'))).toEqual({ fault: 'hidden-sheet' });
  });
});

describe('a date in a workbook', () => {
  test.each([
    ['1', '2028-03-05'],
    ['true', '2028-03-05'],
    ['false', '2024-03-04'],
  ])('with date1904="%s" is %s', async (flag, day) => {
    const bytes = editWorkbook(await workbook({ March: [[new Date('2024-03-04')]] }), {
      'workbook.xml': (xml) => xml.replace('<sheets>', `<workbookPr date1904="${flag}"/>$&`),
    });
    expect(await open(bytes)).toEqual([day]);
  });

  test('in ISO form keeps the time that the spreadsheet shows', async () => {
    const cells = ['2024-03-04T00:30:00', '2024-03-04T23:30:00.000+05:00', '2024-03-04', '08:15:00'];
    const row = cells.map((value) => `<c t="d"><v>${value}</v></c>`).join('');
    expect(await open(await withRows(`<row>${row}</row>`))).toEqual([
      '2024-03-04 00:30:00|2024-03-04 23:30:00|2024-03-04|08:15:00',
    ]);
  });

  test('is told from a number by its format', () => {
    const dates = ['DD.MM.YY', '[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy', 'h:mm:ss.00 AM/PM;@', '[h]:mm', 'd "de" mmmm'];
    const numbers = ['General', '#,##0.00 "kg"', '0.00E+00', '[Red]0\\ \\m', '_-* #,##0_-', '@'];
    expect([...dates, ...numbers].filter((code) => isDateFormat(164, code))).toEqual(dates);
  });
});

describe('a workbook is refused', () => {
  test('at the first row too many, before the rest is read', async () => {
    const bytes = await withRows('<row r="160000"><c><v>1</v></c></row><damaged');
    await expect(open(bytes)).rejects.toMatchObject({ name: 'TicketFileTooLarge' });
  });

  test('if its cells repeat a text until they hold too much', async () => {
    const bytes = await withRows('<row><c t="s"><v>0</v></c></row>'.repeat(600), {
      'sharedStrings.xml': () => `<sst><si><t>${'x'.repeat(30_000)}</t></si></sst>`,
    });
    await expect(open(bytes)).rejects.toMatchObject({ name: 'TicketFileTooLarge' });
  });

  test.each([
    ['unpacks too large', '', { 'big.xml': () => ' '.repeat(65 * 2 ** 20) }],
    ['has a cell far outside the table', '<row><c r="XFD1"><v>1</v></c></row>', {}],
    ['has an endless text', '', { 'sharedStrings.xml': () => `<sst><si><t>${'x'.repeat(2 ** 21)}</t></si></sst>` }],
  ])('if it %s', async (_, rows, others) => {
    expect(await open(await withRows(rows, others))).toEqual({ fault: 'too-large' });
  });

  test('if it is damaged, or in another format', async () => {
    const cut = (await workbook({ March: [['a']] })).subarray(0, 700);
    const outOfOrder = await withRows('<row r="2"><c><v>1</v></c></row><row r="1"><c><v>1</v></c></row>');
    const ods = Buffer.from(zipSync({ 'content.xml': strToU8('<document/>') }));
    for (const bytes of [cut, outOfOrder, ods, Buffer.from('d0cf11e0a1b11ae1', 'hex'), Buffer.from('<html><table>')])
      expect(await open(bytes)).toEqual({ fault: 'not-csv' });
  });
});
