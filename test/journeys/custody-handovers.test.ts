// Handing over loads from a heap: offers, weighing on arrival, and requests for an amount.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Somebody } from '../support/person.ts';
import { browserOf } from '../support/plain-browser.ts';
import { sellOnPage } from '../support/sale-form.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
let glass: string;
let silk: string;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  [glass, silk] = [await town.material(), await town.material('Silk')];
  await town.enacts('silk-stays', [{ kind: 'untouchable', id: 'silk', materials: [silk], parties: 'all-external' }]);
});
afterAll(() => town.close());

const read = (path: string) => town.reads(town.kim, path);
const refusal = async (who: Somebody, path: string, body?: object) =>
  (await town.tries(who, `POST ${path}`, body)).body['name'];
const terms = (more: object = {}) => ({ to: town.meridian, passes: 'custody', ...more });

const page = async ({ token }: Somebody, path: string) =>
  (await fetch(town.service.url + path, { headers: { accept: 'text/html', authorization: `Bearer ${token}` } })).text();

async function offer(heap: string, more: object = {}) {
  const transfer = await town.makes(town.kim, `POST /lots/${heap}/offers`, terms(more));
  const lot = (await read(`/transfers/${transfer}`))['lot'] as string;
  return { lot, transfer, path: `/lots/${lot}/offers/${transfer}` };
}

describe('a heap', () => {
  test('can have several loads on offer at once, and stays behind when the last one empties it', async () => {
    const heap = await town.lot(glass, 1000);
    const [first, second] = await Promise.all([
      offer(heap, { quantity: kg(300) }),
      offer(heap, { quantity: { amount: '0.5', unit: 'TNE' } }),
    ]);
    expect(await refusal(town.kim, `/lots/${heap}/offers`, terms({ quantity: kg(201) }))).toBe('NotEnoughInLot');
    await offer(heap, { quantity: kg(200) });
    expect(await read(`/lots/${heap}`)).toMatchObject({ amount: '0', transfer: null });
    await town.does(town.rana, `POST ${second.path}/acceptance`);
    expect(await read(`/transfers/${second.transfer}`)).toMatchObject({
      amount: '0.5',
      accepted: '0.5',
      unit: 'TNE',
      difference: null,
    });
    expect(await read(`/lots/${first.lot}`)).toMatchObject({
      amount: '300',
      custodian: town.community,
      offeredTo: town.meridian,
    });
  });

  test('stays whole when a protocol denies the offer of a part', async () => {
    const heap = await town.lot(silk, 100);
    expect(await refusal(town.kim, `/lots/${heap}/offers`, terms({ quantity: kg(30) }))).toBe('DeniedByProtocol');
    expect(await read(`/lots/${heap}`)).toMatchObject({ amount: '100' });
  });
});

