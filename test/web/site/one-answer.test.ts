// In the example town, a name stands for the same figure on the page, in JSON, in CSV and in the workbook.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { parse } from 'csv-parse/sync';
import { MATERIAL_MEASURES } from '#custody';
import type { Dashboard, SinceTheVote } from '#chronicle/dashboards';
import { wordsIn } from '#web/site/words.ts';
import { openExample } from '../../support/open-example.ts';
import { textOf } from '../../support/plain-browser.ts';
import { sheetsOf, withoutFoot } from '../../support/workbook.ts';

type Figures = Record<string, number>;

const { names } = wordsIn('en').spreadsheets.figures;
const { measures } = wordsIn('en').dashboards;
const PROTOCOL = '/protocols/waste-sovereignty';

let example: Awaited<ReturnType<typeof openExample>>;
beforeAll(async () => {
  example = await openExample();
}, 900_000);
afterAll(() => example.close());

function ask(path: string, accept = '*/*'): Promise<Response> {
  const headers = { accept, 'accept-language': 'en', authorization: `Bearer ${example.tokens['member']}` };
  return fetch(example.url + path, { headers });
}

const get = async (...asked: Parameters<typeof ask>) => (await ask(...asked)).text();
const readJson = async (path: string) => JSON.parse(await get(path));
const readText = async (path: string) => textOf(await get(path, 'text/html'));

async function readAllRows(path: string) {
  const rows = [];
  for (
    let page = await readJson(`${path}&limit=500`);
    ;
    page = await readJson(`${path}&limit=500&cursor=${page.next}`)
  ) {
    rows.push(...page.rows);
    if (!page.next) return rows;
  }
}

const numberIn = (html: string): number => Number(html.replace(/<[^>]*>|[^\d.−-]/g, '').replace('−', '-'));

const readCsv = async (path: string): Promise<Record<string, string>[]> =>
  parse(await get(path), { columns: true, bom: true });

/** The first sheet's rows, by their headings. */
async function readWorkbook(path: string): Promise<Record<string, string>[]> {
  const [headings = [], ...rows] = withoutFoot(Object.values(await sheetsOf(await ask(path)))[0]!);
  return rows.map((cells) => Object.fromEntries(cells.map((cell, at) => [headings[at], cell])));
}

const sum = (values: readonly unknown[]): number =>
  Number(values.reduce((all: number, one) => all + Number(one ?? 0), 0).toFixed(6));

/** The sum of a column, in a list's CSV file and in its workbook. */
const sumDownloads = async (
  path: string,
  query: string,
  heading: string | readonly [inCsv: string, inWorkbook: string],
  keep: (row: Record<string, string>) => boolean = () => true,
) =>
  [await readCsv(`${path}.csv?${query}`), await readWorkbook(`${path}.xlsx?${query}`)].map((rows, n) =>
    sum(rows.filter(keep).map((row) => row[typeof heading === 'string' ? heading : heading[n]!])),
  );

/** Pages round a large weight to tonnes. */
function expectShownAs(shown: string, amount: number): void {
  const [, digits = '', unit] = /([\d,.]+) (\w+)/.exec(shown)!;
  const scale = unit === 't' ? 1000 : 1;
  expect(Number(digits.replaceAll(',', ''))).toBeCloseTo(amount / scale, digits.split('.')[1]?.length ?? 0);
}

/** The figures of a row of JSON, by the names that these have for readers. */
const byName = (row: object, labels: Record<string, string>): Figures =>
  Object.fromEntries(
    Object.entries(row).flatMap(([key, value]) =>
      labels[key] && typeof value === 'string' ? [[labels[key], Number(value)]] : [],
    ),
  );

/** @returns how many names they share */
function expectEqualUnderEqualNames(one: Figures, other: Record<string, number | string>): number {
  const shared = Object.keys(one).filter((name) => name in other);
  const pick = (of: typeof other) => Object.fromEntries(shared.map((name) => [name, Number(of[name]).toFixed(6)]));
  expect(pick(one)).toEqual(pick(other));
  return shared.length;
}

