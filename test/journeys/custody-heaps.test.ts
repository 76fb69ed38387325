// Lots are split, merged, moved and written off. The totals stay correct, and clauses keep applying.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
let material: string;
beforeAll(async () => {
  town = await openTownWithYard();
});
beforeEach(async () => {
  material = await town.material();
});
afterAll(() => town.close());

type Rows = readonly Record<string, unknown>[];

const lotOf = (amount: number, more?: object) => town.lot(material, amount, more);
const post = (lot: string, act: string, body: object, who: Somebody = town.kim) =>
  town.makes(who, `POST /lots/${lot}/${act}`, body);
const read = (lot: string) => town.reads(town.kim, `/lots/${lot}`);
const passes = (days: number) => town.passes({ days });
const ofMaterial = (rows: Rows) => rows.filter((row) => row['material'] === material);
const listed = async (path: string, who: Somebody = town.mara) =>
  ofMaterial((await town.reads<{ rows: Rows }>(who, path)).rows);

async function refusal(lot: string, act: string, body: object, who: Somebody = town.kim): Promise<unknown> {
  return (await town.tries(who, `POST /lots/${lot}/${act}`, body)).body['name'];
}

async function give(lot: string, to: string, taker: Somebody): Promise<void> {
  await post(lot, `offers/${await post(lot, 'offers', { to, passes: 'ownership-and-custody' })}/acceptance`, {}, taker);
}

async function page(path: string, who?: Somebody): Promise<string> {
  await passes(0);
  const headers = { accept: 'text/html', ...(who ? { authorization: `Bearer ${who.token}` } : {}) };
  return (await fetch(town.service.url + path, { headers })).text();
}

