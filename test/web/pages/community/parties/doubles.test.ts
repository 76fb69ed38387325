// Two stewards join the two entries of one outside party.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { lineFields } from '../../../../custody/trade/selling.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
let zara: Browser;
let oren: Browser;
let cans = '';

beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  cans = await town.material('Cans');
  kim = await browserOf(town.service, town.kim.id);
  zara = await browserOf(town.service, town.zara.id);
  oren = await browserOf(town.service, town.oren.id);
});
afterAll(() => town.close());

const outsider = (name: string) => town.party('external', name);
const saleOf = async (to: string, amount: number, material = cans) => ({
  to,
  lines: [{ lot: await town.lot(material, amount), price: { amount: '1', currency: 'EUR', per: 'KGM' } }],
});
const sell = async (...sale: Parameters<typeof saleOf>) => town.makes(town.kim, 'POST /sales', await saleOf(...sale));

async function join(double: string, into: string) {
  for (const steward of [town.zara, town.oren]) await town.does(steward, `POST /parties/${double}/joining`, { into });
  await town.passes({});
}

test('one steward proposes it, another finds it on Today, and the sales then add up under one name', async () => {
  const birch = await outsider('Birch Metals');
  const typo = await outsider('Brich Metals');
  await sell(birch, 20);
  const sale = await sell(typo, 5);
  expect((await zara.open(`/parties/${typo}`)).html).toContain(`href="/parties/${typo}/joining"`);
  await zara.send(`/parties/${typo}/joining`, { into: birch });
  const question = 'Is Brich Metals a second entry of Birch Metals?';
  expect((await oren.open('/')).text).toContain(question);
  expect((await zara.open('/')).text).not.toContain(question);
  expect((await oren.send(`/parties/${typo}/joining/confirmation`, { into: birch })).location).toBe(
    `/parties/${birch}`,
  );

  const { text } = await kim.open('/sales?by=buyer');
  expect(text).toContain('Birch Metals €25.00');
  expect(text).not.toContain('Brich');
  expect(await town.reads(town.kim, `/sales/totals?buyer=${birch}`)).toMatchObject({ total: [{ amount: '25.00' }] });
  const series = await town.reads<{ rows: { group: string }[] }>(town.kim, '/series?measure=passedOn&by=party');
  expect([...new Set(series.rows.map(({ group }) => group))]).toEqual([birch]);
  expect((await kim.open(`/sales/${sale}/note`)).text).toContain('Brich Metals (now Birch Metals)');
  expect((await kim.open(`/parties/${birch}`)).text).toContain('Also entered as Brich Metals');
  expect((await kim.open(`/parties/${typo}`)).text).toContain('now counts with this entry: Birch Metals');

  const lot = await town.lot(cans, 1);
  expect((await kim.open('/sales/new')).text.match(/B\w+ Metals/g)).toEqual(['Birch Metals']);
  await town.refuses('CannotHold', town.kim, 'POST /sales', { to: typo, lines: [{ lot }] });
  await kim.send('/sales', { to: ':new', newParty: 'brich metals', ...lineFields(lot, {}) });
  expect(await town.reads(town.kim, `/lots/${lot}`)).toMatchObject({ owner: birch });
});

test('until they are joined, twins have their marks in Sales', async () => {
  const twins = [await outsider('Alder Paper'), await outsider('alder paper')] as const;
  for (const twin of twins) await sell(twin, 3);
  const { text } = await kim.open('/sales?by=buyer');
  expect(text).toContain(`Alder Paper (${twins[0].slice(0, 4)}`);
  expect(text).toContain(`alder paper (${twins[1].slice(0, 4)}`);
});