describe('a load', () => {
  test('arrives short and partly wet, and the giver responds to the difference once', async () => {
    const { kim, rana, community, meridian } = town;
    const { lot, transfer, path } = await offer(await town.lot(glass, 12_300), { passes: 'ownership-and-custody' });
    const { body } = await town.does(rana, `POST ${path}/acceptance`, {
      arrived: kg(11_400),
      refused: kg(1200),
      reason: 'Wet',
    });
    expect(body['events']).toMatchObject([
      {
        type: 'QuantityBooked',
        data: { cause: 'lost', change: kg(-900), owner: community, partOf: { kind: 'transfer', id: transfer } },
      },
      { type: 'LotSplit' },
      { type: 'OfferAccepted' },
    ]);
    const row = await read(`/transfers/${transfer}`);
    expect(row).toMatchObject({
      amount: '12300',
      arrived: '11400',
      refused: '1200',
      accepted: '10200',
      reason: 'Wet',
      difference: 'open',
    });
    expect(await read(`/lots/${lot}`)).toMatchObject({ amount: '10200', owner: meridian });
    expect(await read(`/lots/${row['refusedLot'] as string}`)).toMatchObject({
      amount: '1200',
      custodian: community,
      transfer: null,
    });
    expect(JSON.stringify(await read('/transfers/unexplained'))).toContain(transfer);

    const answer = { agrees: false, explanation: 'Our scale was checked last week.' };
    expect(await refusal(rana, `${path}/explanation`, answer)).toBe('NotTheGiver');
    await town.does(kim, `POST ${path}/explanation`, answer);
    expect(await refusal(kim, `${path}/explanation`, answer)).toBe('NoOpenDifference');
    expect(await read(`/transfers/${transfer}`)).toMatchObject({ difference: 'disputed', explainedBy: kim.id });
    expect(JSON.stringify(await read('/transfers/unexplained'))).not.toContain(transfer);
  });

  test('that arrives slightly heavier needs no response, and records where and when it arrived', async () => {
    const { mara, place } = town;
    const load = await town.lot(glass, 1000, { location: 'Quay' });
    const occurredAt = town.in({ hours: 1 });
    await town.passes({ days: 1 });
    const { lot, transfer, path } = await offer(load, { to: mara.id, occurredAt });
    await town.does(mara, `POST ${path}/acceptance`, { arrived: { amount: '1.01', unit: 'TNE' }, place, occurredAt });
    expect(await read(`/transfers/${transfer}`)).toMatchObject({
      difference: 'tolerated',
      place,
      sentAt: occurredAt,
      arrivedAt: occurredAt,
    });
    expect(await read(`/lots/${lot}`)).toMatchObject({ amount: '1010', place, location: 'East yard' });
  });

  test('cannot be accepted with invalid details', async () => {
    const { path } = await offer(await town.lot(glass, 100));
    for (const [name, body] of [
      ['NothingAccepted', { arrived: kg(0) }],
      ['NothingAccepted', { refused: kg(100), reason: 'Wet' }],
      ['FarMoreThanOffered', { arrived: kg(201) }],
      ['RefusedMoreThanOffered', { arrived: kg(150), refused: kg(120), reason: 'Wet' }],
      ['RefusedPartNeedsReason', { refused: kg(1) }],
      ['UnitsDoNotAgree', { arrived: { amount: '100', unit: 'LTR' } }],
      ['EvidenceNotFiled', { evidence: ['0'.repeat(64)] }],
      ['NoSuchPlace', { place: randomUUID() }],
      ['NoSuchPlace', { place: town.place }],
      ['NotHappenedYet', { occurredAt: '9000-01-01T00:00:00Z' }],
    ] as const)
      expect(await refusal(town.rana, `${path}/acceptance`, body)).toBe(name);
  });
});

test('sold material leaves our yard, and the stock says who has it', async () => {
  const bricks = await town.material('Bricks');
  const heap = await town.lot(bricks, 100);
  await town.does(town.kim, `POST /lots/${heap}/moves`, { place: town.place });
  const { lot, path } = await offer(heap, { quantity: kg(30), passes: 'ownership-and-custody' });
  await town.does(town.rana, `POST ${path}/acceptance`);
  expect(await read(`/lots/${lot}`)).toMatchObject({ place: null, location: 'Meridian' });
  expect(await page(town.kim, `/places/${town.place}?material=${bricks}`)).toMatch(
    /<b>70\skg of bricks<\/b> in stock\./,
  );
  const stock = () => page(town.kim, `/lots?material=${bricks}`);
  expect(await stock()).toMatch(/We have <b>70\skg of bricks<\/b> in stock\.<\/h1><\/div>/);
  const lent = await offer(heap, { quantity: kg(20), passes: 'custody' });
  await town.does(town.rana, `POST ${lent.path}/acceptance`);
  expect(await stock()).toMatch(
    /We have <b>70\skg of bricks<\/b> in stock\.<\/h1><p>Held by outsiders: <b>20\skg<\/b>/,
  );
});

