// Keepers count the yard while material keeps moving.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Count } from '#custody/counts';
import type { Somebody } from '../support/person.ts';
import { browserOf } from '../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { sellOnPage } from '../support/sale-form.ts';

let town: TownWithYard;
let glass: string;
beforeAll(async () => {
  town = await openTownWithYard();
  glass = await town.material();
});
afterAll(() => town.close());

const sheet = (amounts: Record<string, number>, occurredAt?: string) => ({
  place: town.place,
  occurredAt,
  lots: Object.entries(amounts).map(([lot, amount]) => ({ lot, quantity: kg(amount) })),
});
const counts = (...filled: Parameters<typeof sheet>) => town.makes(town.kim, 'POST /counts', sheet(...filled));
const read = (count: string) => town.reads<Count>(town.kim, `/counts/${count}`);
const outcomes = async (count: string) =>
  (await read(count)).lots.map(({ difference, outcome }) => `${difference} ${outcome}`);
const amount = async (lot: string) => Number((await town.reads(town.kim, `/lots/${lot}`))['amount']);
const refusal = async (who: Somebody, request: string, body?: object) =>
  String((await town.tries(who, request, body)).body['type']);
const uses = (lot: string, kilograms: number) =>
  town.does(town.kim, `POST /lots/${lot}/write-offs`, { cause: 'used', quantity: kg(kilograms) });

/** Lets two hours pass, and returns the time halfway through. */
async function anHourAgo(): Promise<string> {
  const time = town.in({ hours: 1 });
  await town.passes({ hours: 2 });
  return time;
}

const delivers = (into: string, kilograms: number, occurredAt?: string) =>
  town.does(town.kim, 'POST /intakes', {
    material: glass,
    quantity: kg(kilograms),
    owner: town.community,
    custodian: town.community,
    place: town.place,
    provenance: 'Kerbside',
    into,
    occurredAt,
  });

test('differences are booked as lost or found, and what was not counted stays', async () => {
  const lots = await Promise.all([
    town.lot(glass, 100),
    town.lot(glass, 100),
    town.lot(glass, 100),
    town.lot(glass, 100),
  ]);
  const { body } = await town.does(town.kim, 'POST /counts', sheet({ [lots[0]]: 0, [lots[1]]: 104.5, [lots[2]]: 100 }));
  expect((body['events'] as { data: { cause?: string } }[]).flatMap(({ data }) => data.cause ?? [])).toEqual([
    'lost',
    'found',
  ]);
  expect(await outcomes(body['id'] as string)).toEqual(['-100 booked', '4.5 booked', '0 agrees']);
  expect(await Promise.all(lots.map(amount))).toEqual([0, 104.5, 100, 100]);
});

test('a count is compared with the books at the time of counting, whatever has moved since', async () => {
  const heap = await town.lot(glass, 1000);
  const delivered = await anHourAgo();
  const counted = await anHourAgo();
  await uses(heap, 300);
  await delivers(heap, 50);
  await delivers(heap, 200, delivered);
  const place = await town.makes(town.kim, 'POST /places', { name: 'Shed', party: town.community });
  await town.does(town.kim, `POST /lots/${heap}/moves`, { place });
  expect(await outcomes(await counts({ [heap]: 1190 }, counted))).toEqual(['-10 booked']);
  expect(await amount(heap)).toBe(940);
});

test('two counts book one difference once, in whichever order they are entered', async () => {
  const lot = await town.lot(glass, 100);
  const first = await anHourAgo();
  const second = await anHourAgo();
  const third = await anHourAgo();
  await Promise.all([counts({ [lot]: 90 }, second), counts({ [lot]: 90 }, second)]);
  expect(await outcomes(await counts({ [lot]: 90 }, first))).toEqual(['-10 booked']);
  expect(await outcomes(await counts({ [lot]: 90 }, third))).toEqual(['0 agrees']);
  expect(await amount(lot)).toBe(90);
});

