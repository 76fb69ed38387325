// What somebody is told before her membership ends, and what she can read afterwards.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { OwnStatement } from '#custody/paydays/own-statements.ts';
import type { Townsperson } from '../../../../support/person.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { brl, cancel, sell } from '../../../../custody/trade/selling.ts';

let town: TownWithYard;
let dealer: string;
let copper: string;
let paper: string;

beforeEach(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  dealer = await town.party('external', 'Dealer');
  [copper, paper] = [await town.material('Copper'), await town.material('Paper')];
});
afterEach(() => town.close());

function bring(material: string, amount: number, member: Townsperson, more = {}): Promise<string> {
  const { community: owner, place } = town;
  const load = { material, quantity: kg(amount), owner, custodian: owner, place, provenance: 'Street' };
  return town.makes(town.kim, 'POST /intakes', { ...load, confirmed: true, broughtBy: member.id, ...more });
}

const sellAt = (lot: string, price: string) => sell(town, dealer, { lot, price: brl(price) });
const pay = async (choices = {}) => town.makes(town.kim, 'POST /paydays', { until: await town.head(), ...choices });
const open = async (reader: Townsperson, path: string) => (await browserOf(town.service, reader.id)).open(path);
const readOwn = async (reader: Townsperson) =>
  (await town.reads<{ rows: OwnStatement[] }>(reader, '/my-page/statements')).rows;

async function suspendMara(): Promise<void> {
  const path = `/members/${town.mara.id}/suspension`;
  await town.does(town.zara, `POST ${path}`, { ground: 'threat-or-violence', reasons: 'A fight.' });
  await town.does(town.oren, `POST ${path}/confirmation`, { motion: await town.head() });
}