test('an outsider does not learn where her load was put', async () => {
  const { kim, rana, meridian, community, place } = town;
  const theirs = () => town.lot(glass, 10, { owner: meridian, custodian: meridian });
  const back = { to: community, passes: 'ownership-and-custody' };
  const transfer = await town.makes(rana, `POST /lots/${await theirs()}/offers`, back);
  await town.does(
    kim,
    `POST /lots/${String((await read(`/transfers/${transfer}`))['lot'])}/offers/${transfer}/acceptance`,
    { place },
  );
  expect(await town.reads(kim, `/transfers/${transfer}`)).toMatchObject({ place });
  expect(await town.reads(rana, `/transfers/${transfer}`)).toMatchObject({ place: null });
});

test('a sale without a purpose is refused with advice to name one, if a clause allocates the material by purpose', async () => {
  const wool = await town.material('Wool');
  const to = await town.party('external', 'Weavers');
  const shares = [{ to: 'repairs', share: { n: 1, d: 2 } }];
  await town.enacts(wool, [{ kind: 'allocation', id: 'shares', materials: [wool], days: 30, shares }]);
  const lot = await town.lot(wool, 100);
  const kim = await browserOf(town.service, town.kim.id);
  await town.passes({});
  const { text } = await sellOnPage(kim, lot, { to, amount: '10' });
  expect(text).toMatch(/What you can do now It can be given for one of the purposes/);
  expect(text).not.toContain('smaller');
  expect((await sellOnPage(kim, lot, { to, amount: '10', purpose: 'repairs' })).status).toBe(303);
});

test('an outsider with an open offer learns that the lot is on hold, and nothing about the hold', async () => {
  const { kim, lee, rana } = town;
  const site = await town.makes(kim, 'POST /places', { name: 'Cellar', party: town.community });
  const { lot, transfer, path } = await offer(await town.lot(glass, 10, { location: 'Cellar' }));
  const incident = await town.makes(kim, 'POST /incidents', { site, kind: 'break-in' });
  const hold = await town.makes(lee, `POST /incidents/${incident}/holds`, { hours: 72 });
  const { body } = await town.tries(rana, `POST ${path}/acceptance`);
  expect([body['name'], body['details']]).toEqual(['LotOnHold', { lot }]);

  const outsider = await browserOf(town.service, rana.id);
  const notices = [
    (await outsider.open(`/lots/${lot}`)).html,
    (await outsider.send(`/transfers/${transfer}/arrival`, { arrived: '10' })).html,
  ];
  for (const html of notices) expect(html).toContain('Some lots cannot be handed over for now.');
  const paths = [`/lots/${lot}`, `/transfers/${transfer}`, '/holds', `/holds/${hold}`, '/events'];
  const headers = { authorization: `Bearer ${rana.token}` };
  const data = await Promise.all(paths.map(async (one) => (await fetch(town.service.url + one, { headers })).text()));
  expect(data.at(-1)).toContain(transfer);
  for (const shown of [...notices, ...data])
    expect(shown).not.toMatch(new RegExp(`put the lots|${incident}|${lee.id}`));
  expect(await page(kim, `/lots/${lot}`)).toContain('Lee put the lots at Cellar on hold until');
});

test('Today asks for a second person when only a product’s input needs one', async () => {
  const { kim, lee, loom, mara } = town;
  const resin = await town.material('Resin');
  await town.enacts(resin, [{ kind: 'two-person', id: 'pair', materials: [resin], second: 'keeper' }]);
  const inputs = [{ lot: await town.lot(resin, 10, { custodian: loom }) }];
  const run = await town.makes(kim, 'POST /runs', {
    facility: loom,
    inputs,
    outputs: [{ material: glass, quantity: kg(10) }],
    losses: [],
  });
  const [product] = (await read(`/runs/${run}`))['outputs'] as { lot: string }[];
  const { lot, path } = await offer(product!.lot, { to: mara.id });
  expect(await page(lee, '/')).toContain(`/lots/${lot}`);
  await town.does(lee, `POST ${path}/confirmation`);
  expect(await page(lee, '/')).not.toContain(`/lots/${lot}`);
});

