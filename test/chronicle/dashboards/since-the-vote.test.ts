// What the pages and the API say of a protocol whose copper got out in every way.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { strFromU8, unzipSync } from 'fflate';
import type { SinceTheVote } from '#chronicle/dashboards';
import { cancel, lineFields, sell } from '../../custody/trade/selling.ts';
import { journey } from '../../support/journey.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { call } from '../../support/requests.ts';
import { kg } from '../../support/town-builders.ts';
import { playCopperMonth, type CopperTown } from './copper-month.ts';

journey();

const PAGE = '/protocols/copper-stays';
const API = `${PAGE}/since-the-vote`;

let town: CopperTown;
beforeAll(async () => {
  town = await playCopperMonth();
});
afterAll(() => town.close());

const open = async (path: string, who = town.mara) => (await browserOf(town.service, who.id)).open(path);
const textOf = async (path: string, who = town.mara) =>
  (await open(path, who)).text.replace(/\s+/g, ' ').replace(/ ([.,])/g, '$1');
/** What can be read without opening a fold. */
const unfolded = async (path: string) => (await textOf(path)).split('Exact figures, and who holds it')[0];
const figures = async () => (await town.reads<SinceTheVote>(town.zara, API)).sinceFirstCovered!;

test('the page names each way and its amount', async () => {
  const text = await textOf(PAGE);
  expect(text).toContain('Still here 360 kg of 600 kg Left against it 120 kg 1 breach Refused 1 time');
  expect(await unfolded(PAGE)).toContain(
    'Still here 360 kg Used, sorted or processed 20 kg Disposed of 30 kg Lost or stolen 30 kg Passed on to outsiders 160 kg',
  );
  expect(text).toMatch(
    /Still here 360 kg Passed on to outsiders 160 kg of which against this protocol 120 kg of which not against it 40 kg Disposed of 30 kg Used, sorted or processed 20 kg Lost 5 kg Stolen 25 kg All that we had 600 kg/,
  );
  expect(await unfolded(PAGE)).toMatch(/Breach 120 kg of copper went to .* Not covered Outsiders got 33 kg of cu /i);
  expect(text).not.toMatch(/Iron|Before and after/);
});

test('each figure opens the entries that add up to it', async () => {
  const links = [...(await open(PAGE)).html.matchAll(/href="(\/movements[^"]+)">(\d+)/g)];
  expect(links).toHaveLength(14);
  for (const [, href, amount] of links)
    expect(/<h1.*?<\/h1>/s.exec((await open(href!.replaceAll('&amp;', '&'))).html)![0]).toMatch(
      new RegExp(`\\b${amount}\\skg`),
    );
});

test('the dashboard, the wall and the list of protocols show the breach beside the refusal', async () => {
  expect(await textOf('/dashboard')).toContain('Refused: 1 120 kg went out against it');
  expect(await textOf('/?wall')).toContain('120 kg went out against it, 1 refusal');
  expect(await textOf('/protocols')).toContain('120 kg went out against it.');
});

test('the dashboard’s workbook has the breach too', async () => {
  const headers = { authorization: `Bearer ${town.mara.token}` };
  const workbook = await fetch(`${town.service.url}/dashboard.xlsx`, { headers });
  const xml = Object.values(unzipSync(new Uint8Array(await workbook.arrayBuffer())))
    .map((part) => strFromU8(part))
    .join();
  expect(xml).toContain('Left against it (kg)');
  expect(xml).toContain('<v>120</v></c></row>');
});

test('Defence counts and lists every kind of attempt', async () => {
  await town.does(town.kim, 'POST /reported-attempts', { channel: 'gate', statement: 'A dealer at the gate.' });
  const text = await textOf('/defence');
  expect(text).toContain('Blocked offers 1 Reported by members 1 Thefts 1 Breaches 1');
  for (const line of ['offered 9 kg', 'A dealer at the gate', 'took 25 kg', '120 kg of copper went'])
    expect(text).toContain(line);
});

test('a quota says how much is used, there and in its refusal, but not to another outsider', async () => {
  const used = 'Birch Metals has used 40 kg of its quota of 50 kg in 30 days. That leaves 10 kg for now.';
  const kim = await browserOf(town.service, town.kim.id);
  const trySale = (to: string) => kim.send('/sales', { to, ...lineFields(town.heap, { amount: '11' }) });
  expect(await textOf(PAGE)).toContain(used);
  expect((await trySale(town.birch)).text).toContain(used);
  expect((await trySale(town.alder)).text).not.toContain(used);
  expect(await textOf(PAGE, town.rana)).not.toContain('has used');
});

