// Taking in loads: heaps, tares, implausible weights, the form without JavaScript, and entries from a keeper's phone.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { browserOf } from '../support/plain-browser.ts';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
beforeAll(async () => void (town = await openTownWithYard()));
afterAll(() => town.close());

const load = (material: string, amount: number, more: object = {}) => ({
  material,
  quantity: kg(amount),
  owner: town.community,
  custodian: town.community,
  place: town.place,
  provenance: 'Harbour',
  ...more,
});
const takesIn = (...of: Parameters<typeof load>) => town.makes(town.kim, 'POST /intakes', load(...of));
const answerTo = async (...request: Parameters<TownWithYard['tries']>) =>
  JSON.stringify((await town.tries(...request)).body);
const refusalOf = (...of: Parameters<typeof load>) => answerTo(town.kim, 'POST /intakes', load(...of));
const rows = async (path: string) => (await town.reads<{ rows: Record<string, string>[] }>(town.kim, path)).rows;
const stockOf = async (material: string) => (await rows(`/lots?material=${material}`)).map(({ amount }) => amount);

describe('a load', () => {
  test('is added to a heap at its net weight, and keeps its own record', async () => {
    const glass = await town.material();
    const into = await town.lot(glass, 100, { model: 'mass-balance' });
    const lot = await takesIn(glass, 2400.3, { into, place: undefined, tare: { amount: '1.84', unit: 'TNE' } });
    expect(await stockOf(glass)).toEqual(['660.3']);
    expect(await town.reads(town.kim, `/lots/${lot}`)).toMatchObject({
      mergedInto: into,
      provenance: 'Harbour',
      location: 'East yard',
    });
  });

  test('is counted exactly once when many are added to a heap concurrently', async () => {
    const glass = await town.material();
    const into = await takesIn(glass, 10);
    await Promise.all(Array.from({ length: 20 }, () => takesIn(glass, 10, { into })));
    expect(await stockOf(glass)).toEqual(['210']);
  });

  test('records nothing if it is refused', async () => {
    const glass = await town.material();
    const copper = await town.material('Copper');
    const into = await takesIn(glass, 100);
    expect(await refusalOf(copper, 5, { into })).toContain('LotsDoNotMix');
    expect(await refusalOf(copper, 5, { tare: kg(5) })).toContain('TareTooHeavy');
    expect(await refusalOf(copper, 5, { tare: { amount: '1', unit: 'LTR' } })).toContain('TareNeedsMass');
    expect(await refusalOf(copper, 5, { place: randomUUID() })).toContain('NoSuchPlace');
    const depot = await town.makes(town.rana, 'POST /places', { name: 'Depot', party: town.meridian });
    expect(await refusalOf(copper, 5, { place: depot })).toContain('PlaceIsInOtherHands');
    expect(await answerTo(town.mara, 'POST /intakes', load(glass, 5, { into }))).toContain('MayNotTakeIn');
    await town.does(town.kim, `POST /lots/${into}/offers`, { to: town.loom, passes: 'custody' });
    expect(await refusalOf(glass, 5, { into })).toContain('AlreadyOffered');
    expect([await stockOf(glass), await stockOf(copper)]).toEqual([['100'], []]);
  });

  test('of over 40 tonnes net has to be confirmed, except when it is registered as a lot', async () => {
    const glass = await town.material();
    await takesIn(glass, 52_000, { tare: kg(12_000) });
    expect(await refusalOf(glass, 40_001)).toContain('ImprobableLoad');
    await takesIn(glass, 40_001, { confirmed: true });
    await town.lot(glass, 90_000);
    expect(await stockOf(glass)).toEqual(['40000', '40001', '90000']);
  });

  test('of over a hundred times the usual weight has to be confirmed, even after an earlier typing mistake', async () => {
    const copper = await town.material('Copper');
    for (const amount of [12, 12.5, 12_500]) await town.lot(copper, amount);
    expect(await refusalOf(copper, 0, { quantity: { amount: '1.251', unit: 'TNE' } })).toContain('ImprobableLoad');
    await takesIn(copper, 1250);
  });
});

test('a vehicle that is weighed again has one tare, which only the yard can change', async () => {
  const first = await town.makes(town.kim, 'POST /tares', { name: 'Cart 4', mass: kg(1800) });
  await (await browserOf(town.service, town.lee.id)).send('/tares', { name: 'cart 4 ', mass: '1840' });
  expect(await rows('/tares')).toMatchObject([{ name: 'cart 4', amount: '1840' }]);
  expect(await answerTo(town.kim, `POST /tares/${first}/removal`)).toContain('NoSuchTare');
  expect(await answerTo(town.mara, 'POST /tares', { name: 'Cart 4', mass: kg(1) })).toContain('RoleRequired');
});

test('without JavaScript, the form asks about an implausible load, keeps what was typed, and adds the place', async () => {
  const material = await town.material();
  const kim = await browserOf(town.service, town.kim.id);
  expect((await kim.open(`/lots/new?material=${material}`)).location).toBe(`/yard/take-in?material=${material}`);
  const typed = {
    material,
    amount: '62,400',
    newSource: '</script><i>',
    newPlace: 'Quay',
    owner: town.community,
    custodian: town.community,
  };
  expect((await kim.send('/intakes', { ...typed, amount: 'lots' })).text).toContain('Enter a number above zero');
  const asked = await kim.send('/intakes', typed);
  expect(asked.text).toContain('Over 40,000 kg in one load?');
  expect(asked.html).toContain('value="Quay"');
  const confirmed = /name="confirmed" value="([^"]+)"/.exec(asked.html)?.[1] ?? '';
  expect((await kim.send('/intakes', { ...typed, confirmed, amount: '624,000' })).status).toBe(422);
  const { location } = await kim.send('/intakes', { ...typed, confirmed });
  expect(await town.reads(town.kim, location ?? '')).toMatchObject({
    amount: '62400',
    location: 'Quay',
    place: expect.any(String),
  });
  expect((await kim.open('/yard')).html).not.toContain(typed.newSource);
});