describe('a request', () => {
  const wanted = (material: string) => ({ party: town.meridian, material, quantity: kg(40), purpose: 'Tiles' });

  test('for an amount is answered by a keeper, with one offer at a time', async () => {
    const { kim, rana, mara } = town;
    const request = await town.makes(rana, 'POST /requests', wanted(glass));
    const heap = await town.lot(glass, 100);
    const other = await town.lot(silk, 100);
    const maras = await town.lot(glass, 9, { custodian: mara.id });
    expect(await refusal(kim, `/lots/${other}/offers`, terms({ request }))).toBe('NotTheRequestedMaterial');
    expect(await refusal(mara, `/lots/${maras}/offers`, terms({ request }))).toBe('OnlyKeepersAnswer');
    const first = await offer(heap, { request, quantity: kg(40) });
    expect(await refusal(kim, `/lots/${heap}/offers`, terms({ request }))).toBe('RequestBeingAnswered');
    expect(await refusal(rana, `/requests/${request}/withdrawal`)).toBe('RequestBeingAnswered');
    await town.does(rana, `POST ${first.path}/refusal`);
    await town.does(rana, `POST ${(await offer(heap, { request })).path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({ state: 'met', lot: null, amount: '40' });
    expect(await refusal(kim, `/requests/${request}/refusal`)).toBe('RequestSettled');
  });

  test('stays open while more loads are to come, and is met by the last one', async () => {
    const request = await town.makes(town.rana, 'POST /requests', wanted(glass));
    const heap = await town.lot(glass, 40);
    const some = { request, quantity: kg(15), moreToCome: true };
    const first = await offer(heap, some);
    const second = await offer(heap, some);
    await town.does(town.rana, `POST ${first.path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({ state: 'open' });
    const last = await offer(heap, { request });
    for (const { path } of [last, second]) await town.does(town.rana, `POST ${path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({
      state: 'met',
      loads: [first.transfer, second.transfer, last.transfer],
    });
    expect(await refusal(town.kim, `/lots/${await town.lot(glass, 40)}/offers`, terms(some))).toBe('RequestSettled');
  });

  test('for a lot is met by that whole lot, whatever else is promised', async () => {
    const lot = await town.lot(glass, 100);
    const request = await town.makes(town.rana, 'POST /requests', { party: town.meridian, lot, purpose: 'Tiles' });
    await town.does(town.rana, `POST ${(await offer(lot, { request, moreToCome: true })).path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({ state: 'met' });
  });

  test('for a lot can be met with a part of it', async () => {
    const lot = await town.lot(glass, 100);
    const request = await town.makes(town.rana, 'POST /requests', { party: town.meridian, lot, purpose: 'Tiles' });
    await town.does(town.rana, `POST ${(await offer(lot, { request, quantity: kg(10) })).path}/acceptance`);
    expect(await read(`/lots/${lot}`)).toMatchObject({ amount: '90', requests: [] });
    expect(await refusal(town.kim, `/lots/${lot}/offers`, terms({ request }))).toBe('RequestSettled');
  });

  test('for an amount that a protocol denies is refused and recorded', async () => {
    expect(await refusal(town.rana, '/requests', wanted(silk))).toBe('DeniedByProtocol');
    const recorded = await town.reads(town.rana, `/refusals/${await town.head()}`);
    expect(recorded).toMatchObject({ lot: null, material: silk, clauses: [{ clause: 'silk' }] });
  });

  test('names either a lot, or a known material and an amount', async () => {
    expect(await refusal(town.rana, '/requests', { ...wanted(glass), lot: randomUUID() })).toBe('AskForLotOrMaterial');
    expect(await refusal(town.rana, '/requests', { ...wanted(glass), quantity: undefined })).toBe('MalformedRequest');
    expect(await refusal(town.rana, '/requests', wanted('moon-dust'))).toBe('NotInTheCatalogue');
  });
});