test('what the double took since a quota was enacted counts against that quota, as corrected', async () => {
  const copper = await town.material('Copper');
  const dealer = await outsider('Oliveira');
  const double = await outsider('Olivera');
  await sell(double, 500, copper);
  const quotas = [{ party: dealer, quantity: kg(100), window: { days: 30 } }];
  await town.enacts('quota', [{ kind: 'untouchable', id: 'quota', parties: [dealer], materials: [copper], quotas }]);
  const mistyped = await saleOf(double, 600, copper);
  await town.does(town.kim, 'POST /sales', mistyped);
  const correction = await town.makes(town.kim, `POST /lots/${mistyped.lines[0]!.lot}/corrections`, {
    quantity: kg(60),
  });
  await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
  await sell(double, 70, cans);
  await town.passes({ days: 20 });
  await sell(dealer, 30, copper);
  await join(double, dealer);

  const left = async () => (await town.reads<{ rows: { left: object }[] }>(town.kim, '/quotas')).rows[0]?.left;
  expect(await left()).toEqual(kg(10));
  await town.refuses('DeniedByProtocol', town.kim, 'POST /sales', await saleOf(dealer, 11, copper));
  await town.passes({ days: 11 });
  expect(await left()).toEqual(kg(70));
  await sell(dealer, 70, copper);
});

test('what the double took as an affiliate is not counted again', async () => {
  const brass = await town.material('Brass');
  const dealer = await outsider('Foundry');
  const double = await outsider('Foundery');
  const quotas = [{ party: dealer, quantity: kg(100), window: { days: 30 } }];
  await town.enacts('brass', [
    { kind: 'untouchable', id: 'quota', parties: 'all-external', materials: [brass], quotas },
  ]);
  await town.does(town.zara, `POST /parties/${dealer}/affiliates`, { affiliate: double });
  await sell(double, 40, brass);
  await town.passes({ minutes: 1 });
  await town.does(town.zara, `DELETE /parties/${dealer}/affiliates/${double}`);
  await join(double, dealer);
  const { rows } = await town.reads<{ rows: object[] }>(town.kim, '/quotas');
  expect(rows).toContainEqual(expect.objectContaining({ party: dealer, taken: kg(40) }));
});

test('the other entry’s representative sees nothing of the double’s sales', async () => {
  const double = await outsider('Meridien');
  const sale = await sell(double, 5);
  await join(double, town.meridian);
  await town.refuses('NotFound', town.rana, `GET /sales/${sale}`);
});

test('one of our facilities cannot be joined to an outsider', async () => {
  await town.refuses('NotJoinable', town.zara, `POST /parties/${town.loom}/joining`, { into: town.meridian });
});

describe('an entry can be neither joined to another nor retired', () => {
  async function refuses(name: string, double: string) {
    await town.refuses(name, town.zara, `POST /parties/${double}/joining`, { into: await outsider('Any other') });
    expect((await town.tries(town.zara, `POST /parties/${double}/retirement`)).status).toBe(409);
  }

  test('once it is expelled, though its own double can be joined to it', async () => {
    const party = await outsider('Limão');
    await town.decides({ kind: 'expel-party', party });
    await refuses('PartyNamedByVote', party);
    await join(await outsider('Limao'), party);
  });

  test('while a proposal names it, even if that came after the first steward', async () => {
    const party = await outsider('Holly');
    const into = await outsider('Hollie');
    await town.does(town.zara, `POST /parties/${party}/joining`, { into });
    const draft = { title: 'Out', prose: 'They cheat.', measure: { kind: 'expel-party', party } };
    await town.does(town.mara, `POST /proposals/${await town.makes(town.mara, 'POST /proposals', draft)}/submission`);
    await town.refuses('PartyNamedByVote', town.oren, `POST /parties/${party}/joining`, { into });
    await refuses('PartyNamedByVote', party);
  });

  test('while a barrier names it', async () => {
    const party = await outsider('Rowan');
    const scope = { materials: [cans], parties: [party], exceptions: [] };
    await town.decides({
      kind: 'raise-barrier',
      scope,
      transit: 'return',
      reasons: 'Thefts.',
      until: town.in({ days: 25 }),
    });
    await refuses('PartyNamedByVote', party);
  });

  test('if it has a representative, shares a quota, or has a double itself', async () => {
    const represented = await outsider('Alder');
    await town.representative(represented, 'Vern');
    await refuses('PartyStillTied', represented);
    const affiliate = await outsider('Alder Transport');
    await town.does(town.zara, `POST /parties/${represented}/affiliates`, { affiliate });
    await refuses('PartyStillTied', affiliate);
    const elm = await outsider('Elm');
    await join(await outsider('Elms'), elm);
    await refuses('PartyHasDoubles', elm);
  });
});
