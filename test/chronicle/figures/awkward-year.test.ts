// A year with a gift that outweighs its sales, landfill from older stock and a theft. All of it is entered in March 2147.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { readSheet } from 'read-excel-file/node';
import type { Dashboard } from '#chronicle/dashboards';
import { journey } from '../../support/journey.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { fieldsOn } from '../../web/form-fields.ts';

journey();

const SALE = { passes: 'ownership-and-custody' };
const DAYS = { from: '2146-01-01', to: '2146-12-31' };
const YEAR = `/dashboard?from=${DAYS.from}&to=${DAYS.to}`;
const NEW_REPORT = '/documentaries/new';
let town: TownWithYard;
let steward: Browser, member: Browser, visitor: Browser;
let timber: string, dealer: string, stolen: string;

const textOf = async (path: string, reader = member) => (await reader.open(path)).text;
const on = (day: string) => ({ occurredAt: `${day}T10:00:00Z` });
const custodyOf = async (path: string) => (await town.reads<Dashboard>(town.mara, path)).custody!;

function takeIn(material: string, quantity: object, more: object = {}): Promise<string> {
  const { kim, community, place } = town;
  const load = { material, quantity, owner: community, custodian: community, place, provenance: 'Kiln Road' };
  return town.makes(kim, 'POST /intakes', { ...load, confirmed: true, ...more });
}

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, community, place, does } = town;
  [timber, dealer] = [await town.material('Timber'), await town.party('external', 'Dealer')];
  const heap = await takeIn(timber, kg(8360), on('2145-11-05'));
  await takeIn(timber, kg(2620), on('2146-02-10'));
  const gift = await takeIn(await town.material('Steel'), kg(2000), { owner: dealer, ...on('2146-04-02') });
  const handOver = (lot: string, terms: object) => does(kim, `POST /lots/${lot}/handovers`, { ...SALE, ...terms });
  await handOver(gift, { to: dealer, ...on('2146-04-02') });
  await handOver(gift, { to: community, place, ...on('2146-04-03') });
  await handOver(gift, { to: dealer, quantity: kg(500), ...on('2146-05-06') });
  await handOver(heap, { to: dealer, quantity: kg(600), ...on('2146-06-06') });
  const writeOff = (amount: number, how: object) =>
    does(kim, `POST /lots/${heap}/write-offs`, { ...how, quantity: kg(amount) });
  await writeOff(300, { cause: 'used', ...on('2146-07-01') });
  await writeOff(3500, { cause: 'disposed', operation: 'D1', ...on('2146-08-01') });
  await writeOff(100, { cause: 'taken', reason: 'The gate was cut.', ...on('2146-09-01') });
  stolen = (await town.reads<{ rows: { lot: string }[] }>(kim, '/thefts')).rows[0]!.lot;
  [steward, member] = [await browserOf(town.service, town.zara.id), await browserOf(town.service, town.mara.id)];
  visitor = new Browser(town.url);
});
afterAll(() => town.close());