test('the stock of each material', async () => {
  const { rows } = await readJson('/balances');
  const [csv, workbook] = [await readCsv('/balances.csv'), await readWorkbook('/balances.xlsx')];
  const { materials } = ((await readJson('/dashboard')) as Dashboard).custody!;
  expect(rows.length).toBeGreaterThan(5);
  for (const [at, { material, quantity }] of rows.entries()) {
    const amount = Number(quantity.amount);
    const heading = { KGM: 'Kilograms', LTR: 'Litres', H87: 'Pieces' }[quantity.unit as string]!;
    const onDashboard = materials.find((one) => one.material === material)!.inStock;
    expect([csv[at]![heading], workbook[at]![heading], onDashboard].map(Number)).toEqual([amount, amount, amount]);
    expect(await sumDownloads('/lots', `ours=true&material=${material}`, heading)).toEqual([amount, amount]);
    const page = await get(`/materials/${material}`, 'text/html');
    expectShownAs(/[\d,.]+ \w+(?= in \d+ lots?)/.exec(textOf(page))![0], amount);
  }
});

const YEAR = 'from=2147-01-01&to=2147-12-31';

test.each(MATERIAL_MEASURES)('the movements that make up %s', async (measure) => {
  const query = `measure=${measure}&unit=KGM&${YEAR}`;
  const amount = sum((await readJson(`/series?${query}&step=year`)).rows.map((row: Figures) => row['amount']));
  expect(sum((await readAllRows(`/movements?${query}`)).map(({ counted }) => counted))).toBe(amount);
  expect(await sumDownloads('/movements', query, 'Counted (kg)')).toEqual([amount, amount]);
  const text = await readText(`/movements?${query}`);
  expect(text).toContain(amount === 0 ? measures[measure] : `${Math.abs(amount).toLocaleString('en')} kg`);
});

test('each change of the stock counts as the figure that it is in', async () => {
  const [query, { custody }] = [
    `measure=inStock&unit=KGM&to=2147-12-31`,
    await readJson('/dashboard?from=2146-01-01&to=2147-12-31'),
  ];
  const changes = Map.groupBy(
    await readAllRows(`/movements?${query}`),
    ({ measure }) => measure as keyof typeof measures,
  );
  expect([...changes.keys()]).toEqual(expect.arrayContaining(['takenIn', 'passedOn', 'recovered', 'otherFinds']));
  for (const [measure, rows] of changes) {
    const amount = sum(rows.map(({ counted }) => counted));
    expect([measure, Math.abs(amount)]).toEqual([measure, Number(custody[measure])]);
    const isIt = (row: Record<string, string>) => row['Counts as'] === measures[measure];
    expect(await sumDownloads('/movements', query, 'Counted (kg)', isIt)).toEqual([amount, amount]);
  }
});

test('what the sales of each material weighed and fetched', async () => {
  const { byMaterial } = await readJson(`/sales/totals?${YEAR}`);
  const page = await get(`/sales?${YEAR}`, 'text/html');
  const isToOutsider = (row: Record<string, string>) => row['To a member'] === 'no';
  const weighed = byMaterial.filter(({ unit }: { unit: string }) => unit === 'KGM');
  expect(weighed.length).toBeGreaterThan(4);
  for (const { material, amount, values } of weighed) {
    const query = `${YEAR}&material=${material}`;
    const [row] = new RegExp(`material=${material}">.*?</tr>`).exec(page)!;
    const cell = (label: string) => new RegExp(`data-label="${label}">(.*?)</td>`).exec(row)![1]!;
    const value = Number(values[0]?.amount ?? 0);
    expectShownAs(cell('Amount'), Number(amount));
    expect([
      numberIn(cell('Value')),
      ...(await sumDownloads('/sales', query, ['Value of what was kept', 'Value'], isToOutsider)),
    ]).toEqual([value, value, value]);
    expect(await sumDownloads('/sales', query, ['Kept (kg)', 'Amount (kg)'], isToOutsider)).toEqual([
      Number(amount),
      Number(amount),
    ]);
  }
});

test('a live page has what the dashboard gained meanwhile', async () => {
  const path = `/live/${(await readJson('/live')).rows[0].key}`;
  const { figures, lines } = await readJson(path);
  const dashboardAt = (time: string) => readJson(`/dashboard?from=${figures.from.slice(0, 10)}&asOf=${time}`);
  const [before, after] = [
    await dashboardAt(new Date(Date.parse(figures.from) - 1).toISOString()),
    await dashboardAt(lines.rows[0].at),
  ];
  expect(figures).toMatchObject({
    takenIn: { amount: String(after.custody.takenIn - before.custody.takenIn) },
    refusals: after.siphonAttempts.count - before.siphonAttempts.count,
    deniedOffers: after.blockedOffers.count - before.blockedOffers.count,
  });
  const text = await readText(path);
  expectShownAs(/[\d.,]+ \w+ taken in/.exec(text)![0], Number(figures.takenIn.amount));
  expect(text).toContain(`${figures.refusals} siphon attempts refused ${figures.deniedOffers} offer blocked`);
});