test('only a large difference waits, and only another keeper confirms it', async () => {
  const large = await town.lot(glass, 2000);
  const small = await town.lot(glass, 2000);
  const count = await counts({ [large]: 1499, [small]: 1500 });
  expect([await amount(large), await amount(small)]).toEqual([2000, 1500]);
  const confirmation = `POST /counts/${count}/lots/${large}/confirmation`;
  for (const who of [town.kim, town.mara]) expect(await refusal(who, confirmation)).toContain('MayNotReviewCount');
  await anHourAgo();
  await uses(large, 99);
  await town.does(town.lee, confirmation);
  expect(await refusal(town.lee, confirmation)).toContain('NoDifferenceWaiting');
  expect(await amount(large)).toBe(1400);
});

test('a large difference keeps waiting while its lot is on offer', async () => {
  const lot = await town.lot(glass, 2000);
  const confirmation = `POST /counts/${await counts({ [lot]: 200 })}/lots/${lot}/confirmation`;
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.mara.id, passes: 'custody' });
  expect(await refusal(town.lee, confirmation)).toContain('AlreadyOffered');
  await town.does(town.kim, `POST /lots/${lot}/offers/${transfer}/withdrawal`);
  await town.does(town.lee, confirmation);
  expect(await amount(lot)).toBe(200);
});

test('a recount replaces a waiting difference, and the person who counted can dismiss their own', async () => {
  const lot = await town.lot(glass, 2000);
  const first = await counts({ [lot]: 200 });
  const second = await counts({ [lot]: 210 });
  expect(await read(first)).toMatchObject({ state: 'settled', lots: [{ outcome: 'superseded' }] });
  expect(await refusal(town.lee, `POST /counts/${first}/lots/${lot}/confirmation`)).toContain('NoDifferenceWaiting');
  expect(await refusal(town.mara, `POST /counts/${second}/lots/${lot}/dismissal`)).toContain('MayNotReviewCount');
  await town.does(town.kim, `POST /counts/${second}/lots/${lot}/dismissal`);
  expect([await outcomes(second), await amount(lot)]).toEqual([['-1790 dismissed'], 2000]);
});

test('a delivery that is entered late explains a waiting difference', async () => {
  const heap = await town.lot(glass, 1000);
  const delivered = await anHourAgo();
  const count = await counts({ [heap]: 1800 });
  await delivers(heap, 800, delivered);
  await town.does(town.lee, `POST /counts/${count}/lots/${heap}/confirmation`);
  expect([await outcomes(count), await amount(heap)]).toEqual([['0 agrees'], 1800]);
});

test('a difference that cannot be booked now is recorded, and the count’s other lots are still booked', async () => {
  const used = await town.lot(glass, 100);
  const offered = await town.lot(glass, 100);
  const left = await town.lot(glass, 100);
  const counted = await anHourAgo();
  await uses(used, 95);
  await town.does(town.kim, `POST /lots/${offered}/offers`, { to: town.mara.id, passes: 'custody' });
  expect(await outcomes(await counts({ [used]: 90, [offered]: 90, [left]: 90 }, counted))).toEqual([
    '-10 waiting',
    '-10 locked',
    '-10 booked',
  ]);
});

test('an outside party cannot gain material by counting, or read the counts of others', async () => {
  const party = await town.party('external', 'Ferrum');
  const agent = await town.representative(party, 'Finn');
  const lot = await town.lot(glass, 100, { custodian: party });
  const own = await town.makes(agent, 'POST /counts', sheet({ [lot]: 150 }));
  const ours = await counts({ [await town.lot(glass, 1)]: 1 });
  expect([await outcomes(own), await amount(lot)]).toEqual([['50 forbidden'], 100]);
  expect(await town.reads(agent, '/counts')).toMatchObject({ rows: [{ key: own }] });
  expect((await town.tries(agent, `GET /counts/${ours}`)).status).toBe(404);
});

