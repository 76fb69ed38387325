// From a refusal to a marked sale, on the pages without JavaScript.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { strFromU8, unzipSync } from 'fflate';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../../../support/case-file.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { cancel, correct, hiddenFields, lineFields, OWN } from '../../../../custody/trade/selling.ts';
import { until } from '../../../../support/until.ts';

let town: TownWithYard;
let kim: Browser;
let zara: Browser;
let mara: Browser;
let copper = '';
let lot = '';
let expelled = '';
let beforeVote = '';
let when = '';

beforeAll(async () => {
  town = await openTownWithYard();
  copper = await town.material('Copper');
  lot = await town.lot(copper, 5000);
  beforeVote = town.in({ days: 1 }).slice(0, 16);
  expelled = await town.party('external', 'Crook');
  await town.decides({ kind: 'expel-party', party: expelled });
  await town.enacts('copper-stays', [
    { kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [copper] },
  ]);
  when = town.in({ days: 1 }).slice(0, 16);
  await town.passes({ days: 3 });
  kim = await browserOf(town.service, town.kim.id);
  zara = await browserOf(town.service, town.zara.id);
  mara = await browserOf(town.service, town.mara.id);
});
afterAll(() => town.close());

const textOf = async (path: string, who = mara) => (await who.open(path)).text;
const sell = (to: string) =>
  kim.send('/sales', { to, currency: 'BRL', ...lineFields(lot, { amount: '120', price: '6' }) });
const handOver = (to: string, passes = OWN) =>
  kim.send(`/lots/${lot}/handover`, { to, amount: '120', unit: 'KGM', passes });
const refusalsOf = async (party: string) =>
  (await town.reads<{ rows: { key: string }[] }>(town.mara, `/denied-offers?party=${party}`)).rows;

