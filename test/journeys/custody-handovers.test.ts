// Loads leave a heap, are weighed again on arrival, and are asked for by amount.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { kg, openYard, type Somebody, type Yard } from '../support/yard.ts';

let yard: Yard;
let glass: string;
let silk: string;

beforeAll(async () => {
  yard = await openYard({ rules: { token: { days: 365 } } });
  [glass, silk] = [await yard.material(), await yard.material('Silk')];
  await yard.commons.enacts('silk-stays', [
    { kind: 'untouchable', id: 'silk', materials: [silk], parties: 'all-external' },
  ]);
});
afterAll(() => yard.close());

const read = (path: string) => yard.reads(yard.kim, path);
const refusal = async (who: Somebody, path: string, body?: object) =>
  (await yard.tries(who, `POST ${path}`, body)).body['name'];
const terms = (more: object = {}) => ({ to: yard.meridian, passes: 'custody', ...more });

const page = async ({ token }: Somebody, path: string) =>
  (await fetch(yard.service.url + path, { headers: { accept: 'text/html', authorization: `Bearer ${token}` } })).text();

async function offer(heap: string, more: object = {}) {
  const transfer = await yard.makes(yard.kim, `POST /lots/${heap}/offers`, terms(more));
  const lot = (await read(`/transfers/${transfer}`))['lot'] as string;
  return { lot, transfer, path: `/lots/${lot}/offers/${transfer}` };
}

describe('a heap', () => {
  test('has several loads on their way at once, and the last one takes its id', async () => {
    const heap = await yard.lot(glass, 1000);
    const [first, second] = await Promise.all([
      offer(heap, { quantity: kg(300) }),
      offer(heap, { quantity: { amount: '0.5', unit: 'TNE' } }),
    ]);
    expect(await refusal(yard.kim, `/lots/${heap}/offers`, terms({ quantity: kg(201) }))).toBe('NotEnoughInLot');
    expect((await offer(heap, { quantity: kg(200) })).lot).toBe(heap);
    await yard.does(yard.rana, `POST ${second.path}/acceptance`);
    expect(await read(`/transfers/${second.transfer}`)).toMatchObject({
      amount: '0.5',
      accepted: '0.5',
      unit: 'TNE',
      difference: null,
    });
    expect(await read(`/lots/${first.lot}`)).toMatchObject({
      amount: '300',
      custodian: yard.community,
      offeredTo: yard.meridian,
    });
  });

  test('stays whole when a protocol denies the offer of a part', async () => {
    const heap = await yard.lot(silk, 100);
    expect(await refusal(yard.kim, `/lots/${heap}/offers`, terms({ quantity: kg(30) }))).toBe('DeniedByProtocol');
    expect(await read(`/lots/${heap}`)).toMatchObject({ amount: '100' });
  });
});

