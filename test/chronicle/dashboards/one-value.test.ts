// In the example town, a name stands for the same figure on the page, in JSON and in CSV.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Dashboard, SinceTheVote } from '#chronicle/dashboards';
import { wordsIn } from '#web/site/words.ts';
import { openExample } from '../../support/open-example.ts';

type Figures = Record<string, number>;

const { names } = wordsIn('en').spreadsheets.figures;
const { measures } = wordsIn('en').dashboards;
const PROTOCOL = '/protocols/waste-sovereignty';

let example: Awaited<ReturnType<typeof openExample>>;
beforeAll(async () => {
  example = await openExample();
}, 900_000);
afterAll(() => example.close());

async function get(path: string, accept = '*/*'): Promise<string> {
  const headers = { accept, 'accept-language': 'en', authorization: `Bearer ${example.tokens['member']}` };
  return (await fetch(example.url + path, { headers })).text();
}

const numberIn = (html: string): number => Number(html.replace(/<[^>]*>|[^\d.−-]/g, '').replace('−', '-'));

async function readCsv(query = ''): Promise<Record<string, string>[]> {
  const lines = (await get(`/dashboard.csv${query}`)).trim().split('\r\n');
  const [headings = [], ...rows] = lines.map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/));
  return rows.map((cells) => Object.fromEntries(cells.map((cell, at) => [headings[at], cell])));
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

test('each figure of each material on the dashboard', async () => {
  const { materials } = (JSON.parse(await get('/dashboard')) as Dashboard).custody!;
  const [csv, page] = [await readCsv(), await get('/dashboard', 'text/html')];
  const [, ...lines] = /id="equation".*?<tbody>(.*?)<\/tbody>/s.exec(page)![1]!.split('<tr').filter(Boolean);
  expect([csv.length, lines.length, materials.length > 5]).toEqual([materials.length, materials.length, true]);
  for (const [at, json] of materials.entries()) {
    const cells = [...lines[at]!.matchAll(/data-label="(?:[=+−]\s)?([^"]+)"[^>]*>(.*?)<\/td>/g)];
    const shown = Object.fromEntries(cells.map(([, name, cell]) => [name!, numberIn(cell!)]));
    expect(expectEqualUnderEqualNames(shown, byName(json, { ...measures, inStock: names.inStock }))).toBeGreaterThan(7);
    expect(expectEqualUnderEqualNames(shown, csv[at]!)).toBeGreaterThan(7);
    const { otherFinds: _, ...headings } = names;
    expect(expectEqualUnderEqualNames(byName(json, headings), csv[at]!)).toBeGreaterThan(12);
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
    const lines = (await readCsv(`?from=${group.from}&to=${group.to}`)).filter(
      (line) => line['Unit'] === row.unit && group.materials.includes(line['Material code']!),
    );
    const sums = Object.keys(lines[0]!).map((name) => [name, lines.reduce((sum, line) => sum + Number(line[name]), 0)]);
    const { otherFinds: _, ...headings } = names;
    expect(expectEqualUnderEqualNames(byName(row, headings), Object.fromEntries(sums))).toBeGreaterThan(8);
  }
  const tonnes = [totals[0]!.inStock, totals[0]!.whole].map((amount) => Math.round(Number(amount) / 1000));
  expect(page.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')).toContain(`Still here ${tonnes[0]} t of ${tonnes[1]} t`);
});

test('the siphon attempts are the refused requests of outsiders', async () => {
  for (const query of ['?limit=500', '.csv?limit=500', '?asOf=2147-09-16&material=glass-cullet'])
    expect(await get(`/siphon-attempts${query}`)).toBe(await get(`/refused-requests${query}&outsiders=true`));
  expect(JSON.parse(await get('/siphon-attempts')).total).toBeGreaterThan(5);
});

test('what is superseded is marked as deprecated', async () => {
  const { paths, components } = JSON.parse(await get('/openapi.json'));
  expect([paths['/totals'].get, components.schemas.SinceTheVote.properties.totals]).toMatchObject([
    { deprecated: true },
    { deprecated: true },
  ]);
});
