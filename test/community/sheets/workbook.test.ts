// How a workbook becomes a table, and which workbooks are refused.
import { describe, expect, test } from '@jest/globals';
import { strFromU8, strToU8, unzipSync, Zip, ZipPassThrough, zipSync } from 'fflate';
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

/** A workbook with a text and a date, in which the path of each part and its XML are rewritten. */
async function rewritten(rewrite: (text: string) => string): Promise<Buffer> {
  const parts = Object.entries(unzipSync(await workbook({ March: [['Reed', new Date('2024-03-04')]] })));
  return Buffer.from(
    zipSync(Object.fromEntries(parts.map(([path, xml]) => [rewrite(path), strToU8(rewrite(strFromU8(xml)))]))),
  );
}

/** Zips as a program does that cannot go back: each size stands after its data. */
function zipAsStream(parts: Record<string, Uint8Array>): Buffer {
  const pieces: Uint8Array[] = [];
  const zip = new Zip((_, piece) => pieces.push(piece));
  for (const [path, bytes] of Object.entries(parts)) {
    const entry = new ZipPassThrough(path);
    zip.add(entry);
    entry.push(bytes, true);
  }
  zip.end();
  return Buffer.concat(pieces);
}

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

  test('keeps characters above U+FFFF that are written as references', async () => {
    const bytes = await withRows(
      '<row><c t="s"><v>0</v></c><c t="str"><v>&#55362;&#57271; &amp;#134071;</v></c></row>',
      {
        'sharedStrings.xml': () => '<sst><si><t>&#134071;田 &#x20BB7;田 &#246;</t></si></sst>',
        'workbook.xml': (xml) => xml.replace('March', '&#x1F33E;'),
      },
    );
    expect(await open(bytes, { sheet: '🌾' })).toEqual(['𠮷田 𠮷田 ö|𠮷 &#134071;']);
  });

  test.each([
    ['has another name', (text: string) => text.replaceAll('workbook.xml', 'Book 2.xml')],
    ['is in another folder', (text: string) => text.replaceAll('xl/', 'data/book/')],
    ['is in no folder', (text: string) => text.replace(/^xl\/|(?<=")xl\//g, '')],
    ['is referred to in another spelling', (text: string) => text.replace('"xl/workbook.xml', '"/XL/Workbook.xml')],
    ['refers to its sheets by a detour', (text: string) => text.replace('"worksheets/', '"../xl/worksheets/')],
  ])('is read if its main part %s', async (_, rewrite) => {
    expect(await open(await rewritten(rewrite))).toEqual(['Reed|2024-03-04']);
  });

  test('is read if packed bytes look like the start of another part', async () => {
    const picture = Buffer.from(`PK\x07\x08${'x'.repeat(12)}PK\x03\x04${'\xff'.repeat(40)}PK\x01\x02`, 'latin1');
    const parts = unzipSync(await workbook({ March: [['a']] }));
    expect(await open(zipAsStream({ 'xl/media/logo.png': picture, ...parts }))).toEqual(['a']);
  });

  test('is read if other bytes follow the archive', async () => {
    expect(await open(Buffer.concat([await workbook({ March: [['a']] }), Buffer.from('\n</html>')]))).toEqual(['a']);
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

  test('if a part unpacks to more than the archive states', async () => {
    const bytes = await withRows('', { 'big.xml': () => ' '.repeat(2 ** 20) });
    const statedSizeAt = bytes.lastIndexOf('PK\x01\x02') + 24;
    bytes.writeUInt32LE(100, statedSizeAt);
    expect(await open(bytes)).toEqual({ fault: 'not-csv' });
  });

  test('if it has too many parts', async () => {
    const parts = Array.from({ length: 10_001 }, (_, at) => [`${at}.png`, new Uint8Array()]);
    expect(await open(zipAsStream(Object.fromEntries(parts)))).toEqual({ fault: 'too-large' });
  });

  test('if it is another kind of Office document', async () => {
    const bytes = await rewritten((text) => text.replace('/worksheet"', '/slide"'));
    expect(await open(bytes)).toEqual({ fault: 'not-csv' });
  });

  test('if it is damaged, or in another format', async () => {
    const cut = (await workbook({ March: [['a']] })).subarray(0, 700);
    const outOfOrder = await withRows('<row r="2"><c><v>1</v></c></row><row r="1"><c><v>1</v></c></row>');
    const ods = Buffer.from(zipSync({ 'content.xml': strToU8('<document/>') }));
    for (const bytes of [cut, outOfOrder, ods, Buffer.from('d0cf11e0a1b11ae1', 'hex'), Buffer.from('<html><table>')])
      expect(await open(bytes)).toEqual({ fault: 'not-csv' });
  });
});