describe('a load', () => {
  test('arrives short and partly wet, and the giver responds to the difference once', async () => {
    const { kim, rana, community, meridian } = yard;
    const { lot, transfer, path } = await offer(await yard.lot(glass, 12_300), { passes: 'ownership-and-custody' });
    const { body } = await yard.does(rana, `POST ${path}/acceptance`, {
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
    await yard.does(kim, `POST ${path}/explanation`, answer);
    expect(await refusal(kim, `${path}/explanation`, answer)).toBe('NoOpenDifference');
    expect(await read(`/transfers/${transfer}`)).toMatchObject({ difference: 'disputed', explainedBy: kim.id });
    expect(JSON.stringify(await read('/transfers/unexplained'))).not.toContain(transfer);
  });

  test('that is a little heavier needs no answer, and says where and when it arrived', async () => {
    const { mara, place } = yard;
    const occurredAt = '2020-01-01T08:00:00.000Z';
    const { lot, transfer, path } = await offer(await yard.lot(glass, 1000, { location: 'Quay' }), {
      to: mara.id,
      occurredAt,
    });
    await yard.does(mara, `POST ${path}/acceptance`, { arrived: { amount: '1.01', unit: 'TNE' }, place, occurredAt });
    expect(await read(`/transfers/${transfer}`)).toMatchObject({
      difference: 'tolerated',
      place,
      sentAt: occurredAt,
      arrivedAt: occurredAt,
    });
    expect(await read(`/lots/${lot}`)).toMatchObject({ amount: '1010', place, location: 'East yard' });
  });

  test('is not accepted with details that cannot be right', async () => {
    const { path } = await offer(await yard.lot(glass, 100));
    for (const [name, body] of [
      ['NothingAccepted', { arrived: kg(0) }],
      ['NothingAccepted', { refused: kg(100), reason: 'Wet' }],
      ['FarMoreThanOffered', { arrived: kg(201) }],
      ['RefusedMoreThanOffered', { arrived: kg(150), refused: kg(120), reason: 'Wet' }],
      ['RefusedPartNeedsReason', { refused: kg(1) }],
      ['UnitsDoNotAgree', { arrived: { amount: '100', unit: 'LTR' } }],
      ['EvidenceNotFiled', { evidence: ['0'.repeat(64)] }],
      ['NoSuchPlace', { place: randomUUID() }],
      ['NoSuchPlace', { place: yard.place }],
      ['NotHappenedYet', { occurredAt: '9000-01-01T00:00:00Z' }],
    ] as const)
      expect(await refusal(yard.rana, `${path}/acceptance`, body)).toBe(name);
  });
});

test('sold material leaves our yard, and the stock says who has it', async () => {
  const bricks = await yard.material('Bricks');
  const heap = await yard.lot(bricks, 100);
  await yard.does(yard.kim, `POST /lots/${heap}/moves`, { place: yard.place });
  const { lot, path } = await offer(heap, { quantity: kg(30), passes: 'ownership-and-custody' });
  await yard.does(yard.rana, `POST ${path}/acceptance`);
  expect(await read(`/lots/${lot}`)).toMatchObject({ place: null, location: 'Meridian' });
  expect(await page(yard.kim, `/places/${yard.place}?material=${bricks}`)).toMatch(/70\skg of bricks<\/b> in 1 lot/);
  const stock = () => page(yard.kim, `/lots?material=${bricks}`);
  expect(await stock()).toMatch(
    /We have <b>70\skg of bricks<\/b> in 1 lot\. Not included: 30\skg that outside parties own/,
  );
  const lent = await offer(heap, { quantity: kg(20), passes: 'custody' });
  await yard.does(yard.rana, `POST ${lent.path}/acceptance`);
  expect(await stock()).toMatch(/We have <b>70\skg of bricks<\/b> in 2 lots\. Outside parties hold 20\skg of it/);
});

test('Today asks for a second person when only a product’s input needs one', async () => {
  const { kim, lee, loom, mara } = yard;
  const resin = await yard.material('Resin');
  await yard.commons.enacts(resin, [{ kind: 'two-person', id: 'pair', materials: [resin], second: 'keeper' }]);
  const inputs = [{ lot: await yard.lot(resin, 10, { custodian: loom }) }];
  const run = await yard.makes(kim, 'POST /runs', {
    facility: loom,
    inputs,
    outputs: [{ material: glass, quantity: kg(10) }],
    losses: [],
  });
  const [product] = (await read(`/runs/${run}`))['outputs'] as { lot: string }[];
  const { lot, path } = await offer(product!.lot, { to: mara.id });
  expect(await page(lee, '/')).toContain(`/lots/${lot}`);
  await yard.does(lee, `POST ${path}/confirmation`);
  expect(await page(lee, '/')).not.toContain(`/lots/${lot}`);
});

describe('a request', () => {
  const wanted = (material: string) => ({ party: yard.meridian, material, quantity: kg(40), purpose: 'Tiles' });

  test('for an amount is answered by a keeper, with one offer at a time', async () => {
    const { kim, rana, mara } = yard;
    const request = await yard.makes(rana, 'POST /requests', wanted(glass));
    const [heap, other, maras] = [
      await yard.lot(glass, 100),
      await yard.lot(silk, 100),
      await yard.lot(glass, 9, { custodian: mara.id }),
    ];
    expect(await refusal(kim, `/lots/${other}/offers`, terms({ request }))).toBe('NotTheRequestedMaterial');
    expect(await refusal(mara, `/lots/${maras}/offers`, terms({ request }))).toBe('OnlyKeepersAnswer');
    const first = await offer(heap, { request, quantity: kg(40) });
    expect(await refusal(kim, `/lots/${heap}/offers`, terms({ request }))).toBe('RequestBeingAnswered');
    expect(await refusal(rana, `/requests/${request}/withdrawal`)).toBe('RequestBeingAnswered');
    await yard.does(rana, `POST ${first.path}/refusal`);
    await yard.does(rana, `POST ${(await offer(heap, { request })).path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({ state: 'met', lot: null, amount: '40' });
    expect(await refusal(kim, `/requests/${request}/refusal`)).toBe('RequestSettled');
  });

  test('stays open while more loads are to come, and the last one meets it', async () => {
    const request = await yard.makes(yard.rana, 'POST /requests', wanted(glass));
    const heap = await yard.lot(glass, 40);
    const some = { request, quantity: kg(15), moreToCome: true };
    const [first, second] = [await offer(heap, some), await offer(heap, some)];
    await yard.does(yard.rana, `POST ${first.path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({ state: 'open' });
    const last = await offer(heap, { request });
    for (const { path } of [last, second]) await yard.does(yard.rana, `POST ${path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({
      state: 'met',
      loads: [first.transfer, second.transfer, last.transfer],
    });
    expect(await refusal(yard.kim, `/lots/${await yard.lot(glass, 40)}/offers`, terms(some))).toBe('RequestSettled');
  });

  test('for a lot is met by that whole lot, whatever else is promised', async () => {
    const lot = await yard.lot(glass, 100);
    const request = await yard.makes(yard.rana, 'POST /requests', { party: yard.meridian, lot, purpose: 'Tiles' });
    await yard.does(yard.rana, `POST ${(await offer(lot, { request, moreToCome: true })).path}/acceptance`);
    expect(await read(`/requests/${request}`)).toMatchObject({ state: 'met' });
  });

  test('for a lot can be met with a part of it', async () => {
    const lot = await yard.lot(glass, 100);
    const request = await yard.makes(yard.rana, 'POST /requests', { party: yard.meridian, lot, purpose: 'Tiles' });
    await yard.does(yard.rana, `POST ${(await offer(lot, { request, quantity: kg(10) })).path}/acceptance`);
    expect(await read(`/lots/${lot}`)).toMatchObject({ amount: '90', requests: [] });
    expect(await refusal(yard.kim, `/lots/${lot}/offers`, terms({ request }))).toBe('RequestSettled');
  });

  test('for an amount that a protocol denies is refused and recorded', async () => {
    expect(await refusal(yard.rana, '/requests', wanted(silk))).toBe('DeniedByProtocol');
    const recorded = await yard.reads(yard.rana, `/refusals/${await yard.commons.place.head()}`);
    expect(recorded).toMatchObject({ lot: null, material: silk, clauses: [{ clause: 'silk' }] });
  });

  test('names either a lot, or a known material and an amount', async () => {
    expect(await refusal(yard.rana, '/requests', { ...wanted(glass), lot: randomUUID() })).toBe('AskForLotOrMaterial');
    expect(await refusal(yard.rana, '/requests', { ...wanted(glass), quantity: undefined })).toBe('MalformedRequest');
    expect(await refusal(yard.rana, '/requests', wanted('moon-dust'))).toBe('NotInTheCatalogue');
  });
});