test('each figure of each material on the dashboard', async () => {
  const { materials } = (JSON.parse(await get('/dashboard')) as Dashboard).custody!;
  const [csv, page] = [await readCsv('/dashboard.csv'), await get('/dashboard', 'text/html')];
  const workbook = await readWorkbook('/dashboard.xlsx');
  const [, ...lines] = /id="equation".*?<tbody>(.*?)<\/tbody>/s.exec(page)![1]!.split('<tr').filter(Boolean);
  expect([csv.length, lines.length, materials.length > 5]).toEqual([materials.length, materials.length, true]);
  for (const [at, json] of materials.entries()) {
    const cells = [...lines[at]!.matchAll(/data-label="(?:[=+−]\s)?([^"]+)"[^>]*>(.*?)<\/td>/g)];
    const shown = Object.fromEntries(cells.map(([, name, cell]) => [name!, numberIn(cell!)]));
    expect(expectEqualUnderEqualNames(shown, byName(json, { ...measures, inStock: names.inStock }))).toBeGreaterThan(7);
    expect(expectEqualUnderEqualNames(shown, csv[at]!)).toBeGreaterThan(7);
    expect(expectEqualUnderEqualNames(byName(json, names), csv[at]!)).toBeGreaterThan(12);
    const inSheet = workbook.find((row) => row['Material'] === json.name)!;
    const scale = json.unit === 'KGM' ? 1000 : 1;
    const headings = Object.values({ ...measures, inStock: names.inStock }).filter((name) => name in inSheet);
    const inBaseUnit = Object.fromEntries(headings.map((name) => [name, Number(inSheet[name]) * scale]));
    expect(expectEqualUnderEqualNames(inBaseUnit, csv[at]!)).toBeGreaterThan(10);
  }
});

test('each figure on a protocol’s page', async () => {
  const { groups, totals } = (JSON.parse(await get(`${PROTOCOL}/since-the-vote`)) as SinceTheVote).sinceFirstCovered!;
  const page = await get(PROTOCOL, 'text/html');
  const tables = [...page.matchAll(/class="chart whereabouts">(.*?)<\/p>/gs)].map(([, table]) => table!);
  const rows = groups.flatMap((group) => group.totals.map((row) => ({ group, row })));
  expect([tables.length, groups.length > 1]).toEqual([rows.length, true]);
  for (const [at, { group, row }] of rows.entries()) {
    const cells = [...tables[at]!.matchAll(/<tr class="(\w+)"><th.*?<td class="n">(.*?)<\/td>/g)];
    const shown = Object.fromEntries(cells.map(([, key, cell]) => [key!, numberIn(cell!)]));
    expect(expectEqualUnderEqualNames(shown, row as never)).toBeGreaterThan(2);
    const lines = (await readCsv(`/dashboard.csv?from=${group.from}&to=${group.to}`)).filter(
      (line) => line['Unit'] === row.unit && group.materials.includes(line['Material code']!),
    );
    const sums = Object.keys(lines[0]!).map((name) => [name, lines.reduce((sum, line) => sum + Number(line[name]), 0)]);
    expect(expectEqualUnderEqualNames(byName(row, names), Object.fromEntries(sums))).toBeGreaterThan(8);
  }
  const tonnes = [totals[0]!.inStock, totals[0]!.whole].map((amount) => Math.round(Number(amount) / 1000));
  expect(page.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')).toContain(`Still here ${tonnes[0]} t of ${tonnes[1]} t`);
});

test('the siphon attempts are the refused requests of outsiders', async () => {
  for (const query of ['?limit=500', '.csv?limit=500', '?asOf=2147-09-16&material=glass-cullet'])
    expect(await get(`/siphon-attempts${query}`)).toBe(await get(`/refused-requests${query}&outsiders=true`));
  expect(JSON.parse(await get('/siphon-attempts')).total).toBeGreaterThan(5);
});

test('nothing in the API is deprecated', async () => {
  expect(await get('/openapi.json')).not.toMatch(/deprecated/i);
});
