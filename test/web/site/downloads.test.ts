// Lists are downloaded as workbooks and as CSV, and read back.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { parse } from 'csv-parse/sync';
import readWorkbook, { readSheet } from 'read-excel-file/node';
import type { JsonSchema } from '#http';
import { journey } from '../../support/journey.ts';
import type { Somebody } from '../../support/person.ts';
import { decodeEntities } from '../../support/plain-browser.ts';
import { positionOf } from '../../support/requests.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { linesOf, sheetsOf, withoutFoot } from '../../support/workbook.ts';

journey();

let town: TownWithYard;
let compost: string;
let afterFirstLot: number;

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, rana, meridian, loom, does, tries, lot } = town;
  await does(kim, 'POST /materials', { material: 'film', name: 'Film, from farms', wasteCode: '020104' });
  await lot('film', 500, { provenance: '=1+1', ticket: '007' });
  afterFirstLot = positionOf(await does(kim, 'POST /places', { name: 'Shed', party: town.community }));
  const kept = await lot('film', 0, { quantity: { amount: '1.25', unit: 'TNE' } });
  await lot('film', 0, { quantity: { amount: '2', unit: 'MTQ' }, method: 'estimated' });
  const own = await lot('film', 30, { owner: kim.id, custodian: kim.id });
  await does(kim, `POST /lots/${own}/offers`, { to: meridian, passes: 'custody' });
  compost = await town.material('Compost');
  await town.enacts('ours', [
    { kind: 'untouchable', id: 'film', materials: ['film'], parties: 'all-external' },
    {
      kind: 'allocation',
      id: 'soil',
      materials: [compost],
      days: 30,
      shares: [{ to: 'gardens', share: { n: 1, d: 4 } }],
    },
  ]);
  await tries(rana, 'POST /requests', { party: meridian, lot: kept, purpose: 'Pipes' });
  const leaves = await lot(await town.material('Leaves'), 100, { custodian: loom });
  await does(kim, `PUT /facilities/${loom}`, { type: 'bioloom', state: 'in-use' });
  await does(kim, 'POST /runs', {
    facility: loom,
    inputs: [{ lot: leaves, quantity: kg(100) }],
    outputs: [{ material: compost, quantity: kg(80) }],
    losses: [{ name: 'Water', mass: kg(20) }],
  });
  await town.reads(kim, '/shares');
});
afterAll(() => town.close());

const get = (path: string, { token }: Somebody = town.mara, headers: object = {}) =>
  fetch(town.service.url + path, { headers: { authorization: `Bearer ${token}`, ...headers } });

const cellsOf = async (...asked: Parameters<typeof get>) =>
  readSheet(Buffer.from(await (await get(...asked)).arrayBuffer()));

async function workbook(...asked: Parameters<typeof get>) {
  const [headings = [], ...rows] = withoutFoot(await cellsOf(...asked));
  return rows.map((row) => Object.fromEntries(headings.map((heading, i) => [String(heading), row[i]])));
}

const csv = async (path: string): Promise<Record<string, string>[]> =>
  parse(await (await get(path)).text(), { bom: true, columns: true });

const csvHeadings = async (path: string) => (await (await get(path)).text()).trim().split('\r\n', 1)[0];