test('a forgotten load or loss that is dated before a count explains the count’s difference', async () => {
  const material = await town.material();
  const kim = await browserOf(town.service, town.kim.id);
  const over = await takesIn(material, 500);
  const short = await takesIn(material, 500);
  const when = town.in({ days: 1 }).slice(0, 16);
  const forgotten = { material, amount: '400', source: 'Harbour', into: over, when };
  expect((await kim.send('/intakes', forgotten)).html).toContain(`value="${when}"`);
  expect((await kim.send('/intakes', { ...forgotten, when: 'Monday' })).status).toBe(400);
  await town.passes({ days: 2 });
  await town.does(town.kim, 'POST /counts', {
    place: town.place,
    lots: [
      { lot: over, quantity: kg(900) },
      { lot: short, quantity: kg(450) },
    ],
  });
  expect((await kim.send('/intakes', forgotten)).status).toBe(303);
  expect((await kim.send(`/lots/${short}/change/used`, { amount: '50', when })).status).toBe(303);
  expect(await stockOf(material)).toEqual(['900', '450']);
});

test('outside parties see nothing of the yard, and nobody makes entries in the past', async () => {
  const rana = await browserOf(town.service, town.rana.id);
  const kim = await browserOf(town.service, town.kim.id);
  for (const path of ['/yard', '/tares', '/open-matters'])
    expect((await rana.open(path)).text).toContain('The yard is for members');
  expect((await kim.open('/yard/take-in?asOf=20')).text).toContain('only be made in the present');
});

describe('an entry from a phone', () => {
  const sends = ({ token }: Somebody, key: string, entry: object) =>
    fetch(`${town.service.url}/yard/entries`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${token}`,
        accept: 'text/html',
        'content-type': 'application/json',
        'idempotency-key': key,
      },
      body: JSON.stringify({ keeper: town.kim.id, ...entry }),
    });

  test('is refused if somebody else has signed in on the phone since', async () => {
    const material = await town.material();
    const key = randomUUID();
    const entry = { kind: 'intake', material, quantity: kg(5), body: load(material, 5) };
    const statuses = [];
    for (const sender of [town.kim, town.lee, town.kim]) statuses.push((await sends(sender, key, entry)).status);
    expect([statuses, await stockOf(material)]).toEqual([[200, 401, 200], ['5']]);
  });

  test('is recorded once, although its request was closed while it waited', async () => {
    const material = await town.material();
    const key = randomUUID();
    const lot = await takesIn(material, 100);
    const quantity = kg(10);
    const request = await town.makes(town.rana, 'POST /requests', {
      party: town.meridian,
      material,
      quantity: kg(50),
      purpose: 'Bottles',
    });
    const entry = {
      kind: 'offer',
      material,
      quantity,
      lot,
      body: { to: town.meridian, passes: 'custody', quantity, request, moreToCome: true },
    };
    await sends(town.kim, randomUUID(), entry);
    await town.does(town.lee, `POST /requests/${request}/refusal`);
    const first = await (await sends(town.kim, key, entry)).json();
    const again = await (await sends(town.kim, key, entry)).json();
    expect([first, again, await stockOf(material)]).toMatchObject([{ state: 'recorded' }, first, ['80', '10', '10']]);
    const rana = await browserOf(town.service, town.rana.id);
    const today = await rana.open('/');
    expect(today.text).toContain('No more will be sent');
    expect(today.html).toContain('href="/requests/new"');
  });

  test('that is refused after the material has moved becomes one open matter, until a keeper resolves it', async () => {
    const material = await town.material();
    const key = randomUUID();
    const lot = await takesIn(material, 100);
    const quantity = kg(150);
    const entry = { kind: 'offer', material, quantity, lot, body: { to: town.loom, passes: 'custody', quantity } };
    expect(await (await sends(town.kim, key, entry)).json()).toMatchObject({ state: 'refused' });
    await sends(town.kim, key, { ...entry, hasMoved: true });
    await takesIn(material, 100, { into: lot });
    expect(await (await sends(town.kim, key, { ...entry, hasMoved: true })).json()).toMatchObject({
      state: 'open-matter',
    });
    const open = await rows('/open-matters');
    expect([open, await stockOf(material)]).toMatchObject([
      [{ lot, amount: '150', refusal: 'NotEnoughInLot' }],
      ['200'],
    ]);
    const lee = await browserOf(town.service, town.lee.id);
    expect((await lee.open(`/lots/${lot}`)).text).toContain('One entry was refused after the material had moved');

    const resolving = [`POST /open-matters/${open[0]?.['key']}/resolution`, { resolution: 'It came back.' }] as const;
    expect(await answerTo(town.mara, ...resolving)).toContain('RoleRequired');
    await town.does(town.lee, ...resolving);
    expect(await answerTo(town.kim, ...resolving)).toContain('MatterResolvedAlready');
    expect(await rows('/open-matters')).toEqual([]);
  });
});