/** Follows the page's button to the report's form, and sends that. Returns the report's path. */
async function reportFrom({ html }: { html: string }, typed = {}) {
  const fields = hiddenFields(html, '/breaches/new');
  expect((await kim.send('/breaches/new', fields)).html).toMatch(new RegExp(`value="${fields['to']}" selected`));
  const send = () => kim.send('/breaches', { ...fields, when, explanation: 'The <gate> was open.', ...typed });
  const sent = await send();
  expect(sent.location ?? sent.text).toMatch(/^\/breaches\//);
  expect((await send()).location).toBe(sent.location);
  return sent.location!;
}

test('Sell, Hand over and an outsider’s request get the same refusal, with one date for the vote', async () => {
  const to = await town.party('external', 'Aspen');
  const rana = await browserOf(town.service, town.rana.id);
  const asked = await rana.send('/requests', {
    party: town.meridian,
    material: copper,
    amount: '120',
    unit: 'KGM',
    purpose: 'Wire',
  });
  const pages = [await sell(to), await handOver(to), asked, await handOver(to, 'custody'), await sell(town.meridian)];
  const vote = /(Adopted by the members, .+?, 3 to 0)/.exec(
    await textOf(`/denied-offers/${(await refusalsOf(to))[0]!.key}`),
  )![1];
  for (const { text } of pages)
    expect(text).toMatch(new RegExp(`Refused: 120 kg of copper for \\w+ .*It stays here.*${vote}`));
  expect(pages.map(({ html }) => html.includes('/breaches/new'))).toEqual([true, true, false, false, false]);
  expect(asked.text).not.toContain('A keeper will look');
});

test('a confirmed report is booked in the name of its keeper, on the heap and on the part that left', async () => {
  const report = await reportFrom(await sell(await town.party('external', 'Krol')));
  await zara.send(`${report}/confirmation`);
  const { sale } = await town.reads<{ sale: string }>(town.mara, report);
  const [line] = (await town.reads<{ lines: { lot: string }[] }>(town.mara, `/sales/${sale}`)).lines;
  expect(await textOf(`/lots/${lot}`)).toContain('Kim · Passed on to Krol');
  const part = await textOf(`/lots/${line!.lot}`);
  expect(part).toContain('Kim');
  expect(part).not.toContain('Zara');
});

test('a truck that was tried twice waits, is confirmed, and is marked everywhere', async () => {
  const to = await town.party('external', 'Alder');
  await handOver(to);
  const refused = await sell(to);
  const attempt = (await refusalsOf(to))[0]!.key;
  const before = await town.head();
  const report = await reportFrom(refused);
  expect(await refusalsOf(to)).toEqual([]);
  expect(await town.reads(town.mara, `/denied-offers?party=${to}&asOf=${before}`)).toMatchObject({ rows: [{}, {}] });
  for (const path of ['/open-matters', '/protocols/copper-stays', `/lots/${lot}`, '/dashboard'])
    expect(await textOf(path)).toContain('Reported: 120 kg of copper went to Alder');
  expect(await textOf(`/denied-offers/${attempt}`)).toContain('does not count as a refusal');

  const waiting = await town.head();
  await zara.send(`${report}/confirmation`);
  const { sale } = await town.reads<{ sale: string }>(town.mara, report);
  expect(await town.reads(town.mara, `${report}?asOf=${waiting}`)).toMatchObject({ state: 'waiting', sale: null });
  expect(await textOf(`/sales/${sale}`)).toMatch(/R\$720\.00.*Entered by Kim.*Breach This went against “copper-stays”/);
  expect(await textOf(`/sales?buyer=${to}`)).toMatch(/120 kg of copper · entered on .* Breach/);
  expect(await textOf(`/record?about=${sale}`)).toMatch(/Kim recorded a sale or gift.*went against “copper-stays”/);

  const [line] = (await town.reads<{ lines: { key: string; lot: string }[] }>(town.mara, `/sales/${sale}`)).lines;
  for (const [path, sentence] of [
    [`handover/${line!.key}`, 'This went against'],
    [`lot/${line!.lot}`, 'went against'],
    [`refusal/${attempt}`, 'the report was confirmed'],
  ]) {
    const { html } = await mara.open(`/case-files/${path}`);
    verifyCaseFile(Buffer.from(html), await keyShownTo(mara), catalogue);
    expect(html).toContain(sentence);
    expect(html).not.toContain('was open');
  }

  await correct(town, `/sales/${sale}`, { lot: line!.lot, arrived: kg(118) });
  for (const path of ['/', `/parties/${to}`, '/protocols/copper-stays'])
    expect(await textOf(path)).toContain('118 kg of copper went to Alder');

  const buyer = await town.representative(to, 'Dana');
  await town.refuses('MembersOnly', buyer, `GET ${report}`);
  expect(await town.reads(buyer, `/sales/${sale}`)).toMatchObject({ lines: [{ broke: [] }] });
  const dana = await browserOf(town.service, buyer.id);
  for (const path of [`/sales/${sale}`, `/parties/${to}`, `/lots/${line!.lot}`, '/protocols/copper-stays', '/record'])
    expect((await dana.open(path)).html).not.toMatch(/breach|went against/i);
});

test('a declined, withdrawn or cancelled report can be entered again, and leaves no refusal behind', async () => {
  const to = await town.party('external', 'Birch');
  const first = await reportFrom(await handOver(to));
  expect((await zara.send(`${first}/refusal`, { reason: '' })).status).toBe(400);
  await zara.send(`${first}/refusal`, { reason: 'It was Sunday.' });
  expect(await textOf('/protocols/copper-stays')).toMatch(/Declined report .*went to Birch/);
  expect(await textOf(first)).toContain('It was Sunday');
  expect(await textOf('/', kim)).toContain('went to Birch Declined');
  const second = await reportFrom(await kim.open(first));
  await kim.send(`${second}/withdrawal`);
  const sale = `/sales/${await town.makes(town.zara, `POST ${await reportFrom(await kim.open(second))}/confirmation`)}`;
  await cancel(town, sale);
  expect(await textOf(sale)).not.toContain('went against');
  const heavier = await reportFrom(await kim.open(sale), lineFields(lot, { amount: '125' }));
  await zara.send(`${heavier}/confirmation`);
  expect(await town.reads(town.mara, heavier)).toMatchObject({
    state: 'booked',
    lines: [{ quantity: kg(125) }],
  });
  expect(await refusalsOf(to)).toEqual([]);
});

test('a sale from before the vote is listed as entered after it, and one to an expelled dealer names the expulsion', async () => {
  const to = await town.party('external', 'Cedar');
  await sell(to);
  const early = await reportFrom(await kim.open(`/denied-offers/${(await refusalsOf(to))[0]!.key}`), {
    when: beforeVote,
  });
  const crooked = await reportFrom(await sell(expelled));
  for (const report of [early, crooked]) await zara.send(`${report}/confirmation`);
  expect(await textOf(`/parties/${to}`)).toMatch(/went to Cedar.*Entered after the vote/);
  expect(await textOf(crooked)).toContain('This went against the buyer’s expulsion');
});

test('an explanation is asked for if it is missing, and is erased with its author', async () => {
  const author = await town.member('Edda', ['keeper']);
  const edda = await browserOf(town.service, author.id);
  const truck = { to: await town.party('external', 'Elm'), lines: [{ lot, quantity: kg(3) }], occurredAt: town.ago(0) };
  const report = `/breaches/${await town.makes(author, 'POST /breaches', truck)}`;
  expect(await textOf('/', edda)).toMatch(/went to Elm.*Say why/);
  await edda.send(`${report}/explanation`, { explanation: 'My brother took it.' });
  expect(await textOf(report)).toContain('My brother took it.');
  await town.does(await town.operator(), 'POST /erasures', { person: author.id });
  await until(async () => (await town.reads(town.mara, report))['explanation'] === null);
  expect(await textOf(report)).toContain('This text has been erased.');
});

test('two loads of one weight from the yard become two reports, however often each is sent', async () => {
  const to = await town.party('external', 'Fir');
  const entry = { kind: 'offer', keeper: town.kim.id, material: copper, quantity: kg(9), lot, occurredAt: town.ago(0) };
  async function send(key: string, hasMoved: boolean) {
    const headers = {
      authorization: `Bearer ${town.kim.token}`,
      accept: 'application/json, text/html',
      'content-type': 'application/json',
      'idempotency-key': key,
    };
    const body = JSON.stringify({ ...entry, hasMoved, body: { to, quantity: kg(9), passes: OWN } });
    return (await fetch(`${town.url}/yard/entries`, { method: 'POST', headers, body })).json();
  }
  const keys = ['first-load', 'second-load'];
  for (const key of keys) expect(await send(key, false)).toMatchObject({ state: 'refused', mayReport: true });
  for (const key of [...keys, ...keys]) await send(key, true);
  expect(await town.reads(town.mara, `/breaches?about=${to}`)).toMatchObject({ rows: [{}, {}] });
  expect(await refusalsOf(to)).toEqual([]);
});

test('Sell warns of a day on which an ended protocol forbade it, and the workbook has the mark', async () => {
  const [tin, to] = [await town.material('Tin'), await town.party('external', 'Gum')];
  const line = lineFields(await town.lot(tin, 10));
  await town.enacts('tin-stays', [{ kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [tin] }]);
  const fields = { to, when: town.in({ days: 1 }).slice(0, 16), ...line };
  await town.decides({ kind: 'repeal-protocol', protocol: 'tin-stays' });
  const lee = await browserOf(town.service, town.lee.id);
  expect(await textOf(`/sales/new?${new URLSearchParams(fields)}`, lee)).toContain('this went against “tin-stays”');
  expect(await textOf((await lee.send('/sales', fields)).location!, lee)).toContain('This went against “tin-stays”');
  const workbook = await fetch(`${town.url}/sales.xlsx?buyer=${to}`, {
    headers: { authorization: `Bearer ${town.lee.token}` },
  });
  const parts = Object.values(unzipSync(new Uint8Array(await workbook.arrayBuffer())));
  expect(parts.map((part) => strFromU8(part)).join()).toMatch(/Entered.*Went against.*tin-stays/s);
});