describe('a workbook', () => {
  test('is downloaded from the page’s link, with the page’s filters', async () => {
    const page = await (await get('/lots?material=film', town.mara, { accept: 'text/html' })).text();
    const link = decodeEntities(/href="([^"]+)">Download as a spreadsheet/.exec(page)?.[1] ?? '');
    expect((await get(link)).headers.get('content-disposition')).toMatch(/Stock%20\d{4}-\d\d-\d\d\.xlsx$/);
    expect((await workbook(link)).map((row) => row['Material'])).toEqual(Array(4).fill('Film, from farms'));
  });

  test('has kilograms in one column, codes and texts as they were written, and names', async () => {
    expect((await workbook('/lots.xlsx?material=film')).toReversed()).toMatchObject([
      { Kilograms: 500, 'Waste code': '020104', Ticket: '007', Source: '=1+1', 'Held since': expect.any(Date) },
      { Kilograms: 1250, Litres: null, Measured: 'Weighed' },
      { Kilograms: null, Litres: 2000 },
      { Kilograms: 30, Owner: 'Kim' },
    ]);
  });

  test('is in the reader’s language', async () => {
    const [movement] = await workbook('/movements.xlsx?material=film', town.mara, { 'accept-language': 'de' });
    expect(movement).toMatchObject({ Vorgang: 'Aufgenommen', Kilogramm: 30, 'Erfasst von': 'Kim' });
  });

  test('has Brazilian words for a reader in Brazil, whose CSV files stay as they are in Portuguese', async () => {
    const brazil = { 'accept-language': 'pt-BR,pt;q=0.9' };
    const portugal = { 'accept-language': 'pt-PT' };
    expect((await workbook('/movements.xlsx', town.mara, brazil))[0]).toHaveProperty('Registrado por');
    const csvFor = async (path: string, reader: object) => (await get(path, town.mara, reader)).text();
    expect(await csvFor('/protocols.csv', brazil)).toContain('guardar');
    for (const path of ['/protocols.csv', '/movements.csv', '/dashboard.csv'])
      expect(await csvFor(path, brazil)).toBe(await csvFor(path, portugal));
  });

  test('covers the moment being viewed, and every page of the list', async () => {
    expect(await workbook(`/lots.xlsx?asOf=${afterFirstLot}`)).toMatchObject([{ Kilograms: 500 }]);
    expect(await workbook('/lots.xlsx?material=film&limit=1')).toHaveLength(4);
  });

  test('shows an outsider their own rows, without the names of members', async () => {
    expect(await workbook('/transfers.xlsx', town.rana)).toMatchObject([{ From: 'A member', To: 'Meridian' }]);
    expect(JSON.stringify(await cellsOf('/lots.xlsx', town.rana))).not.toMatch(/Kim|=1\+1/);
  });

  test('that is refused is explained on a page', async () => {
    const refused = await get('/flows.xlsx', town.rana, { accept: 'text/html' });
    expect([refused.status, refused.headers.get('content-type')]).toEqual([403, 'text/html; charset=utf-8']);
  });

  test('names the rule behind a refusal, and counts the votes', async () => {
    const [{ Title: title, ...proposal } = {}] = await workbook('/proposals.xlsx');
    expect(proposal).toMatchObject({ Yes: 3, No: 0, Abstentions: 0 });
    expect(await workbook('/refused-requests.xlsx')).toMatchObject([
      { Party: 'Meridian', Kilograms: 1250, Rule: title },
    ]);
  });

  test.each([
    ['/sessions', 'Agenda'],
    ['/quotas', 'Left (kg)'],
  ])('of the empty list %s has headings', async (path, heading) => {
    expect(await cellsOf(`${path}.xlsx`)).toEqual([expect.arrayContaining([heading])]);
  });

  test('of an empty record has headings', async () => {
    expect(await cellsOf('/record.xlsx?about=material:film&asOf=1')).toEqual([
      expect.arrayContaining(['Type', 'Time']),
    ]);
  });

  test('has its rows in the order of the page, while CSV keeps that of the API', async () => {
    const lotsOnPage = (await (await get('/lots?material=film', town.mara, { accept: 'text/html' })).text()).matchAll(
      /href="\/lots\/(\w{4})(\w{4})-/g,
    );
    const numbers = Array.from(lotsOnPage, ([, first, second]) => `${first} ${second}`);
    expect((await workbook('/lots.xlsx?material=film&limit=3')).map(({ Lot }) => Lot)).toEqual(numbers);
    expect((await csv('/lots.csv?material=film')).map(({ Lot }) => Lot)).toEqual(numbers.toReversed());
    expect((await workbook('/members.xlsx')).map(({ Name }) => Name).join()).toBe('Iva,Kim,Lee,Mara,Oren,Zara');
    expect((await workbook('/materials.xlsx')).map(({ Name }) => Name).join()).toBe('Compost,Film, from farms,Leaves');
  });

  test('has its period in its name and in a cell, with the material that it is limited to', async () => {
    const response = await get('/movements.xlsx?from=2147-02-01&material=film');
    expect(response.headers.get('content-disposition')).toBe(
      `attachment; filename="movements.xlsx"; filename*=UTF-8''Movements%202147-02-01%20to%20${town.ago(0).slice(0, 10)}.xlsx`,
    );
    expect(linesOf((await sheetsOf(response))['Movements']).at(-1)).toMatch(/1 February 2147 to .* Film, from farms$/);
    expect((await get('/movements.xlsx')).headers.get('content-disposition')).toMatch(/Movements%20[a-z]/);
    expect((await get(`/transfers.xlsx?to=${town.meridian}`)).status).toBe(200);
  });

  test('is named as its page is', async () => {
    expect(Object.keys(await sheetsOf(await get('/sessions.xlsx')))).toEqual(['Meetings']);
  });

  test('lists members with their roles', async () => {
    expect(await workbook('/members.xlsx')).toContainEqual(
      expect.objectContaining({ Name: 'Kim', Status: 'Member', Roles: 'Keeper' }),
    );
  });
});