describe('splitting, merging and moving', () => {
  test('balances and flows follow every change', async () => {
    const heap = await lotOf(100);
    const load = await lotOf(0, { quantity: { amount: '0.3', unit: 'TNE' }, provenance: 'Harbour' });
    await post(heap, 'merges', { lots: [load] });
    const part = await post(heap, 'splits', { parts: [kg(40), kg(0.5)] });
    await post(part, 'write-offs', { cause: 'used' });
    await post(heap, 'write-offs', { cause: 'disposed', operation: 'D1', quantity: kg(170) });
    await post(heap, 'finds', { quantity: kg(10), reason: 'Behind the press' });

    expect(await read(heap)).toMatchObject(kg(199.5));
    expect(await town.reads(town.mara, `/balances?material=${material}`)).toMatchObject({
      rows: [{ quantity: kg(200), lots: 2 }],
    });
    const { sources, holders } = await town.reads<{ sources: Rows; holders: Rows }>(town.mara, '/flows');
    expect(ofMaterial(sources)).toMatchObject([
      { source: 'Door to door', quantity: kg(50) },
      { source: 'Harbour', quantity: kg(150) },
    ]);
    expect(ofMaterial(holders)).toMatchObject([{ holder: town.community, quantity: kg(200) }]);
  });

  test('a refused command changes none of its lots', async () => {
    const heap = await lotOf(100);
    const load = await lotOf(5);
    const hers = await lotOf(5, { owner: town.mara.id });
    const offered = await lotOf(5);
    await post(offered, 'offers', { to: town.loom, passes: 'custody' });
    expect(await refusal(heap, 'splits', { parts: [kg(60), kg(60)] })).toBe('NotEnoughInLot');
    expect(await refusal(heap, 'splits', { parts: [{ amount: '1', unit: 'LTR' }] })).toBe('UnitsDoNotAgree');
    expect(await refusal(heap, 'splits', { parts: [kg(1)] }, town.mara)).toBe('NotTheCustodian');
    expect(await refusal(heap, 'merges', { lots: [load, hers] })).toBe('LotsDoNotMix');
    expect(await refusal(heap, 'merges', { lots: [load, heap] })).toBe('LotsDoNotMix');
    expect(await refusal(heap, 'merges', { lots: [load, offered] })).toBe('AlreadyOffered');
    expect(await refusal(randomUUID(), 'finds', { quantity: kg(1), reason: 'In the shed' })).toBe('NoSuchLot');
    expect([await read(heap), await read(load)]).toMatchObject([kg(100), kg(5)]);
  });

  test('when two keepers merge two lots into each other at once, only one succeeds', async () => {
    const a = await lotOf(1);
    const b = await lotOf(2);
    const refused = await Promise.all([
      refusal(a, 'merges', { lots: [b] }),
      refusal(b, 'merges', { lots: [a] }, town.lee),
    ]);
    expect(refused.filter(Boolean)).toEqual(['LotIsEmpty']);
    expect(await listed(`/lots?material=${material}`)).toMatchObject([kg(3)]);
  });

  test('an old label leads to the current lot through any merges, and tells strangers only who owns it now', async () => {
    const load = await lotOf(1);
    const bay = await lotOf(2);
    const heap = await lotOf(3);
    await post(bay, 'merges', { lots: [load] });
    await post(heap, 'merges', { lots: [bay] });
    await give(heap, town.loom, town.kim);
    const search = `/lots?search=${load.slice(0, 4)}+${load.slice(4, 8).toUpperCase()}`;
    expect(await page(search, town.mara)).toContain(`/lots/${heap}`);
    expect(await page(search, town.rana)).toContain('Nothing matches');
    const told = await page(`/lots/${load}`);
    expect(told).toContain('This belongs to <b>one of our facilities');
    expect(told).not.toMatch(new RegExp(`${heap}|${bay}|glass|merged|East yard`));
  });

  test('a lot’s past page says what has happened to it since', async () => {
    const load = await lotOf(1);
    const heap = await lotOf(2);
    const before = await passes(0);
    await post(heap, 'merges', { lots: [load] });
    expect(await page(`/lots/${load}?asOf=${before}`, town.kim)).toContain('It was merged into lot');
    expect(await page(`/lots/${heap}?asOf=${before}`, town.kim)).toMatch(/It now contains 3\skg/);
    expect(await page(`/lots/${heap}/change/split?asOf=${before}`, town.kim)).toContain('You cannot do this');
  });

  test('a place’s stock leaves out what an outside party has taken away', async () => {
    const [kept, sold] = [await lotOf(1), await lotOf(2), await lotOf(4)];
    for (const lot of [kept, sold]) await post(lot, 'moves', { place: town.place });
    await give(sold, town.meridian, town.rana);
    expect(await listed(`/lots?place=${town.place}`)).toMatchObject([{ key: kept }]);
    expect(await town.reads(town.mara, `/balances?place=${town.place}&material=${material}`)).toMatchObject({
      rows: [{ quantity: kg(1) }],
    });
  });

  test('a merged lot cannot be given up, since that would give nothing', async () => {
    const load = await lotOf(1, { owner: town.mara.id });
    const heap = await lotOf(2, { owner: town.mara.id });
    await post(heap, 'merges', { lots: [load] });
    expect(await refusal(load, 'relinquishment', {}, town.mara)).toBe('LotIsEmpty');
    expect(await town.reads(town.mara, `/lots/${load}`)).toMatchObject({
      may: { giveUp: { may: false, why: 'LotIsEmpty' } },
    });
  });

  test('a lot’s page shows a handover once, with who signed and a link to its record', async () => {
    const lot = await lotOf(5);
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, {
      to: town.mara.id,
      passes: 'ownership-and-custody',
    });
    await town.does(town.mara, `POST /lots/${lot}/offers/${transfer}/acceptance`, {});
    for (const path of [`/lots/${lot}`, `/movements?lot=${lot}`]) {
      const html = await page(path, town.lee);
      expect(html.match(/handed it to|Handed over|Mara accepted/g)).toHaveLength(1);
      expect(html).toContain(`/transfers/${transfer}/arrival">Kim handed it to Mara.`);
    }
  });

  test('a place shows the lots that its count lists, including those that only have its name as their location', async () => {
    const shed = await town.makes(town.kim, 'POST /places', { name: 'Old shed', party: town.community });
    const glass = await town.material();
    const at = (location: string) => town.lot(glass, 21, { location });
    const named = await at('Old shed');
    const moved = await at('Quay');
    const nearby = await at('Behind the Old shed');
    await post(moved, 'moves', { place: shed });
    for (const path of [`/places/${shed}`, `/counts/new?place=${shed}`]) {
      const html = await page(path, town.kim);
      expect([named, moved, nearby].map((lot) => html.includes(lot))).toEqual([true, true, false]);
    }
    expect(await page(`/places/${shed}`, town.mara)).toMatch(/42\skg/);
    expect(await page('/places', town.mara)).toMatch(/Old shed<\/a><small>2\slots/);
  });

  test('a lot cannot leave the community by being moved', async () => {
    const lot = await lotOf(1);
    const depot = await town.makes(town.rana, 'POST /places', { name: 'Depot', party: town.meridian });
    expect(await refusal(lot, 'moves', { place: depot })).toBe('PlaceIsInOtherHands');
    expect(await refusal(lot, 'moves', { place: randomUUID() })).toBe('NoSuchPlace');
    await post(lot, 'moves', { place: town.place });
    expect(await refusal(lot, 'moves', { place: town.place })).toBe('LotIsThereAlready');
    expect(await page(`/places/${town.place}`, town.mara)).toContain(lot);
    expect(await page(`/places/${depot}`, town.mara)).not.toContain(lot);
    expect(await page(`/places/${town.place}`, town.rana)).not.toContain('East yard');
  });
});