async function expelMara(): Promise<void> {
  const { zara, oren, iva, kim, lee, mara } = town;
  const measure = { kind: 'expel-member', person: mara.id };
  const proposal = await town.callsVote({ title: 'Expel Mara', prose: 'For a reason.', measure });
  await town.passes({ days: 4 });
  for (const voter of [zara, oren, iva, kim, lee])
    await town.does(voter, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
  await town.passes({ days: 28 });
}

const ENDINGS = {
  left: () => town.does(town.mara, 'POST /membership/resignation'),
  'been suspended': suspendMara,
  'been expelled': expelMara,
};

test.each(Object.entries(ENDINGS))('a member who has %s reads her statements, and no other figure', async (_, end) => {
  const { mara, lee } = town;
  const unsold = await bring(paper, 10, mara);
  await sellAt(await bring(copper, 10, mara), '38.25');
  await sellAt(await bring(await town.material('Tin'), 10, lee), '5.75');
  const first = await pay({ costs: [{ amount: '44', currency: 'BRL' }] });
  await end();
  await sellAt(unsold, '1.23');
  const later = await pay();

  const own = await readOwn(mara);
  expect(own).toMatchObject([
    { payday: later, pay: [{ paid: '12.30' }] },
    { payday: first, pay: [{ fetched: '382.50', costs: '38.25', paid: '344.25' }] },
  ]);
  const data = await town.reads<{ statements: OwnStatement[] }>(mara, '/my-page/data');
  expect(data.statements).toEqual(own.toReversed());
  expect((await open(mara, '/my-page')).text).toMatch(/Your paydays .* R\$12.30 .* R\$344.25/);
  expect((await open(mara, `/paydays/${first}/statements?member=${mara.id}`)).text).toContain('You get R$344.25');
  expect((await open(mara, `/paydays/${later}/statements`)).text).toContain('You get R$12.30');

  const pages = ['/my-page', '/my-page/statements', `/paydays/${first}/statements`, '/record', '/my-page/data'];
  const seen = [];
  for (const path of pages) seen.push((await open(mara, path)).html);
  seen.push(JSON.stringify(own));
  const events = await fetch(`${town.url}/events`, { headers: { authorization: `Bearer ${mara.token}` } });
  seen.push(await events.text());
  expect(seen.at(-1)).toContain('community.founded');
  expect(seen.join()).not.toMatch(/\b(57\.50|51\.75|440\.00|396\.00|44\.00)\b/);
  const closed = ['', '/next', '/next/statements', `/${first}`, `/${first}.csv`];
  for (const path of closed) expect([path, (await open(mara, `/paydays${path}`)).status]).toEqual([path, 403]);
  expect((await open(mara, `/paydays/${first}/statements?member=${lee.id}`)).status).toBe(404);
  await town.refuses('MembersOnly', mara, `GET /paydays/${first}`);
  expect((await open(town.rana, `/paydays/${first}/statements`)).status).toBe(403);
});

test('her statement has the amount that she shared and her own prices, and says if it was struck out', async () => {
  await bring(copper, 10, town.mara);
  await bring(paper, 10, town.lee);
  const share = { amount: '100.00', currency: 'BRL' };
  const prices = [
    { material: copper, amount: '9' },
    { material: paper, amount: '1' },
  ];
  const payday = await pay({ method: 'value', share, prices });
  await ENDINGS.left();
  expect(await readOwn(town.mara)).toMatchObject([{ terms: { share, prices: [prices[0]] }, struckOutAt: null }]);
  await town.does(town.kim, `POST /paydays/${payday}/cancellation`);
  expect((await open(town.mara, '/my-page')).text).toContain('Struck out');
  expect((await open(town.mara, `/paydays/${payday}/statements`)).text).toContain('It no longer counts');
});

test('My page leads to the statements before the last six', async () => {
  for (let price = 1; price <= 7; price++) {
    await sellAt(await bring(copper, 11, town.mara), String(price));
    await pay();
  }
  await ENDINGS.left();
  const mine = await open(town.mara, '/my-page');
  expect([mine.text.includes('R$11.00'), mine.html.includes('href="/my-page/statements"')]).toEqual([false, true]);
  expect((await open(town.mara, '/my-page/statements')).text).toMatch(/R\$77.00.*R\$11.00/);
});

test('every page that leads to the end of a membership tells her and the stewards what is open', async () => {
  const { mara, zara, oren } = town;
  const overpaid = await sell(town, dealer, {
    lot: await bring(copper, 1, mara),
    price: { ...brl('7'), currency: 'USD' },
  });
  await pay();
  await cancel(town, overpaid);
  await sellAt(await bring(paper, 10, mara), '3');
  await sell(town, dealer, { lot: await bring(await town.material('Tin'), 4, mara) });
  const figures =
    /R\$30.00 Due on the next payday.* US\$7.00 Owed to the community Tin 4 kg Sold, but .* Copper 1 kg Waits to be sold/;
  const expectOpen = async (reader: Townsperson, path: string) =>
    expect([path, (await open(reader, path)).text]).toEqual([path, expect.stringMatching(figures)]);

  await expectOpen(mara, '/membership/resignation');
  await expectOpen(mara, `/persons/${mara.id}/erasure`);
  await expectOpen(zara, `/members/${mara.id}/striking`);
  const measure = { kind: 'expel-member', person: mara.id };
  const expulsion = await town.callsVote({ title: 'Expel Mara', prose: 'For a reason.', measure });
  await expectOpen(zara, `/proposals/${expulsion}`);
  await town.does(zara, `POST /members/${mara.id}/striking`, { because: 'moved-away' });
  await expectOpen(oren, `/members/${mara.id}`);
  expect((await open(town.lee, `/members/${mara.id}`)).text).not.toContain('as it stands');
  await town.does(oren, `POST /members/${mara.id}/striking/confirmation`);
  await expectOpen(mara, '/my-page');
  await town.does(mara, `POST /persons/${mara.id}/erasure-request`);
  for (const reader of [mara, zara]) await expectOpen(reader, `/persons/${mara.id}/erasure`);
});

test('after she has left by herself, she and the stewards still see what is open', async () => {
  const { mara, zara } = town;
  await sellAt(await bring(paper, 1, mara), '1');
  await pay();
  await sellAt(await bring(paper, 10, mara), '3');
  await town.does(mara, 'POST /membership/resignation');
  expect((await open(mara, '/my-page')).text).toContain('R$30.00 Due on the next payday');
  expect((await open(zara, `/members/${mara.id}`)).text).toContain('R$30.00 Due on the next payday');
});

test('nothing is said to somebody who has brought nothing, or has been paid for all of it', async () => {
  await sellAt(await bring(copper, 10, town.mara), '38');
  await pay();
  for (const reader of [town.mara, town.lee])
    expect((await open(reader, '/membership/resignation')).text).toMatch(/^(?!.*Your pay).*End my membership/);
});

test('without a recorded payday, what her loads fetched is not called due', async () => {
  await sellAt(await bring(copper, 10, town.mara), '38');
  const { text } = await open(town.mara, '/membership/resignation');
  expect(text).toMatch(/do not show what has been paid already.* R\$380.00 Fetched so far/);
  expect(text).not.toContain('Due on');
});

test('where an amount is shared, her new loads wait for their share, and what they fetched is not hers', async () => {
  await town.does(town.kim, 'POST /paydays/opening', { paidUntil: '2000-01-01', method: 'weight' });
  await sellAt(await bring(copper, 10, town.mara), '38');
  const { text } = await open(town.mara, '/membership/resignation');
  expect(text).toContain('Copper 10 kg Waits for a share');
  expect(text).not.toContain('R$');
});

test('a lot of her own that she gave to the community is open too', async () => {
  const { mara } = town;
  await town.does(mara, `POST /lots/${await town.ownLot(copper, mara, '10')}/relinquishment`);
  expect((await open(mara, '/membership/resignation')).text).toContain('Copper 10 kg Waits to be sold');
});