test('an invalid count is refused as a whole', async () => {
  const lot = await town.lot(glass, 100);
  const elsewhere = await town.lot(glass, 100, { location: 'East yard annex' });
  const line = { lot, quantity: kg(90) };
  for (const [body, name] of [
    [sheet({}), 'NothingCounted'],
    [sheet({ [lot]: 90, [elsewhere]: 90 }), 'NotAtCountedPlace'],
    [sheet({ [lot]: 90 }, town.in({ days: 1 })), 'NotHappenedYet'],
    [{ place: town.place, lots: [line, line] }, 'MalformedRequest'],
    [{ place: town.place, lots: [{ lot, quantity: { amount: '9', unit: 'LTR' } }] }, 'UnitsDoNotAgree'],
  ] as const)
    expect(await refusal(town.kim, 'POST /counts', body)).toContain(name);
  expect(await refusal(town.mara, 'POST /counts', sheet({ [lot]: 90 }))).toContain('NotTheCustodian');
  expect(await amount(lot)).toBe(100);
});

test('a typing mistake that is corrected after the counting is not also booked as a difference', async () => {
  const lot = await town.lot(glass, 210);
  const counted = await anHourAgo();
  await town.does(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(120) });
  expect([await outcomes(await counts({ [lot]: 120 }, counted)), await amount(lot)]).toEqual([['0 agrees'], 120]);
});

test('after a count that was entered late, correcting a load from before the counting leaves the amount unchanged', async () => {
  const heap = await town.lot(glass, 1000);
  const load = await town.lot(glass, 200);
  const counted = await anHourAgo();
  await town.does(town.kim, `POST /lots/${heap}/merges`, { lots: [load] });
  await counts({ [heap]: 990 }, counted);
  for (const [lot, kilograms] of [
    [load, 20],
    [heap, 995],
  ] as const) {
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(kilograms) });
    await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
    expect(await amount(heap)).toBe(1010);
  }
});

const booked = async (count: string) => Number((await read(count)).lots[0]?.booked);

async function corrects(lot: unknown, body: object): Promise<void> {
  const correction = await town.makes(town.kim, `POST /lots/${String(lot)}/corrections`, {
    ...body,
    reason: 'Misread',
  });
  await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
}

async function page(path: string): Promise<string> {
  return (
    await fetch(`${town.service.url}${path}`, {
      headers: { accept: 'text/html', authorization: `Bearer ${town.kim.token}` },
    })
  ).text();
}

test('a backdated count says that a lot was left blank, although that was typed after the time of the count', async () => {
  const place = await town.makes(town.kim, 'POST /places', { name: 'Loft', party: town.community });
  const [came, occurredAt] = [await anHourAgo(), await anHourAgo()];
  const load = { material: glass, quantity: kg(10), owner: town.community, custodian: town.community, place };
  const takesIn = () => town.makes(town.kim, 'POST /intakes', { ...load, provenance: 'Kerbside', occurredAt: came });
  const [lot] = [await takesIn(), await takesIn()];
  const count = await town.makes(town.kim, 'POST /counts', { ...sheet({ [lot]: 10 }, occurredAt), place });
  expect(await page(`/counts/${count}`)).toContain('1 of 2 lots counted. 1 was not counted.');
});

test('the page of a count that does not fit says what is missing, and lets its author book it later', async () => {
  const heap = await town.lot(glass, 100);
  const [counted, came] = [await anHourAgo(), await anHourAgo()];
  await uses(heap, 90);
  const count = await counts({ [heap]: 60 }, counted);
  const read = async (path = `/counts/${count}`) =>
    (await (await browserOf(town.service, town.kim.id)).open(path)).text;
  expect(await read()).toMatch(/did not fit the books.*30 kg/);
  expect(await read()).not.toContain('Confirm the count');
  expect(await page('/')).toContain(`/counts/${count}`);
  await delivers(heap, 30, came);
  expect(await read()).toMatch(/You can now confirm this count yourself.*Confirm the count/);
});