describe('writing off', () => {
  test('a holder can report the loss of someone else’s material, but cannot consume it', async () => {
    const lent = await lotOf(10, { custodian: town.meridian });
    const hers = await lotOf(10, { owner: town.mara.id });
    expect(await refusal(lent, 'write-offs', { cause: 'used' }, town.rana)).toBe('NotYoursToUse');
    expect(await refusal(hers, 'write-offs', { cause: 'disposed', operation: 'D1' })).toBe('NotYoursToUse');
    expect(await refusal(lent, 'finds', { quantity: kg(1), reason: 'In the van' }, town.rana)).toBe('MayNotTakeIn');
    await post(lent, 'write-offs', { cause: 'lost', reason: 'Fell overboard' }, town.rana);
    expect(await read(lent)).toMatchObject(kg(0));
  });

  test('a disposal needs its code, and a loss its reason', async () => {
    const lot = await lotOf(10);
    expect(await refusal(lot, 'write-offs', { cause: 'disposed' })).toBe('DisposalNeedsCode');
    expect(await refusal(lot, 'write-offs', { cause: 'used', operation: 'R1' })).toBe('CodeIsForDisposal');
    expect(await refusal(lot, 'write-offs', { cause: 'lost' })).toBe('LossNeedsReason');
  });

  test('stolen material stays its owner’s when the rest is given away, and can be recovered bit by bit', async () => {
    const heap = await lotOf(100);
    const taken = await post(heap, 'write-offs', { cause: 'taken', quantity: kg(30), reason: 'The fence was cut' });
    await give(heap, town.meridian, town.rana);
    await post(taken, 'recoveries', { quantity: kg(10) });
    expect(await listed('/thefts')).toMatchObject([
      { lot: taken, owner: town.community, taken: kg(30), missing: kg(20) },
    ]);
    expect(await listed('/thefts', town.rana)).toEqual([]);
    expect(await page(`/lots/${heap}`, town.rana)).not.toContain(taken);
    expect(await refusal(taken, 'recoveries', { quantity: kg(21) })).toBe('MoreThanWasTaken');
    await post(taken, 'recoveries', {});
    expect(await read(taken)).toMatchObject({ ...kg(30), owner: town.community });
    expect(await refusal(taken, 'recoveries', {})).toBe('NothingIsMissing');
  });

  test('an incident follows corrections, and disappears when the theft is struck out', async () => {
    const lot = await lotOf(30);
    const theft = await town.does(town.kim, `POST /lots/${lot}/write-offs`, {
      cause: 'taken',
      reason: 'The bay is empty',
    });
    const recovery = await town.does(town.kim, `POST /lots/${lot}/recoveries`, { quantity: kg(10) });
    const strikeOut = async ({ body }: typeof theft) => {
      const correction = await post(lot, 'corrections', { entry: body['position'], reason: 'Wrong bay' });
      await town.tries(town.lee, `POST /corrections/${correction}/confirmation`, {});
    };
    await strikeOut(recovery);
    expect(await listed('/thefts')).toMatchObject([{ taken: kg(30), missing: kg(30) }]);
    await strikeOut(theft);
    expect(await listed('/thefts')).toEqual([]);
  });
});