test('a read key gets every amount, and a visitor only what the dashboard publishes', async () => {
  const { secret } = (await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Grafana' })).body;
  const withoutNames = JSON.stringify(await town.reads(town.zara, API), (key, value) =>
    key === 'byName' ? null : value,
  );
  expect((await call(town.service.url, 'GET', API, { token: secret as string })).body).toEqual(
    JSON.parse(withoutNames),
  );
  expect((await call(town.service.url, 'GET', API)).body).toMatchObject({
    sinceFirstCovered: {
      totals: [{ whole: '600', inStock: '360', passedOn: '160', otherLosses: '80', stolen: null, leftAgainst: null }],
      otherBreaches: null,
      groups: [{ totals: [{ leftAgainst: null, ofFormerMembers: null, byName: null }] }],
    },
  });
  expect(await textOf(PAGE, town.rana)).toContain(
    'Passed on to outsiders 160 kg Other changes 80 kg All that we had 600 kg',
  );
  for (const path of [PAGE, '/protocols', '/dashboard'])
    expect(await textOf(path, town.rana)).not.toMatch(/(left|out) against|breach/i);
  await town.refuses('NotFound', town.mara, 'GET /barriers/copper-stays/since-the-vote');
});

test('a report that waits is shown within the stock, and a cancelled breach counts for nothing', async () => {
  const before = await figures();
  const report = await town.report(town.heap, 15);
  expect(await textOf(PAGE)).toContain('Still here 360 kg of which reported to have left 15 kg');
  expect(await unfolded(PAGE)).toMatch(
    /Unconfirmed report .*15 kg of copper.* Reported to have left 15 kg of the 360 kg/,
  );
  await cancel(town, `/sales/${await town.confirm(report)}`);
  expect(await figures()).toEqual(before);
});

test('so are a load that became an open matter, and what members and outsiders hold', async () => {
  const { kim, mara, does, makes, copper, heap } = town;
  const entry = {
    kind: 'offer',
    material: copper,
    quantity: kg(11),
    typedParty: 'Birch Metal',
    refusal: 'NameInDoubt',
  };
  const matter = await makes(kim, 'POST /open-matters', entry);
  await does(kim, `POST /lots/${heap}/handovers`, { to: town.birch, passes: 'custody', quantity: kg(9) });
  await does(mara, `POST ${await sell(town, mara.id, { lot: heap, quantity: kg(24) })}/acceptance`);
  expect(await textOf(PAGE)).toContain(
    'Still here 360 kg of which reported to have left 11 kg of which outsiders hold 9 kg of which members hold 24 kg',
  );
  expect(await unfolded(PAGE)).toContain('Held by outsiders 9 kg of the 360 kg');
  await does(kim, `POST /open-matters/${matter}/resolution`, { resolution: 'It came back.' });
  expect(await figures()).toMatchObject({ totals: [{ reported: '0' }] });
});

test('Not covered has the five of which most went', async () => {
  for (const amount of [1, 50, 3, 40, 2])
    await sell(town, town.alder, { lot: await town.lot(await town.material(), amount) });
  expect((await figures()).notCovered.flatMap(({ amounts }) => amounts)).toEqual(
    [50, 40, 33, 3, 2].map((one) => kg(one)),
  );
});

test('a product that left against it stands outside the sum', async () => {
  await town.confirm(await town.report(await town.sortOutIron(), 10));
  expect(await unfolded(PAGE)).toMatch(
    /Left against it 120 kg 1 breach .*Breach, not in these figures 10 kg of iron went/,
  );
});

test('no amendment restarts the count', async () => {
  const { from } = await figures();
  await town.enacts('copper-stays', [{ ...town.clause, quotas: [] }]);
  expect(await figures()).toMatchObject({ from, totals: [{ leftAgainst: '120' }] });
  await town.enacts('copper-stays', [{ ...town.clause, materials: [town.copper, town.iron] }]);
  expect(await figures()).toMatchObject({ from, totals: [{ passedOn: '160', leftAgainst: '120' }] });
  expect(await textOf(PAGE)).toMatch(/Passed on to outsiders 160 kg of which against this protocol 120 kg/);
  const [, earlier] = /class="versions".*?<h3><a href="([^"]+)"/s.exec((await open(PAGE)).html)!;
  expect(await textOf(earlier!)).toContain('Passed on to outsiders 160 kg');
});

test('the figures of a repealed protocol stop on its last day', async () => {
  await town.decides({ kind: 'repeal-protocol', protocol: 'copper-stays' });
  await town.passes({ days: 2 });
  await town.lot(town.copper, 7);
  expect(await textOf(PAGE)).toMatch(/Did it work\? .* Stayed here 360 kg of 610 kg/);
});

test('a breach stays in sight when an amendment drops its material', async () => {
  await town.enacts('copper-stays', [town.clause]);
  const lot = await town.lot(town.copper, 8);
  await town.confirm(await town.report(lot, 8));
  await town.enacts('copper-stays', [{ ...town.clause, materials: [town.iron] }]);
  expect(await unfolded(PAGE)).toMatch(/Breach, not in these figures 8 kg of copper went/);
  await town.decides({ kind: 'repeal-protocol', protocol: 'copper-stays' });
});

test('a barrier’s page leads in the same way', async () => {
  const scope = { materials: 'all', parties: 'all-external' };
  await town.decides({ kind: 'raise-barrier', scope, reasons: 'Thefts.', until: town.in({ days: 30 }) });
  await town.confirm(await town.report(town.heap, 60));
  const { rows } = await town.reads<{ rows: { key: string }[] }>(town.zara, '/barriers');
  expect(await textOf(`/barriers/${rows[0]!.key}`)).toContain(
    'Still here 307 kg of 367 kg Left against it 60 kg 1 breach',
  );
});