test('loads that are entered late explain a count’s surplus, and are traced into the material that has left since', async () => {
  const heap = await town.lot(glass, 100);
  const tipped = await anHourAgo();
  const count = await counts({ [heap]: 400 });
  const part = await town.makes(town.kim, `POST /lots/${heap}/splits`, { parts: [kg(200)] });
  await delivers(heap, 7, await anHourAgo());
  const { body: first } = await delivers(heap, 220, tipped);
  expect([await amount(heap), await booked(count)]).toEqual([207, 80]);
  expect(await page(`/counts/${count}`)).toContain('the find is 80');
  const { body: second } = await delivers(heap, 80, tipped);
  expect([await amount(heap), await booked(count)]).toEqual([207, 0]);
  expect(await page(`/counts/${count}`)).toContain('explain this difference');
  expect(await page(`/counts/${count}`)).not.toContain('Booked as found');
  expect(await page(`/lots/${heap}`)).toContain('Found in a count');
  expect(await page(`/counts/new?place=${town.place}`)).toContain('Heap of several loads');
  const ends = [
    { lot: second['id'], share: kg(40) },
    { lot: first['id'], share: kg(110) },
    { lot: heap, share: kg(50) },
  ];
  expect(await town.reads(town.kim, `/lots/${part}/trace`)).toMatchObject({ up: { ends } });
});

test('an offer and a write-off that are entered late explain a count’s loss, and can turn it into a find', async () => {
  const material = await town.material();
  const heap = await town.lot(material, 400);
  const occurredAt = await anHourAgo();
  const count = await counts({ [heap]: 50 });
  await town.does(town.kim, `POST /lots/${heap}/offers`, {
    to: town.mara.id,
    passes: 'custody',
    quantity: kg(200),
    occurredAt,
  });
  expect([await amount(heap), await booked(count)]).toEqual([50, -150]);
  await town.does(town.kim, `POST /lots/${heap}/write-offs`, { cause: 'used', quantity: kg(160), occurredAt });
  const account = { held: '250', used: '160', lost: '0', found: '10', difference: '0' };
  expect(await town.reads(town.kim, `/ledger?material=${material}`)).toMatchObject({ rows: [account] });
});

test('correcting a late entry changes the count’s difference, and never the amount that was counted', async () => {
  const heap = await town.lot(glass, 100);
  const lot = await town.lot(glass, 100);
  const occurredAt = await anHourAgo();
  const surplus = await counts({ [heap]: 300 });
  const loss = await counts({ [lot]: 0 });
  const { body: load } = await delivers(heap, 20, occurredAt);
  for (const [kilograms, held, found] of [
    [2000, 300, -1800],
    [200, 300, 0],
    [0, 300, 200],
    [150, 300, 50],
  ] as const) {
    await corrects(load['id'], { quantity: kg(kilograms) });
    expect([await amount(heap), await booked(surplus)]).toEqual([held, found]);
  }
  const { body: use } = await town.does(town.kim, `POST /lots/${lot}/write-offs`, {
    cause: 'used',
    quantity: kg(100),
    occurredAt,
  });
  await corrects(lot, { entry: use['position'] });
  expect([await amount(lot), await booked(loss)]).toEqual([0, -100]);
});

test('an outside party cannot get a loss back by backdating a split', async () => {
  const lot = await town.lot(glass, 100, { custodian: town.meridian });
  const occurredAt = await anHourAgo();
  const count = await town.makes(town.rana, 'POST /counts', sheet({ [lot]: 60 }));
  await town.does(town.rana, `POST /lots/${lot}/splits`, { parts: [kg(40)], occurredAt });
  expect([await amount(lot), await booked(count)]).toEqual([20, -40]);
});

test('an outside party cannot gain material by a theft that it dates before its own count', async () => {
  const lot = await town.lot(glass, 100, { custodian: town.meridian });
  const theft = { cause: 'taken', quantity: kg(100), reason: 'Gone', occurredAt: await anHourAgo() };
  const count = await town.makes(town.rana, 'POST /counts', sheet({ [lot]: 100 }));
  await town.does(town.rana, `POST /lots/${lot}/write-offs`, theft);
  expect([await amount(lot), await booked(count)]).toEqual([0, 0]);
});

