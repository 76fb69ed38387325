// What people wrote, as it goes into files and comes out of them.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { buildWorkbook } from '#web/site/spreadsheets/workbook.ts';
import { wordsIn } from '#web/site/words.ts';
import type { Visit } from '#web/visit.ts';
import { browserOf, type Browser } from '../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { editWorkbook } from '../support/workbook.ts';

let town: TownWithYard;
let kim: Browser;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { reading: {}, token: { days: 365 } } });
  kim = await browserOf(town.service, town.kim.id);
});
afterAll(() => town.close());

async function download(path: string): Promise<Buffer<ArrayBuffer>> {
  const response = await fetch(`${town.url}${path}?waitFor=${await town.head()}`, { headers: { cookie: kim.cookie } });
  expect(response.status).toBe(200);
  return Buffer.from(await response.arrayBuffer());
}

/** A workbook's texts, as they are stored. */
function cellsIn(workbook: Buffer): string[] {
  let stored = '';
  editWorkbook(workbook, { 'sharedStrings.xml': (xml) => (stored = xml) });
  return [...stored.matchAll(/<t [^>]*>([^<]*)/g)].map(([, text = '']) => text);
}

const cellsOf = async (list: string) => cellsIn(await download(`${list}.xlsx`));

test.each([
  ['rack_x1200_b', 'rack_x005F_x1200_b'],
  ['_x0041_x000d_', '_x005F_x0041_x005F_x000d_'],
  ['Kiln Road 4\v2nd gate', 'Kiln Road 4\n2nd gate'],
])('a workbook stores %j as %j', async (provenance, stored) => {
  await town.lot(await town.material(), 1, { provenance });
  expect(await cellsOf('/movements')).toContain(stored);
});

test('a text beyond Excel’s limits is cut to them, and says so', async () => {
  const visit = { words: wordsIn('en') } as Visit;
  const columns = [{ heading: 'Note', kind: 'text', of: () => '🔥 ok\n'.repeat(9_000) } as const];
  const [, cell = ''] = cellsIn(await buildWorkbook(visit, [{ title: 'Notes', columns, rows: [{}] }]));
  expect([cell.length <= 32_767, cell.split('\n').length]).toEqual([true, 254]);
  expect(cell).toMatch(/^\[Cut short.*…$/s);
});

test('a list’s download has what its page is about', async () => {
  const subject = await town.makes(town.mara, 'POST /incidents', { kind: 'heat', site: town.place });
  expect((await kim.open('/incidents')).html).toContain('/incidents.xlsx');
  expect(await cellsOf('/incidents')).toEqual(expect.arrayContaining(['East yard', 'Mara']));
  const needs = [{ kind: 'things', what: 'Ice', amount: 40, unit: 'kg' }];
  await town.does(town.mara, 'POST /calls-for-help', {
    occasion: 'incident',
    subject,
    title: 'Cool it',
    where: 'Vat',
    until: town.in({ hours: 3 }),
    needs,
  });
  expect(await cellsOf('/calls-for-help')).toContain('Ice: 0 of 40 kg here');
  const poll = await town.makes(town.mara, 'POST /polls', { question: 'Soup?', answers: ['Leek', 'Pea'] });
  await town.does(town.kim, `PUT /polls/${poll}/reply`, { ticked: [1] });
  expect(await cellsOf('/polls')).toContain('Leek (0); Pea (1)');
  await town.enacts('stays', [
    { kind: 'untouchable', id: 'all', materials: [await town.material('Copper')], parties: 'all-external' },
  ]);
  expect(await cellsOf('/protocols')).toContainEqual(expect.stringContaining('copper'));
});

test('a weekly meeting is in calendars for half a year: at its place, for an hour, and at 19:00 after the clocks change', async () => {
  const meeting = { title: 'Yard round', place: 'Hall', beginsAt: '2147-03-22T19:00:00Z', repeats: 'weekly' };
  const session = await town.makes(town.zara, 'POST /sessions', meeting);
  for (const path of [`/sessions/${session}/calendar`, '/calendar', '/my-page/calendar']) {
    const entries = String(await download(path))
      .split('BEGIN:VEVENT')
      .filter((entry) => entry.includes('LOCATION:Hall'));
    expect(new Set(entries.map((entry) => /UID:.*/.exec(entry)?.[0])).size).toBe(27);
    expect(entries[0]).toMatch(/DTSTART:21470322T190000Z\s+DTEND:21470322T200000Z/);
    expect(entries[2]).toMatch(/DTSTART:21470405T180000Z\s+DTEND:21470405T190000Z/);
  }
});

const verdictOn = async (bytes: Buffer<ArrayBuffer>) => (await kim.upload('/verify', new File([bytes], 'file'))).text;

test.each([
  ['/record/proofs/2', 'biolithic verify proof'],
  ['/record/checkpoint', 'biolithic witness'],
])('whoever brings %s to be checked as a case file is told to use %s', async (path, advice) => {
  expect(await verdictOn(await download(path))).toContain(advice);
});

test.each(['\u200b', '\u3164 \u2800', '\u202e\u00ad', '\ufe0f'])('%j shows nothing, and is no name', async (name) => {
  const { body } = await town.refuses('MalformedRequest', town.zara, 'POST /parties', { kind: 'external', name });
  expect(JSON.stringify(body)).toContain('name must not be blank');
});

const check = (lines: readonly string[], answers = {}) =>
  kim.upload(
    '/ticket-files/check',
    new File([['Ticket;Date;Source;Material;Net kg', ...lines].join('\n')], 'tickets.csv'),
    { place: town.place, ...answers },
  );

test('a ticket file’s line with a remark for an amount can be skipped, but a mistyped amount cannot', async () => {
  await town.material('Slate');
  const lines = ['11;24.3.24;Ott;Slate;80', '12;24.3.24;Ott;Slate;scale broken', '13;24.3.24;Ott;Slate;70'];
  expect((await check(lines)).text).toMatch(/Line 3 .*scale broken Skip this line and continue/);
  expect((await check(lines, { remarks: 'skip' })).text).toMatch(/2 loads are ready.*No amount is stated/);
  expect((await check([...lines, '14;24.3.24;Ott;Slate;7,,0'], { remarks: 'skip' })).text).toMatch(
    /Correct these lines.*Line 5/,
  );
});

test('a keeper is told that a ticket number of zeros is not recorded', async () => {
  await town.material('Tile');
  expect((await check(['21;24.3.24;Ott;Tile;80', '0000;24.3.24;Ott;Tile;70'])).text).toContain(
    'Line 3: a ticket such as “000”',
  );
});