describe('CSV', () => {
  test('has kilograms after its other columns', async () => {
    expect(await csvHeadings('/lots.csv?material=film')).toMatch(
      /^Lot,Material,Amount,Unit,.*,Log position,Kilograms,Litres$/,
    );
    expect((await csv('/lots.csv?material=film'))[1]).toMatchObject({
      Amount: '1.25',
      Unit: 'tonnes',
      Kilograms: '1250',
    });
  });

  test('has the quantities of yields, shares and runs', async () => {
    expect(await csv('/yields.csv')).toMatchObject([{ Share: '0.25', 'Yielded (kg)': '80', 'Due (kg)': '20' }]);
    expect(await csv('/shares.csv')).toMatchObject([{ Share: '0.25', 'Taken (kg)': '0', 'Left (kg)': '20' }]);
    expect(await csv(`/facilities/${town.loom}/runs.csv`)).toMatchObject([
      { 'Inputs (kg)': '100', 'Products (kg)': '80', Products: 'Compost: 80 kg', 'Losses (kg)': '20' },
    ]);
  });

  test('has the rule behind a refusal, and the votes', async () => {
    expect(await csv('/refused-requests.csv')).toMatchObject([
      { 'Rule code': 'ours', 'Rule text': expect.stringContaining('No external party') },
    ]);
    expect(await csv('/proposals.csv')).toMatchObject([{ Yes: '3', No: '0' }]);
  });

  test('is available for balances and flows too', async () => {
    const film = async (path: string) => (await csv(path)).filter((row) => row['Material code'] === 'film');
    expect(await film('/balances.csv')).toMatchObject([{ Kilograms: '1780', Lots: '3' }, { Litres: '2000' }]);
    const flows = await film('/flows.csv');
    expect(flows).toContainEqual(expect.objectContaining({ Source: "'=1+1", 'From this source (kg)': '500' }));
    expect(flows).toContainEqual(expect.objectContaining({ Holder: 'Individual people', 'Held (kg)': '30' }));
  });

  test('of an empty list has headings', async () => {
    expect(await csvHeadings('/lots.csv?material=film&asOf=1')).toMatch(
      /^Lot,Material,Amount,Unit,.*Owner,Owner \(id\),.*,Kilograms$/,
    );
    expect(await csvHeadings('/quotas.csv')).toBe('Protocol,Clause,Party,Quantity (kg),Taken (kg),Left (kg)');
  });
});