test('a correction cannot leave less than nothing on a day before its lot was merged', async () => {
  const lot = await town.lot(glass, 100);
  await town.passes({ days: 1 });
  await uses(lot, 80);
  await town.passes({ days: 1 });
  await town.does(town.kim, `POST /lots/${await town.lot(glass, 500)}/merges`, { lots: [lot] });
  const { body } = await town.tries(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(10) });
  expect(body).toMatchObject({ name: 'CorrectionBlocked', details: { missing: kg(70) } });
});

test('a late theft on the page is linked to its incident, although a count came after it', async () => {
  const lot = await town.lot(glass, 100);
  const when = (await anHourAgo()).slice(0, 16);
  await counts({ [lot]: 100 });
  const incident = await town.makes(town.kim, 'POST /incidents', { kind: 'break-in', site: town.place });
  const kim = await browserOf(town.service, town.kim.id);
  await kim.send(`/thefts/new/${lot}`, { amount: '30', reason: 'Fence cut', when, incident });
  expect(await town.reads(town.kim, `/incidents/${incident}`)).toMatchObject({ thefts: [{ taken: kg(30) }] });
});

test('the page of a cancelled sale opens, although its heap is empty', async () => {
  const lot = await town.lot(glass, 100);
  const to = await town.party('external', 'Alder');
  const sells = (amount: number) => town.makes(town.kim, 'POST /sales', { to, lines: [{ lot, quantity: kg(amount) }] });
  const sale = await sells(30);
  await anHourAgo();
  await counts({ [lot]: 70 });
  await sells(70);
  const correction = await town.makes(town.kim, `POST /sales/${sale}/cancellation`, { reason: 'It never happened.' });
  await town.does(town.lee, `POST /sales/${sale}/corrections/${correction}/confirmation`);
  expect([await amount(lot), await page(`/sales/${sale}`)]).toEqual([0, expect.stringContaining('Enter it again')]);
});

test('whoever checks a replacement sees whose count it replaces, and a count shows the books as they are now', async () => {
  const lot = await town.lot(glass, 100);
  const [came, occurredAt] = [await anHourAgo(), await anHourAgo()];
  const first = await town.makes(town.lee, 'POST /counts', sheet({ [lot]: 110 }, occurredAt));
  await delivers(lot, 24, came);
  const lee = await browserOf(town.service, town.lee.id);
  expect((await lee.open(`/counts/${first}`)).text).toContain('Counted 110 kg In the books 124 kg Missing 14 kg');
  const second = await counts({ [lot]: 124 }, occurredAt);
  expect((await lee.open(`/counts/${second}`)).text).toContain('This would replace Lee’s count of 110 kg');
});

test.each([
  [50, 50],
  [100, 0],
])('a late offer of %i kg explains why only %i of 100 were counted', async (sent, left) => {
  const lot = await town.lot(glass, 100);
  const occurredAt = await anHourAgo();
  const count = await counts({ [lot]: left });
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, {
    to: town.mara.id,
    passes: 'custody',
    quantity: kg(sent),
    occurredAt,
  });
  expect(await town.reads(town.kim, `/transfers/${transfer}`)).toMatchObject({ amount: String(sent) });
  expect(await booked(count)).toBe(0);
});

test('a late load that was entered twice counts once, whichever entry is struck out', async () => {
  const heap = await town.lot(glass, 100);
  const occurredAt = await anHourAgo();
  const count = await counts({ [heap]: 300 });
  const first = await delivers(heap, 200, occurredAt);
  const second = await delivers(heap, 200, occurredAt);
  await corrects(first.body['id'], {});
  expect([await amount(heap), await booked(count)]).toEqual([300, 0]);
  await corrects(second.body['id'], { quantity: kg(180) });
  expect([await amount(heap), await booked(count)]).toEqual([300, 20]);
});

test('a late write-off that was entered twice counts once, too', async () => {
  const heap = await town.lot(glass, 100);
  const use = { cause: 'used', quantity: kg(30), occurredAt: await anHourAgo() };
  const count = await counts({ [heap]: 70 });
  const { body: first } = await town.does(town.kim, `POST /lots/${heap}/write-offs`, use);
  await town.does(town.kim, `POST /lots/${heap}/write-offs`, use);
  await corrects(heap, { entry: first['position'] });
  expect([await amount(heap), await booked(count)]).toEqual([70, 0]);
});