describe('clauses', () => {
  const timeLimit = () => ({ kind: 'dwell', id: 'moves-on', materials: [material], longest: { days: 10 } });
  const untouchable = (more = {}) => ({
    kind: 'untouchable',
    id: 'stays',
    materials: [material],
    parties: 'all-external',
    ...more,
  });
  const overdue = async () => new Set((await listed('/lots/overdue')).map(({ key }) => key));

  test('a time limit carries over to a part, and from an old lot into a newer heap', async () => {
    await town.enacts(material, [timeLimit()]);
    const atLoom = { custodian: town.loom };
    const old = await lotOf(100, atLoom);
    await passes(6);
    const heap = await lotOf(50, atLoom);
    const fresh = await lotOf(50, atLoom);
    const part = await post(old, 'splits', { parts: [kg(10)] });
    await post(heap, 'merges', { lots: [old] });
    expect(await overdue()).toEqual(new Set());
    await passes(5);
    expect(await overdue()).toEqual(new Set([heap, part]));

    const late = await post(heap, 'splits', { parts: [kg(1)] });
    await post(fresh, 'merges', { lots: [heap, part] });
    expect(await overdue()).toEqual(new Set([fresh, late]));
    const find = { quantity: kg(1), reason: 'In the shed' };
    expect(await refusal(fresh, 'finds', find)).toBe('DeniedByProtocol');

    for (const lot of [fresh, late]) await post(lot, 'write-offs', { cause: 'lost', reason: 'Mislaid' });
    expect(await overdue()).toEqual(new Set());
    await post(late, 'finds', find);
    expect(await overdue()).toEqual(new Set([late]));
  });

  test('untouchable material stays untouchable in a part and in a heap', async () => {
    const heap = await lotOf(100);
    const load = await lotOf(5);
    await town.enacts(material, [untouchable()]);
    await post(heap, 'merges', { lots: [load] });
    for (const lot of [heap, await post(heap, 'splits', { parts: [kg(1)] })]) {
      expect(await refusal(lot, 'offers', { to: town.meridian, passes: 'custody' })).toBe('DeniedByProtocol');
    }
  });

  test('a preview judges a part by its own weight, and a heap by its oldest load', async () => {
    const old = await lotOf(100);
    await passes(6);
    const heap = await lotOf(50);
    const small = await post(old, 'splits', { parts: [kg(10)] });
    const large = await post(old, 'splits', { parts: [kg(30)] });
    await post(heap, 'merges', { lots: [old] });
    for (const part of [small, large]) await give(part, town.meridian, town.rana);
    await passes(5);
    const quotas = [{ party: town.meridian, quantity: kg(20), window: { days: 30 } }];
    const measure = { kind: 'adopt-protocol', protocol: material, clauses: [timeLimit(), untouchable({ quotas })] };
    const proposal = await town.makes(town.kim, 'POST /proposals', {
      title: 'Keep it moving',
      prose: 'Keep it moving.',
      measure,
    });
    const { cases } = await town.reads<{ cases: Rows }>(town.kim, `/proposals/${proposal}/preview`);
    expect(new Set(cases.map(({ act, lot }) => [act, lot]))).toEqual(
      new Set([
        ['offer', large],
        ['acceptance', large],
        ['stay', heap],
      ]),
    );
  });
});