describe('the figures', () => {
  const SPRING = 'from=2147-03-01&to=2147-05-31';

  test('of a period are a workbook in tonnes, whose total leaves out litres', async () => {
    const response = await get(`/dashboard.xlsx?${SPRING}`);
    expect(response.headers.get('content-disposition')).toMatch(/UTF-8''\w.*%202147-03-01%20to%202147-05-31\.xlsx$/);
    const sheets = await sheetsOf(response);
    expect(Object.keys(sheets)).toEqual(['Materials', 'By week', 'Protocols', 'Refused', 'About these figures']);
    expect(sheets['Materials']?.slice(1, 6)).toEqual([
      ['Film, from farms', 'tonnes', 0, 1.78, 0, 0, 0, 0, 0, 0, 0, 0, 1.78, 0, 0],
      ['Leaves', 'tonnes', 0, 0.1, 0, 0, 0, 0, 0.1, 0, 0, 0, 0, 0, 0],
      ['Compost', 'tonnes', 0, 0, 0, 0.08, 0, 0, 0, 0, 0, 0, 0.08, 0, 0],
      ['Total by weight', 'tonnes', 0, 1.88, 0, 0.08, 0, 0, 0.1, 0, 0, 0, 1.86, 0, 0],
      ['Film, from farms', 'litres', 0, 2000, 0, 0, 0, 0, 0, 0, 0, 0, 2000, 0, 0],
    ]);
    expect(sheets['By week']?.[1]?.slice(0, 4)).toEqual([new Date('2147-03-01'), new Date('2147-03-05'), 0, 1.78]);
    expect(sheets['Protocols']?.[1]).toEqual(['ours', 'Protocol', 'In force', expect.any(Date), null, 1, 0, 1]);
    expect(sheets['Refused']?.slice(1)).toEqual([
      ['Meridian', 1, 0, 1],
      ['Total', 1, 0, 1],
    ]);
  });

  test('of one material have its CO₂e with the source, and the workbook’s headings in CSV', async () => {
    await town.does(town.zara, 'PUT /materials/film/carbon-factor', { unit: 'LTR', amount: '0.5', source: '=Study' });
    const asked = `${SPRING}&material=film`;
    expect(await csvHeadings(`/dashboard.csv?${asked}`)).toMatch(
      /^Material,Unit,Stock at the start,Taken in,Came from outsiders,Made,Stock that was already here,Found,Passed on to outsiders,Used,/,
    );
    expect(await csv(`/dashboard.csv?${asked}`)).toMatchObject([
      { 'CO₂e avoided (kg)': '' },
      { 'CO₂e avoided (kg)': '1000', 'Source of the factor': "'=Study" },
    ]);
    const sheets = await sheetsOf(await get(`/dashboard.xlsx?${asked}`));
    expect(sheets['Materials']?.at(-1)?.[0]).toContain('Left out for lack of a factor');
    expect(sheets['About these figures']).toContainEqual(['Material', 'Film, from farms']);
  });

  test('have the earlier period beside them if the reader compares', async () => {
    const sheets = await sheetsOf(await get('/dashboard.xlsx?from=2147-03-02&to=2147-03-02&compare=previous'));
    expect(sheets['Compared']?.slice(1).map((row) => row.slice(0, 1))).toEqual([
      [new Date('2147-03-02')],
      [new Date('2147-03-01')],
    ]);
    expect(sheets['Compared']?.[2]?.[2]).toBeGreaterThanOrEqual(1780);
  });

  test('of a past moment say how to get them again', async () => {
    const then = await sheetsOf(await get(`/dashboard.xlsx?asOf=${afterFirstLot}`));
    const [, address] = then['About these figures']?.find(([item]) => item === 'The same figures again') ?? [];
    expect(address).toBe(`${town.service.url}/dashboard.xlsx?asOf=${afterFirstLot}&from=2146-04-01&to=2147-03-01`);
    expect(then['Materials']?.[2]?.slice(0, 4)).toEqual(['Total by weight', 'tonnes', 0, 0.5]);
    expect(await sheetsOf(await get(String(address).slice(town.service.url.length)))).toEqual(then);
  });

  test('show a visitor only what is public, and say that it does not add up', async () => {
    const sheets = await sheetsOf(await fetch(`${town.service.url}/dashboard.xlsx?${SPRING}`));
    expect(sheets['Materials']?.[0]?.join()).toBe(
      'Material,Unit,Stock at the start,Taken in,Came from outsiders,Made,Passed on to outsiders,Stock at the end',
    );
    expect(sheets['Materials']?.at(-1)?.[0]).toContain('do not add up');
    expect(JSON.stringify(sheets)).not.toMatch(/Meridian|Sabotage/);
  });

  test.each(['de', 'pt', 'pt-BR'])('have sheets whose names Excel accepts, in %s', async (language) => {
    const titles = Object.keys(
      await sheetsOf(await get('/dashboard.xlsx', town.mara, { 'accept-language': language })),
    );
    expect(titles).toEqual(Array(5).fill(expect.stringMatching(/^[^\\/?*[\]:]{1,31}$/)));
    expect(titles).not.toContain('About these figures');
  });

  test('of a series have five columns in CSV, and dates and a named measure in a workbook', async () => {
    const asked = `measure=takenIn&by=material&material=film&step=year&${SPRING}`;
    const film = { Start: '2147-03-01', Group: 'film', Name: 'Film, from farms' };
    expect(await csv(`/series.csv?${asked}`)).toEqual([
      { ...film, Amount: '1780', Unit: 'KGM' },
      { ...film, Amount: '2000', Unit: 'LTR' },
    ]);
    for (const query of ['measure=votes', 'measure=stolen&by=material'])
      expect(await csvHeadings(`/series.csv?${query}`)).toBe('Start,Group,Name,Amount,Unit');
    const sheets = await sheetsOf(await get(`/series.xlsx?${asked}`));
    expect(sheets['By year']).toEqual([
      ['First day', 'Material', 'Taken in (kg)', 'Taken in (litres)'],
      [new Date('2147-03-01'), 'Film, from farms', 1780, null],
      [new Date('2147-03-01'), 'Film, from farms', null, 2000],
    ]);
    expect(sheets['About these figures']).toContainEqual(['Material', 'Film, from farms']);
  });

  test('are open to a read key, and name no person or place', async () => {
    const { secret } = (await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Funder' })).body;
    const key = { id: '', token: secret as string };
    let all = '';
    for (const path of ['/dashboard', '/series', '/balances', '/materials', '/protocols']) {
      const query = path === '/series' ? '?measure=siphonAttempts&by=party' : '';
      all += JSON.stringify(await sheetsOf(await get(`${path}.xlsx${query}`, key)));
      all += await (await get(`${path}.csv${query}`, key)).text();
    }
    expect(all).toMatch(/Stolen.*Meridian/);
    expect(all).not.toMatch(/Kim|Zara|Rana|East yard|Shed/);
  });

  test('lead to movements that keep the filter, and say what each one counts and when', async () => {
    const asked = `measure=takenIn&unit=KGM&material=film&${SPRING}`;
    expect(await workbook(`/movements.xlsx?${asked}&limit=1`)).toMatchObject(
      [30, 1250, 500].map((kilograms) => ({ 'Counted (kg)': kilograms, 'Counts on': new Date('2147-03-01') })),
    );
    expect(await csvHeadings('/movements.csv')).toMatch(/,Log position,Kilograms,Litres,Counts on$/);
    expect(await csvHeadings(`/movements.csv?${asked}`)).toMatch(
      /^Counted \(kg\),.*,Kilograms,Counts on,Counts as,Outside party$/,
    );
    expect(await csv('/refused-requests.csv?from=2147-06-01')).toEqual([]);
  });

  test('lead to protocols with their state and refusals, and to votes with their turnout', async () => {
    expect(await workbook('/protocols.xlsx?state=all')).toMatchObject([{ Status: 'In force', 'Siphon attempts': 1 }]);
    expect(await workbook('/protocols.xlsx?state=repealed')).toEqual([]);
    for (const state of ['', '?state=all', '?state=repealed'])
      expect(await csvHeadings(`/protocols.csv${state}`)).toMatch(/Title,.*,State,Refusals,What it enforces$/);
    expect(await workbook(`/proposals.xlsx?${SPRING}`)).toMatchObject([{ 'Entitled to vote': 6, Voted: 3 }]);
    expect(await csvHeadings(`/proposals.csv?${SPRING}`)).toMatch(/,Abstentions,Decided on,Entitled to vote,Voted$/);
  });

  test('have a row for each material in CSV', async () => {
    expect((await csv('/dashboard.csv'))[0]).toMatchObject({
      Unit: 'KGM',
      'Taken in': '1780',
      'Material code': 'film',
    });
  });
});

test('every list that a member can read has headings in CSV, even when it is empty', async () => {
  type Answers = Record<number, { content?: Record<string, { schema: { $ref?: string } }> }>;
  const { paths, components } = (await (await get('/openapi.json')).json()) as {
    paths: Record<string, { get?: { responses: Answers } }>;
    components: { schemas: Record<string, JsonSchema> };
  };
  const answerOf = (path: string) => paths[path]?.get?.responses[200]?.content?.['application/json']?.schema.$ref;
  const hasRows = (path: string) => components.schemas[answerOf(path)?.split('/').at(-1) ?? '']?.properties?.['rows'];
  const lists = Object.keys(paths).filter((path) => !path.includes('{') && hasRows(path));
  expect(lists).toEqual(expect.arrayContaining(['/lots', '/sessions', '/barriers']));
  const withoutHeadings: string[] = [];
  for (const path of lists) {
    // A series needs a measure, and is tested above.
    if (path === '/series' || (await get(path)).status === 403) continue;
    if (!/^[A-Z][\w ]*,/.test((await csvHeadings(`${path}.csv`)) ?? '')) withoutHeadings.push(path);
  }
  expect(withoutHeadings).toEqual([]);
});

describe('an ending that a route lacks', () => {
  const refusalOf = async (response: Response) => [response.status, ((await response.json()) as { name: string }).name];

  test('is refused by every read', async () => {
    const { paths } = (await (await get('/openapi.json')).json()) as { paths: Record<string, { get?: object }> };
    const otherFormats: string[] = [];
    for (const path of Object.keys(paths).filter((one) => paths[one]?.get && !one.includes('{'))) {
      const { ok, headers, body } = await get(`${path}.csv`);
      await body?.cancel();
      if (ok && !headers.get('content-type')?.startsWith('text/csv')) otherFormats.push(path);
    }
    expect(otherFormats).toEqual([]);
  });

  test.each(['/my-page.xlsx', '/community.csv', '/feed.csv', '/events.xlsx'])('is named: %s', async (path) => {
    expect(await refusalOf(await get(path))).toEqual([404, 'NoSpreadsheet']);
  });

  test('stops a command before it runs', async () => {
    const headers = { authorization: `Bearer ${town.mara.token}`, 'idempotency-key': 'with-an-ending' };
    const post = (path: string) => fetch(town.service.url + path, { method: 'POST', headers });
    const minted = async () => (await get('/events?types=community.token-minted.v1', town.mara)).text();
    const before = await minted();
    expect(await refusalOf(await post('/tokens.csv'))).toEqual([404, 'NoSpreadsheet']);
    expect(await minted()).toBe(before);
    await post('/tokens');
    expect(await minted()).not.toBe(before);
  });

  test('is explained to a browser on a page', async () => {
    const page = await get('/community.csv', town.mara, { accept: 'text/html' });
    expect([page.status, page.headers.get('content-type')]).toEqual([404, 'text/html; charset=utf-8']);
    expect(await page.text()).toContain('no spreadsheet at this address');
  });

  test('differs from an Accept header, which still gets JSON', async () => {
    const response = await get('/community', town.mara, { accept: 'text/csv, application/json' });
    expect([response.status, response.headers.get('content-type')]).toEqual([200, 'application/json; charset=utf-8']);
  });
});

test('a visitor is told when the totals are not public, rather than given an empty table', async () => {
  await town.decides({ kind: 'change-rules', rules: { publicity: {} } });
  expect((await fetch(`${town.service.url}/dashboard.csv`)).status).toBe(403);
  const sheets = await readWorkbook(
    Buffer.from(await (await fetch(`${town.service.url}/dashboard.xlsx`)).arrayBuffer()),
  );
  expect(JSON.stringify(sheets)).toContain('has not made its totals public');
  expect(JSON.stringify(sheets)).not.toMatch(/Taken in|Siphon attempts/);
});

test('times in CSV keep their order in the hour that the clocks repeat', async () => {
  const own = await openTownWithYard();
  const cans = await own.material();
  Object.assign(own.kim, await own.service.service.issuer?.mint(own.kim.id, 'all-year', own.in({ days: 365 })));
  for (const at of ['2147-10-29T00:40:00Z', '2147-10-29T01:10:00Z']) {
    await own.passes({ minutes: (Date.parse(at) - Date.parse(own.in({}))) / 60_000 });
    await own.lot(cans, 10);
  }
  const headers = { authorization: `Bearer ${own.kim.token}` };
  const file = await (await fetch(`${own.service.url}/movements.csv?waitFor=${await own.head()}`, { headers })).text();
  await own.close();
  const rows: Record<string, string>[] = parse(file, { columns: true, bom: true });
  expect(rows.map((row) => row['At'])).toEqual(['2147-10-29T01:10:00+00:00', '2147-10-29T01:40:00+01:00']);
});