test.each([30, 50, 70])(
  'a theft of %i kg in 100 that a count revealed gets its own lot, to which recovered material can return',
  async (taken) => {
    const heap = await town.lot(glass, 100);
    const theft = { cause: 'taken', quantity: kg(taken), reason: 'Fence cut', occurredAt: await anHourAgo() };
    const count = await counts({ [heap]: 100 - taken });
    const { body } = await town.does(town.kim, `POST /lots/${heap}/write-offs`, theft);
    const part = (body['events'] as { data: { lot: string } }[]).at(-1)?.data.lot ?? '';
    await town.does(town.kim, `POST /lots/${part}/recoveries`, {});
    expect([await amount(heap), await amount(part), await booked(count)]).toEqual([100 - taken, taken, 0]);
  },
);

describe('a heap of 100 kg that got 900 kg more eight days later', () => {
  /** 11:00 UTC on a day counted from the first load. All twenty days have passed. */
  const day = (n: number, time = '11:00') => `${town.in({ days: n - 20 }).slice(0, 10)}T${time}:00.000Z`;
  const takesIn = (kilograms: number, n: number, more: object) =>
    town.makes(town.kim, 'POST /intakes', {
      material: glass,
      quantity: kg(kilograms),
      owner: town.community,
      custodian: town.community,
      provenance: 'Kiln Road',
      occurredAt: day(n),
      ...more,
    });
  async function heapHeldBy(custodian = town.community): Promise<string> {
    const heap = await takesIn(100, 0, { custodian, place: town.place });
    await takesIn(900, 8, { custodian, into: heap });
    return heap;
  }
  const use = (lot: string, kilograms: number, occurredAt: string) =>
    town.tries(town.kim, `POST /lots/${lot}/write-offs`, { cause: 'used', quantity: kg(kilograms), occurredAt });

  let dealer: string;
  beforeAll(async () => {
    dealer = await town.party('external', 'Dealer');
  });

  const takings: Record<string, (lot: string) => Promise<[request: string, body: object]> | [string, object]> = {
    'write-off': (lot) => [`/lots/${lot}/write-offs`, { cause: 'used', quantity: kg(600) }],
    theft: (lot) => [`/lots/${lot}/write-offs`, { cause: 'taken', quantity: kg(600), reason: 'Fence cut' }],
    split: (lot) => [`/lots/${lot}/splits`, { parts: [kg(60), kg(60)] }],
    'offer of a part': (lot) => [`/lots/${lot}/offers`, { to: town.mara.id, passes: 'custody', quantity: kg(600) }],
    'offer of it all': (lot) => [`/lots/${lot}/offers`, { to: town.mara.id, passes: 'custody' }],
    sale: (lot) => [`/lots/${lot}/handovers`, { to: dealer, passes: 'ownership-and-custody' }],
    merge: async (lot) => [`/lots/${await town.lot(glass, 1, { custodian: town.loom })}/merges`, { lots: [lot] }],
    async acceptance(lot) {
      const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, {
        to: town.community,
        passes: 'custody',
      });
      return [`/lots/${lot}/offers/${transfer}/acceptance`, {}];
    },
    run: (lot) => [
      '/runs',
      {
        facility: town.loom,
        inputs: [{ lot, quantity: kg(600) }],
        outputs: [{ material: glass, quantity: kg(600) }],
        losses: [],
      },
    ],
  };

  test.each(Object.entries(takings))('allows no %s before enough had arrived', async (_, taking) => {
    const [path, body] = await taking(await heapHeldBy(town.loom));
    const on = async (occurredAt: string) => (await town.tries(town.kim, `POST ${path}`, { ...body, occurredAt })).body;
    const name = 'NotInLotThen';
    expect(await on(day(-10))).toMatchObject({ name, details: { quantity: kg(0), arrivedAt: day(0) } });
    expect(await on(day(2))).toMatchObject({ name, details: { quantity: kg(100) } });
    // The time of day does not matter.
    expect(await on(day(8, '09:00'))).toHaveProperty('events');
  });

  test('refuses an arrival that is dated before its part was offered, and says so', async () => {
    const heap = await heapHeldBy();
    const offer = { to: town.mara.id, passes: 'custody', quantity: kg(40) };
    const transfer = await town.makes(town.kim, `POST /lots/${heap}/offers`, offer);
    const { lot } = await town.reads<{ lot: string }>(town.mara, `/transfers/${transfer}`);
    const arrival = `POST /lots/${lot}/offers/${transfer}/acceptance`;
    const { body } = await town.tries(town.mara, arrival, { occurredAt: day(2) });
    expect(body).toMatchObject({ name: 'NotInLotThen', details: { isOffered: true } });
  });

  test('refuses a backdated use that would leave too little for a later one', async () => {
    const heap = await heapHeldBy();
    await use(heap, 70, day(5));
    const later = { at: day(5), quantity: kg(30) };
    expect((await use(heap, 31, day(2))).body['details']).toMatchObject({ quantity: kg(100), later });
    expect(await outcomes(await counts({ [heap]: 69 }, day(2)))).toEqual(['-31 waiting']);
    expect((await use(heap, 30, day(2))).status).toBe(200);
  });

  test('has more available on earlier days once a forgotten load is entered, or a mistake is corrected', async () => {
    const forgotten = await heapHeldBy();
    const mistyped = await heapHeldBy();
    await takesIn(200, 1, { into: forgotten });
    await town.does(town.kim, `POST /lots/${mistyped}/corrections`, { quantity: kg(300) });
    for (const heap of [forgotten, mistyped]) {
      expect((await use(heap, 301, day(2))).body['details']).toMatchObject({ quantity: kg(300) });
      expect((await use(heap, 300, day(2))).status).toBe(200);
    }
  });

  test('cannot be used by a part, another heap or a new holder before the day they got it', async () => {
    const heap = await heapHeldBy();
    const other = await heapHeldBy();
    const occurredAt = day(10);
    const part = await town.makes(town.kim, `POST /lots/${heap}/splits`, { parts: [kg(50)], occurredAt });
    await town.does(town.kim, `POST /lots/${other}/merges`, { lots: [heap], occurredAt });
    expect((await use(part, 1, day(9))).body['details']).toMatchObject({ arrivedAt: occurredAt });
    expect((await use(other, 1001, day(9))).body['details']).toMatchObject({ quantity: kg(1000) });
    const transfer = await town.makes(town.kim, `POST /lots/${other}/offers`, { to: town.loom, passes: 'custody' });
    await town.does(town.kim, `POST /lots/${other}/offers/${transfer}/acceptance`, { occurredAt: day(12) });
    expect((await use(other, 1, day(11))).body['details']).toMatchObject({ arrivedAt: day(12) });
  });

  test('refuses a backdated sale through the form, and says how much is missing', async () => {
    const lot = await heapHeldBy();
    const kim = await browserOf(town.service, town.kim.id);
    await use(lot, 70, day(5));
    const sells = async (n: number) =>
      (await sellOnPage(kim, lot, { to: dealer, amount: '600', when: day(n).slice(0, 16) })).text;
    expect(await sells(-10)).toMatch(
      /A load of at least 600.kg is missing on or before .*\. In the books, this lot begins on \w+ \d+ \w+ \d{4}/,
    );
    expect(await sells(2)).toMatch(
      /at least 570.kg is missing .* this lot held 100.kg\. By .*, later entries had left only 30.kg\./,
    );
  });

  test('can be brought to a facility on an earlier day, for a run that is entered late', async () => {
    const lot = await heapHeldBy();
    const kim = await browserOf(town.service, town.kim.id);
    await kim.send(`/facilities/${town.loom}/supplies`, { lot, when: day(9).slice(0, 16) });
    const [, run] = await takings['run']!(lot);
    expect((await town.tries(town.kim, 'POST /runs', { ...run, occurredAt: day(9) })).status).toBe(200);
  });
});