describe('the dashboard', () => {
  test('shows members and visitors what came from outsiders and what went to them, each by itself', async () => {
    for (const reader of [member, visitor]) {
      const { text, html } = await reader.open(YEAR);
      expect(text).toContain('Taken in 2,620 kg Came from outsiders: 2,000 kg Passed on to outsiders 1,100 kg');
      expect(text).toContain('Steel 0 2,000 kg 500 kg 1,500 kg');
      expect(text).not.toMatch(/[−-]900|\bnet\b|on balance/);
      expect(
        html
          .match(/(?<=<rect class=")(takenIn|received|passedOn)/g)
          ?.slice(-4)
          .join(),
      ).toBe('takenIn,received,passedOn,passedOn');
    }
    expect(await textOf('/ledger')).toMatch(
      /Steel 2,000 kg Came in 2,000 kg Came from outsiders 2,000 kg = .* Passed on to outsiders 500 kg/,
    );
  });

  test('gives 22% diverted, and no share kept here, because more left than came in', async () => {
    expect(await textOf(YEAR)).toMatch(/more went out than came in .*Diverted from disposal 22%/);
    expect(await custodyOf(YEAR)).toMatchObject({
      stockAtStart: '8360',
      inStock: '7980',
      keptHere: null,
      wentOut: '-900',
    });
  });

  test('has its method in one fold, and the empty CO₂e card only for those who can fill it', async () => {
    const { html } = await member.open(YEAR);
    expect(html).toMatch(/<details id="method"><summary>How this is counted.*We do not know what outsiders did/);
    expect(html).not.toContain('CO₂e');
    expect(await textOf(YEAR, steward)).toContain('CO₂e avoided Enter factors');
  });

  test('leads to entries that say landfill, and who reported the theft', async () => {
    const entries = await textOf(`/movements?from=${DAYS.from}&to=${DAYS.to}`);
    expect(entries).toMatch(/Taken without permission Reported by Kim .*Disposed of Kim · Landfill/);
    expect(entries).not.toContain('D1');
    expect(await textOf('/thefts')).toContain('Reported by Kim');
  });
});

describe('a new CO₂e factor', () => {
  const enter = (amount: string, more = {}) =>
    town.does(town.zara, `PUT /materials/${timber}/carbon-factor`, {
      unit: 'KGM',
      amount,
      source: `Table ${amount}`,
      ...more,
    });
  const estimateIn = async (path: string) => (await custodyOf(`${path}&material=${timber}`)).materials[0]?.co2e;
  const BEFORE = '/dashboard?from=2145-01-01&to=2145-12-31';
  const BOTH = '/dashboard?from=2145-01-01&to=2146-12-31';

  test('counts nothing before its first day, and says so', async () => {
    await enter('0.2', { from: DAYS.from });
    expect(await estimateIn(BEFORE)).toMatchObject({ factor: null, avoided: null });
    expect((await custodyOf(`${BOTH}&material=${timber}`)).co2e).toMatchObject({
      avoided: '-196',
      withoutFactor: [kg(8360)],
    });
  });

  test('without a day holds in all periods', async () => {
    await enter('0.5');
    expect([await estimateIn(BEFORE), await estimateIn(YEAR)]).toMatchObject([
      { avoided: '4180' },
      { avoided: '-490' },
    ]);
  });

  test('with a day leaves last year alone, and debits old stock at the later factor', async () => {
    await enter('0.2', { from: DAYS.from });
    expect([await estimateIn(BEFORE), await estimateIn(YEAR)]).toMatchObject([
      { avoided: '4180' },
      { avoided: '-196' },
    ]);
    expect(await estimateIn(BOTH)).toEqual({
      counted: '7380',
      factor: '0.539837398',
      source: 'Table 0.5; Table 0.2',
      avoided: '3984',
      parts: [
        { from: '2145-01-01', to: '2145-12-31', counted: '8360', factor: '0.5', source: 'Table 0.5', avoided: '4180' },
        { ...DAYS, counted: '-980', factor: '0.2', source: 'Table 0.2', avoided: '-196' },
      ],
    });
    expect(await textOf(BOTH)).toContain(
      'Timber 2145 8,360 kg 0.5 4,180 Table 0.5 Timber 2146 −980 kg 0.2 −196 Table 0.2',
    );
    const file = await fetch(town.url + BOTH.replace('?', '.xlsx?'), {
      headers: { authorization: `Bearer ${town.mara.token}` },
    });
    const factors = await readSheet(Buffer.from(await file.arrayBuffer()), 'CO₂e factors');
    expect(factors.slice(1, 3).map((row) => row.slice(3).join())).toEqual([
      '8360,kg,4180,0.5,Table 0.5',
      '-980,kg,-196,0.2,Table 0.2',
    ]);
    expect(await estimateIn('/dashboard?from=2145-12-01&to=2146-01-31')).toMatchObject({ factor: null, avoided: '0' });
  });
});

describe('a report', () => {
  const typed = { title: 'For the foundation', introduction: 'Thank you.', ...DAYS };
  const published = async () => (await town.reads<{ rows: unknown[] }>(town.zara, '/documentaries')).rows;
  let report: string;

  test('is previewed as visitors will read it, and the preview says what the charter keeps out', async () => {
    const { status, text, html } = await steward.send(NEW_REPORT, { ...typed, preview: '' });
    expect(status).toBe(200);
    expect(text).toMatch(/This is a preview.*For the foundation Thank you\. In 2146 .*passed on 1,100 kg to outsiders/);
    expect(text).toMatch(/\+ Other changes .*only if the charter publishes where material went/);
    expect(text).not.toMatch(/22%|3,500|Enter factors/);
    expect(await published()).toEqual([]);

    report = `${(await steward.send(NEW_REPORT, fieldsOn(html, NEW_REPORT))).location}/report`;
    const figures = /In 2146 we.*How this is counted/.exec(text)?.[0] ?? '?';
    expect(await textOf(report, visitor)).toContain(figures);
    expect(figures).toContain('Rivermouth, 1 January 2146 to 31 December 2146.');
  });

  test.each([
    [{ to: '' }, 422, 'needs a first day, and a last day'],
    [{ title: '' }, 400, 'Fill this in.'],
  ])('with %j gets its fault instead of a preview', async (fault, status, why) => {
    const page = await steward.send(NEW_REPORT, { ...typed, ...fault, preview: '' });
    expect([page.status, page.text]).toEqual([status, expect.stringContaining(why)]);
    expect(page.text).not.toContain('This is a preview');
  });

  test('adds up, with its shares and CO₂e, once the charter publishes where material went', async () => {
    await town.decides({ kind: 'change-rules', rules: { publicity: { totals: true, outflows: true } } });
    const text = await textOf(report, visitor);
    expect(text).toMatch(
      /Burnt or landfilled 3,500 kg Lost or stolen 100 kg Diverted from disposal 22% \(1,020 kg\) CO₂e avoided −196 kg/,
    );
    expect(text).toContain(
      '+ Taken in + Came from outsiders − Passed on to outsiders − Used − Disposed of − Stolen = Stock at the end ' +
        'All, by weight (kg) 8,360 2,620 2,000 1,100 300 3,500 100 7,980',
    );
    expect(await textOf('/charter', visitor)).toContain('with where it went');
    await town.refuses('FigureNotPublic', town.anybody, 'GET /series?measure=passedOn&by=party');
  });

  test('keeps its figures in the preview of a change, unless that has another period', async () => {
    await takeIn(timber, kg(5), on('2146-12-01'));
    const change = report.replace(/report$/, 'change');
    const previewOf = async (more: object) =>
      (await steward.send(change, { ...fieldsOn((await steward.open(change)).html, change), ...more, preview: '' }))
        .text;
    expect(await previewOf({ title: 'Renamed' })).toMatch(/Renamed .*we reclaimed 2,620 kg/);
    expect(await previewOf({ from: '2146-01-02' })).toContain('we reclaimed 2,625 kg');
  });
});

test('a theft that comes back in a later period is not a negative one', async () => {
  await town.does(town.kim, `POST /lots/${stolen}/recoveries`, { quantity: kg(100) });
  const text = await textOf('/dashboard?from=2147-01-01');
  expect(text).toMatch(/Where it went .*Came back after a theft 100 kg .*\+ Came back after a theft =/);
  expect(text).not.toMatch(/Stolen|−100/);
  expect(await textOf('/movements?measure=stolen&from=2147-01-01')).toMatch(/Came back after a theft .*?: 100 kg/);

  const brass = await takeIn(await town.material('Brass'), kg(100));
  await town.does(town.kim, `POST /lots/${brass}/write-offs`, { cause: 'taken', reason: 'The gate was open.' });
  expect(await textOf('/dashboard?from=2147-01-01')).toContain('Stolen 100 kg Came back after a theft 100 kg');
});

test('a sold bicycle counts, and the share says that it goes by weight', async () => {
  const pieces = (amount: string) => ({ amount, unit: 'H87' });
  await town.passes({ days: 1 });
  const today = `/dashboard?from=${town.in({}).slice(0, 10)}`;
  const bicycles = await takeIn(await town.material('Bicycles'), pieces('4'));
  await town.does(town.kim, `POST /lots/${bicycles}/handovers`, { ...SALE, to: dealer, quantity: pieces('1') });
  expect(await textOf(today)).toMatch(
    /we reclaimed 4 pieces , and passed on 1 piece to outsiders\..*Where it went Passed on to outsiders 1 piece/,
  );
  await takeIn(timber, kg(50));
  const text = await textOf(today);
  expect(text).toContain('we reclaimed 50 kg and 4 pieces , and kept 100% of the weight here.');
  expect(text).toMatch(/Kept here 100% by weight .*?Passed on to outsiders: 1 piece/);

  const { html, text: totals } = await steward.open('/stories/quote/totals');
  expect(totals).toContain('Passed on to outsiders (by weight) 1,100 kg Passed on to outsiders 1 piece');
  const link = /href="([^"]+subject=passedOn&amp;unit=H87[^"]+)"/.exec(html)?.[1]?.replaceAll('&amp;', '&') ?? '';
  expect(await textOf(link, steward)).toMatch(/Passed on to outsiders As of .*? 1 piece This has not changed/);
});

test('a page of the past names the chosen day, keeps it in its links, and says what was entered later', async () => {
  await town.passes({ days: 10 });
  const day = town.in({ days: -3 }).slice(0, 10);
  await takeIn(timber, kg(3020), on(town.in({ days: -5 }).slice(0, 10)));
  const banner = `${Number(day.slice(8))} March 2147, 23:59`;
  for (const path of ['/lots', `/materials/${timber}`, '/ledger', '/dashboard', '/stock/changes'])
    expect(await textOf(`${path}?asOf=${day}`)).toMatch(
      new RegExp(`${banner}.*Later entries change this picture.*\\+3,020 kg`),
    );
  const link = /href="(\/stock\/changes[^"]+)"/.exec((await member.open(`/lots?asOf=${day}`)).html)?.[1] ?? '';
  expect(await textOf(link)).toContain(banner);
  const outside = await textOf(`/dashboard?asOf=${day}`, visitor);
  expect(outside).toContain('Later entries change this picture');
  expect(outside).not.toContain('3,020');
  expect(await textOf(`/lots?asOf=${town.in({ days: -6 }).slice(0, 10)}`)).not.toContain('Later entries');
});

test('the wall says since when an incident is open, even after a month', async () => {
  const { oren, zara, loom, does } = town;
  await does(oren, 'POST /sabotage', { facility: loom, statement: 'The belt is cut.', evidence: [] });
  const wall = `/?wall&key=${(await does(zara, 'POST /access-keys', { kind: 'screen', name: 'Hall' })).body['secret']}`;
  expect(await textOf(wall, visitor)).toMatch(/[Ss]abotage at Loom\. Since today, \d\d:\d\d\./);
  await town.passes({ days: 31 });
  expect(await textOf(wall, visitor)).toMatch(/^(?!.*witness).*[Ss]abotage at Loom\. Since [^.]*\d+ Mar/);
});
