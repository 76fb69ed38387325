// No chart has a figure for a time that has not begun, or a rate of nothing. The town has stock from March, and votes in April.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { MEASURES, type Dashboard, type Tonnage } from '#chronicle/dashboards';
import type { SeriesRow } from '#chronicle/dashboards/series.queries.ts';
import { divideIntoSteps, STEPS } from '#kernel';
import { journey } from '../../support/journey.ts';
import { browserOf, type Browser } from '../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { sheetsOf } from '../../support/workbook.ts';

journey();

const YEAR = 'from=2147-01-01&to=2147-12-31';
const NOVEMBER = 'from=2147-11-01&to=2147-11-30';
let town: TownWithYard;
let member: Browser;
let inMarch: number;

beforeAll(async () => {
  town = await openTownWithYard();
  const glass = await town.material('Glass');
  const heap = await town.lot(glass, 400);
  inMarch = await town.head();
  await town.passes({ days: 32 });
  await town.enacts('glass-stays', [{ kind: 'untouchable', id: 'keep', materials: [glass], parties: 'all-external' }]);
  await town.tries(town.kim, `POST /lots/${heap}/offers`, { to: town.meridian, passes: 'ownership-and-custody' });
  member = await browserOf(town.service, town.mara.id);
});
afterAll(() => town.close());

const rowsOf = async (query: string) => (await town.reads<{ rows: SeriesRow[] }>(town.mara, `/series?${query}`)).rows;
const dashboardOf = (query: string) => town.reads<Dashboard>(town.mara, `/dashboard?${query}`);
const download = (path: string) =>
  fetch(town.service.url + path, { headers: { authorization: `Bearer ${town.mara.token}` } });

/** The lengths of all lists by step, however deep they lie. */
function measureListsByStep(value: unknown): number[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) =>
    /steps$/i.test(name) && Array.isArray(inner) ? inner.length : measureListsByStep(inner),
  );
}

describe.each([
  { when: 'now', asOf: () => '', months: 4, lastMonth: 'April' },
  { when: 'as of a position', asOf: () => `&asOf=${inMarch}`, months: 3, lastMonth: 'March' },
  { when: 'as of a day', asOf: () => '&asOf=2147-03-20', months: 3, lastMonth: 'March' },
])('a year that has only begun, $when', ({ asOf, months, lastMonth }) => {
  test.each(MEASURES)('has %s for every step that has begun, and for no other', async (measure) => {
    const { from, today } = await dashboardOf(YEAR + asOf());
    for (const step of STEPS) {
      const rows = await rowsOf(`measure=${measure}&step=${step}&${YEAR}${asOf()}`);
      expect(rows.map(({ start }) => start)).toEqual(divideIntoSteps({ from, to: today }, step).map((one) => one.from));
    }
    expect(await rowsOf(`measure=${measure}&${NOVEMBER}${asOf()}`)).toEqual([]);
  });

  test('has only those months in every list of the dashboard', async () => {
    const dashboard = await dashboardOf(YEAR + asOf());
    expect(new Set(measureListsByStep(dashboard))).toEqual(new Set([months]));
    expect(dashboard.custody?.materials[0]?.co2e?.parts).toMatchObject([{ to: dashboard.today }]);
  });

  test.each(['/dashboard', '/embed/custody'])('has only those months in the table of %s', async (path) => {
    const { html } = await member.open(`${path}?${YEAR}${asOf()}`);
    const table = /id="custody-table".*?<\/table>/s.exec(html)?.[0] ?? '';
    const shown = [...table.matchAll(/<th scope="row">(\w+)/g)].map(([, month]) => month);
    expect([shown.length, shown.at(-1)]).toEqual([months, lastMonth]);
  });

  test('has only those months in the downloads', async () => {
    const countMonths = async (path: string) => {
      const rows = (await sheetsOf(await download(path + asOf())))['By month'] ?? [];
      return new Set(rows.flatMap(([first]) => (first instanceof Date ? first.getTime() : []))).size;
    };
    expect(await countMonths(`/dashboard.xlsx?${YEAR}`)).toBe(months);
    expect(await countMonths(`/series.xlsx?measure=inStock&${YEAR}`)).toBe(months);
    const csv = await (await download(`/series.csv?measure=inStock&${YEAR}${asOf()}`)).text();
    expect(csv.match(/^2147-/gm)).toHaveLength(months);
  });
});

describe('a period that has not begun', () => {
  test('has no figure in the API', async () => {
    expect(JSON.stringify(await dashboardOf(NOVEMBER))).not.toMatch(/:"?[\d.]+"?[,}]/);
    expect(await town.reads<Tonnage>(town.mara, `/tonnage?${NOVEMBER}`)).toMatchObject({ materials: [], total: null });
  });

  test.each(['/dashboard', '/embed/custody', '/embed/protocols', '/tonnage'])(
    'has none on %s, which does not claim that they are withheld',
    async (path) => {
      const { status, text } = await member.open(`${path}?${NOVEMBER}`);
      expect(status).toBe(200);
      expect(text).not.toMatch(/400 kg|glass-stays|Only members can see|not made its totals public/);
    },
  );

  test('has none in the workbook', async () => {
    const sheets = await sheetsOf(await download(`/dashboard.xlsx?${NOVEMBER}`));
    expect(JSON.stringify(sheets)).not.toMatch(/Glass|By day|not made its totals public/);
  });
});

describe('a rate of nothing', () => {
  test.each(STEPS)('is null in each %s without a vote', async (step) => {
    const [votes, turnout] = await Promise.all([
      rowsOf(`measure=votes&step=${step}&${YEAR}`),
      rowsOf(`measure=turnout&step=${step}&${YEAR}`),
    ]);
    expect(turnout.map(({ amount }) => amount)).toEqual(votes.map(({ amount }) => (amount === '0' ? null : '0.5')));
  });

  test('is null on the dashboard', async () => {
    const { custody, votes } = await dashboardOf(YEAR);
    expect(votes?.turnoutBySteps).toEqual([null, null, null, 0.5]);
    for (const share of ['keptHere', 'diverted'] as const)
      expect(custody?.bySteps.map((step) => step[share])).toEqual([null, null, 1, null]);
  });

  test('is an empty cell in a download', async () => {
    const asked = 'measure=turnout&from=2147-03-01';
    const rows = (await sheetsOf(await download(`/series.xlsx?${asked}`)))['By month'] ?? [];
    expect(rows.slice(1, 3).map(([, turnout]) => turnout)).toEqual([null, 0.5]);
    expect(await (await download(`/series.csv?${asked}`)).text()).toMatch(/^2147-03-01,,,,\s+2147-04-01,,,0\.5,/m);
  });
});
