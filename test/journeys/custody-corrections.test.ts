// Correcting entries: alone or with a second person, and what follows for heaps, later holders, quotas and shares.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Somebody } from '../support/person.ts';
import { charterNow } from '../support/requests.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

type Rows = { readonly rows: readonly Record<string, unknown>[] };

let town: TownWithYard;
let glass: string;

async function open(): Promise<void> {
  town = await openTownWithYard();
  glass = await town.material();
}

const to = (amount: number) => ({ quantity: kg(amount) });
const STRIKE = { reason: 'Entered twice' };
const corrects = (lot: string, body: object, by: Somebody = town.kim) =>
  town.makes(by, `POST /lots/${lot}/corrections`, body);
const confirms = (id: string, by: Somebody = town.lee) => town.does(by, `POST /corrections/${id}/confirmation`);
const amountOf = async (lot: string) => (await town.reads(town.kim, `/lots/${lot}`))['amount'];
const shown = (id: string) => town.reads(town.kim, `/corrections/${id}`);
const rows = async (path: string, by: Somebody = town.kim) => (await town.reads<Rows>(by, path)).rows;
async function text(path: string, accept: string): Promise<string> {
  await town.passes({});
  return (
    await fetch(town.service.url + path, { headers: { accept, authorization: `Bearer ${town.kim.token}` } })
  ).text();
}
const books = async (lot: string, what: string, body: object) =>
  (await town.does(town.kim, `POST /lots/${lot}/${what}`, body)).body['position'];
const refusal = async (...request: Parameters<TownWithYard['tries']>) =>
  String((await town.tries(...request)).body['type'])
    .split(/[/#:]/)
    .at(-1);
const refused = (lot: string, body: object, by: Somebody = town.kim) =>
  refusal(by, `POST /lots/${lot}/corrections`, body);
const inTheWay = async (lot: string, body: object) =>
  (await town.tries(town.kim, `POST /lots/${lot}/corrections`, body)).body['details'];
const offers = (lot: string) =>
  town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });

async function handedOver(material: string, amount: number, arrival: object = {}): Promise<string> {
  const lot = await town.lot(material, amount);
  await town.does(town.rana, `POST /lots/${lot}/offers/${await offers(lot)}/acceptance`, arrival);
  return lot;
}

const arrivalOn = async (lot: string) =>
  (await rows(`/lots/${lot}/entries`, town.rana)).find(({ cause }) => cause === 'arrival')?.['entry'];

async function letters(kind: string): Promise<string> {
  await town.passes({ seconds: 1 });
  const directory = join(town.service.data, 'mail');
  const files = readdirSync(directory).filter((file) => file.startsWith(kind));
  return files
    .map((file) =>
      readFileSync(join(directory, file), 'utf8').split('\r\n\r\n').slice(1).join().replaceAll('=\r\n', ''),
    )
    .join();
}

async function votesFor(rules: object): Promise<void> {
  const { zara, oren, iva, service } = town;
  const text = { title: 'Four eyes', prose: 'Check more.', measure: { kind: 'change-rules', rules } };
  const proposal = await town.makes(oren, 'POST /proposals', {
    ...text,
    writtenAgainst: await charterNow(service.url),
  });
  await oren.posts(`/proposals/${proposal}/submission`);
  for (const step of ['admission', 'freeze']) await zara.posts(`/proposals/${proposal}/${step}`);
  await town.passes({ days: 3 });
  for (const voter of [zara, oren, iva]) await voter.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' });
  await town.passes({ days: 7 });
}

describe('in a town with two keepers', () => {
  beforeAll(open);
  afterAll(() => town.close());

  test('the author corrects a small slip alone, and the past stays as it was known', async () => {
    const lot = await town.lot(glass, 125);
    const before = await town.head();
    await corrects(lot, { quantity: { amount: '0.0125', unit: 'TNE' } });
    expect(await amountOf(lot)).toBe('12.5');
    expect(await town.reads(town.kim, `/lots/${lot}?asOf=${before}`)).toMatchObject(kg(125));
  });

  test('12,500,000 kg become 12.5 once a second keeper confirms, and only once', async () => {
    const { kim, lee, zara, mara } = town;
    const material = await town.material();
    const lot = await town.lot(material, 12_500_000);
    const id = await corrects(lot, to(12.5));
    const again = await corrects(lot, to(12.5));
    expect(await amountOf(lot)).toBe('12500000');
    for (const who of [kim, zara, mara])
      expect(await refusal(who, `POST /corrections/${id}/confirmation`)).toBe('MayNotSecondCorrection');
    await confirms(id);
    expect(await refusal(lee, `POST /corrections/${id}/confirmation`)).toBe('CorrectionSettled');
    expect(await refusal(lee, `POST /corrections/${again}/confirmation`)).toBe('CorrectionOvertaken');
    expect(await town.reads(kim, `/balances?material=${material}`)).toMatchObject({ rows: [to(12.5)] });
  });

  test('several small corrections cannot be used to avoid the second person that a large one needs', async () => {
    const lot = await town.lot(glass, 2000);
    expect(await shown(await corrects(lot, to(1500)))).toMatchObject({ state: 'made' });
    expect(await shown(await corrects(lot, to(1499)))).toMatchObject({ state: 'waiting', because: 'large' });
  });

  test('a correction of somebody else’s entry waits, and changes nothing if it is declined', async () => {
    const lot = await town.lot(glass, 20);
    const id = await corrects(lot, to(2), town.lee);
    expect(await refusal(town.mara, `POST /corrections/${id}/refusal`)).toBe('MayNotSecondCorrection');
    await town.does(town.kim, `POST /corrections/${id}/refusal`);
    expect([await shown(id), await amountOf(lot)]).toMatchObject([
      { state: 'dropped', because: 'not-the-author' },
      '20',
    ]);
    expect([await rows(`/corrections?lot=${lot}`, town.rana), await rows(`/lots/${lot}/entries`, town.rana)]).toEqual([
      [],
      [],
    ]);
  });

  test('a nonsensical correction is refused with a named reason', async () => {
    const lot = await town.lot(glass, 20);
    expect(await refused(lot, to(2), town.mara)).toBe('MayNotCorrect');
    expect(await refused(lot, to(20))).toBe('EntrySaysSoAlready');
    expect(await refused(lot, to(0))).toBe('StrikingOutNeedsReason');
    expect(await refused(lot, { ...to(2), entry: 1 })).toBe('NoEntryToCorrect');
    expect(await refused(lot, { quantity: { amount: '2', unit: 'LTR' } })).toBe('UnitsDoNotAgree');
    expect(await refused(town.place, to(2))).toBe('NoSuchLot');
  });

  test('a load is corrected, struck out and restored in the heap that it ended up in', async () => {
    const load = await town.lot(glass, 90);
    const small = await town.lot(glass, 100);
    const heap = await town.lot(glass, 1000);
    await books(small, 'merges', { lots: [load] });
    await books(heap, 'merges', { lots: [small] });
    for (const [body, total] of [
      [to(9), '1109'],
      [STRIKE, '1100'],
      [to(19), '1119'],
    ] as const) {
      await corrects(load, body);
      expect(await amountOf(heap)).toBe(total);
    }
    expect(await rows(`/lots/${small}/entries`)).toMatchObject([{ lot: load, amount: '19' }, { lot: small }]);
  });

  test('a refused correction names the entries that block it, and succeeds once they are corrected', async () => {
    const lot = await town.lot(glass, 100);
    const find = await books(lot, 'finds', { ...to(10), reason: 'Behind the shed' });
    await corrects(lot, { entry: find, ...to(1) });
    const entry = await books(lot, 'write-offs', { cause: 'used', ...to(80) });
    expect(await inTheWay(lot, to(10))).toMatchObject({ acts: [{ act: 'used', position: entry, ...to(80) }] });
    await corrects(lot, { entry, ...to(8) });
    await confirms(await corrects(lot, to(10)));
    expect(await amountOf(lot)).toBe('3');
    await offers(lot);
    expect(await inTheWay(lot, to(11))).toMatchObject({ acts: [{ act: 'offered' }] });
  });

  test('stolen material cannot be recovered twice', async () => {
    const lot = await town.lot(glass, 50);
    const entry = await books(lot, 'write-offs', { cause: 'taken', reason: 'The gate was open' });
    const recovery = await books(lot, 'recoveries', to(30));
    expect(await inTheWay(lot, { entry, ...STRIKE })).toMatchObject({ acts: [{ act: 'recovered' }] });
    expect(await refused(lot, { entry: recovery, ...to(60) })).toBe('RecoveryCannotGrow');
    for (const one of [recovery, entry]) await corrects(lot, { entry: one, ...STRIKE });
    expect(await amountOf(lot)).toBe('50');
  });

  test('a lot that was weighed on arrival keeps that weight, and the supposed loss disappears', async () => {
    const lot = await handedOver(glass, 1000, { arrived: kg(102), reason: 'Far less' });
    const { position } = town.service.service.stores.log.head();
    await confirms(await corrects(lot, to(100)));
    const booked = town.service.service.stores.log
      .readAll(position)
      .filter(({ type }) => type === 'custody.quantity-booked.v1');
    expect(booked.map(({ data }) => data)).toMatchObject([
      { cause: 'lost', change: kg(898) },
      { cause: 'found', change: kg(2) },
      { cause: 'intake', change: kg(-900), left: kg(102) },
    ]);
  });

  test('a corrected arrival is in the giver’s account, and in what the buyer received', async () => {
    const { kim, rana, meridian, community, does, makes } = town;
    const heap = await town.lot(glass, 2000);
    const lot = await makes(kim, `POST /lots/${heap}/splits`, { parts: [kg(1500)] });
    const transfer = await makes(kim, `POST /lots/${lot}/offers`, { to: meridian, passes: 'ownership-and-custody' });
    expect(await text(`/lots/${heap}`, 'text/html')).toContain('Offered to Meridian');
    await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, { arrived: kg(1400), reason: 'Less' });
    await confirms(await corrects(lot, { entry: await arrivalOn(lot), ...to(1490) }, rana));
    expect((await rows(`/movements?lot=${lot}`))[0]).toMatchObject({
      kind: 'lost',
      amount: '90',
      owner: meridian,
      bookedTo: community,
    });
    expect((await rows(`/movements?lot=${lot}`, rana))[0]).toMatchObject({ amount: '90', bookedTo: null });
    expect(await text(`/movements?lot=${lot}`, 'text/csv')).toContain(
      'Lot,At,Material,Kind,Amount,Balance,Unit,Booked to,',
    );
    expect(await town.reads(rana, `/lots/${lot}/trace`)).toMatchObject({
      up: { ends: [{ kind: 'received', share: kg(1490) }] },
    });
    expect(await text(`/lots/${heap}`, 'text/html')).toContain('Passed on to Meridian');
  });

  test('a heap’s page lists its loads, and shows a correction that is waiting for confirmation', async () => {
    const heap = await town.lot(glass, 10);
    const load = await town.lot(glass, 2150, { provenance: 'Mill', ticket: 'T7' });
    await books(heap, 'merges', { lots: [load] });
    const correction = await corrects(load, to(1250));
    expect(await text(`/lots/${heap}`, 'text/html')).toMatch(/A correction is waiting.*Mill · ticket T7/s);
    await confirms(correction);
  });

  test('after a change of owner, the giver’s intake is corrected, along with what was given and received', async () => {
    const { kim, mara, community, does, makes } = town;
    const material = await town.material();
    const lot = await town.lot(material, 125);
    const heap = await town.lot(material, 10);
    for (const given of [lot, heap]) {
      const transfer = await makes(kim, `POST /lots/${given}/offers`, { to: mara.id, passes: 'ownership-and-custody' });
      await does(mara, `POST /lots/${given}/offers/${transfer}/acceptance`, {});
    }
    await does(mara, `POST /lots/${heap}/merges`, { lots: [lot] });
    await confirms(await corrects(lot, to(12.5)));
    const accountOf = (owner: string) => rows(`/ledger?material=${material}&owner=${owner}`);
    expect(await accountOf(community)).toMatchObject([
      { intake: '22.5', received: '0', given: '22.5', difference: '0' },
    ]);
    expect(await accountOf(mara.id)).toMatchObject([{ intake: '0', received: '22.5', held: '22.5', difference: '0' }]);
  });

  test('a receiver who typed 100 instead of 1,000 has it corrected, and the giver’s loss disappears', async () => {
    const { kim, rana, meridian, community, does, makes } = town;
    const material = await town.material();
    const lot = await town.lot(material, 1000);
    const transfer = await makes(kim, `POST /lots/${lot}/offers`, { to: meridian, passes: 'ownership-and-custody' });
    await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, {
      arrived: kg(100),
      refused: kg(10),
      reason: 'Wet',
    });
    const entry = await arrivalOn(lot);
    const headers = { accept: 'text/html', authorization: `Bearer ${rana.token}` };
    const page = async (path: string) => (await fetch(`${town.service.url}${path}`, { headers })).text();
    expect(await page(`/lots/${lot}`)).toContain(`/lots/${lot}/entries/${String(entry)}`);
    expect(await page(`/lots/${lot}/entries/${String(entry)}`)).toMatch(/Sale of.*Correct the amount/s);
    for (const body of [STRIKE, to(10)]) expect(await refused(lot, { entry, ...body })).toBe('ArrivalTooSmall');
    expect(await refused(lot, { entry, ...to(1000) }, town.mara)).toBe('MayNotCorrect');

    const accountOf = (owner: string) => rows(`/ledger?material=${material}&owner=${owner}`);
    for (const [arrived, lost, found, difference] of [
      [1005, '0', '5', 'tolerated'],
      [998, '2', '0', 'tolerated'],
      [1000, '0', '0', null],
    ] as const) {
      await confirms(await corrects(lot, { entry, ...to(arrived) }, rana));
      const accepted = String(arrived - 10);
      expect(await accountOf(community)).toMatchObject([{ lost, found, given: accepted, difference: '0' }]);
      expect(await accountOf(meridian)).toMatchObject([{ received: accepted, held: accepted, difference: '0' }]);
      expect(await rows(`/transfers?lot=${lot}`)).toMatchObject([{ arrived: String(arrived), accepted, difference }]);
    }
  });

  test('a handover that was accepted as offered is corrected too, on the giver’s side', async () => {
    const { kim, rana, meridian, community, does, makes, reads } = town;
    const material = await town.material();
    const offer = { to: meridian, passes: 'ownership-and-custody', ...to(1000) };
    const transfer = await makes(kim, `POST /lots/${await town.lot(material, 3000)}/offers`, offer);
    const { lot } = await reads<{ lot: string }>(kim, `/transfers/${transfer}`);
    await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, {});
    expect(await rows(`/lots/${lot}/entries`, rana)).toMatchObject([{ cause: 'arrival', amount: '1000' }]);
    for (const arrived of [1010, 940])
      await confirms(await corrects(lot, { entry: await arrivalOn(lot), ...to(arrived) }, rana));
    expect(await rows(`/ledger?material=${material}&owner=${community}`)).toMatchObject([
      { lost: '60', found: '0', given: '940' },
    ]);
    expect(await rows(`/transfers?lot=${lot}`)).toMatchObject([{ arrived: '940' }]);
    expect(await reads(kim, `/lots/${lot}/trace`)).toMatchObject({
      down: { ends: [{ kind: 'lost', share: kg(60) }, { kind: 'held' }] },
    });
  });

  test('an arrival’s amount follows corrections of the intake, until a loss on arrival is entered', async () => {
    const lot = await handedOver(glass, 1000);
    await confirms(await corrects(lot, to(900)));
    expect(await rows(`/lots/${lot}/entries`, town.rana)).toMatchObject([{ amount: '900' }]);
    await confirms(await corrects(lot, { entry: await arrivalOn(lot), ...to(890), isLost: true }));
    await confirms(await corrects(lot, to(895)));
    expect(await amountOf(lot)).toBe('890');
  });

  test('an intake and the weight on arrival are corrected independently', async () => {
    const lot = await handedOver(glass, 1000, { arrived: kg(10) });
    await confirms(await corrects(lot, to(100)));
    await confirms(await corrects(lot, { entry: await arrivalOn(lot), ...to(99) }));
    await confirms(await corrects(lot, to(101)));
    expect(await amountOf(lot)).toBe('99');
  });

  test('a later holder gets a letter, and can read the correction', async () => {
    const { rana, meridian, does } = town;
    await does(rana, 'PUT /my-page/contact', { address: 'rana@meridian.example' });
    await does(rana, 'POST /my-page/contact/confirmation', {
      code: /[0-9a-f]{12}/.exec(await letters('confirmation'))?.[0],
    });
    const id = await corrects(await handedOver(glass, 90), to(9));
    await confirms(id);
    expect(await letters('correction')).toContain(`/corrections/${id}`);
    expect(await town.reads(rana, `/corrections/${id}`)).toMatchObject({ because: 'relied-on', told: [meridian] });
  });

  test('a quota counts the corrected amount, and no correction exceeds it', async () => {
    const silk = await town.material('Silk');
    const quotas = [{ party: town.meridian, quantity: kg(100), window: { days: 120 } }];
    const older = await handedOver(silk, 5);
    await town.enacts('silk-stays', [
      { kind: 'untouchable', id: 'silk', materials: [silk], parties: 'all-external', quotas },
    ]);
    const lot = await handedOver(silk, 90);
    await confirms(await corrects(lot, to(9)));
    await handedOver(silk, 80);
    expect([await refused(lot, to(21)), await refused(older, to(6))]).toEqual(['DeniedByProtocol', 'DeniedByProtocol']);
    await confirms(await corrects(lot, to(20)));
    expect(await rows('/quotas')).toContainEqual(expect.objectContaining({ taken: kg(100) }));
  });

  test('an understated load counts against the quota once corrected, even if the quota is used up by then', async () => {
    const wool = await town.material('Wool');
    const quotas = [{ party: town.meridian, quantity: kg(100), window: { days: 120 } }];
    await town.enacts('wool-stays', [
      { kind: 'untouchable', id: 'wool', materials: [wool], parties: 'all-external', quotas },
    ]);
    const lot = await handedOver(wool, 90, { arrived: kg(9) });
    await handedOver(wool, 80);
    const entry = await arrivalOn(lot);
    expect(await refused(lot, { entry, ...to(91) })).toBe('DeniedByProtocol');
    await confirms(await corrects(lot, { entry, ...to(90) }));
    expect(await rows('/quotas')).toContainEqual(expect.objectContaining({ taken: kg(170), left: kg(0) }));
  });

  test('shares are recalculated after a correction, whether the lot came before the clause, after it or from a run', async () => {
    const compost = await town.material('Compost');
    const older = await town.lot(compost, 300);
    const maras = await town.lot(compost, 70, { owner: town.mara.id });
    const shares = [{ to: 'gardens', share: { n: 1, d: 1 } }];
    await town.enacts('compost', [{ kind: 'allocation', id: 'all', materials: [compost], days: 30, shares }]);
    for (const lot of [older, maras, await town.lot(compost, 200)]) await corrects(lot, to(20));
    expect(await rows('/shares')).toMatchObject([{ yielded: kg(40) }]);

    const { kim, loom: facility, does, makes } = town;
    await does(kim, `PUT /facilities/${facility}`, { type: 'bioreactor', state: 'in-use' });
    const input = await town.lot(glass, 100, { custodian: facility });
    const run = await makes(kim, 'POST /runs', {
      facility,
      inputs: [{ lot: input }],
      outputs: [{ material: compost, ...to(100) }],
      losses: [],
    });
    const [output] = await rows(`/lots?material=${compost}&custodian=${facility}`);
    await does(kim, `POST /runs/${run}/corrections`, {
      lots: [input, output?.['key']].map((lot) => ({ lot, ...to(90) })),
      reason: 'Misread',
    });
    expect(await rows('/shares')).toMatchObject([{ yielded: kg(130) }]);
  });
});

describe('in a town with one keeper', () => {
  beforeAll(open);
  afterAll(() => town.close());

  test('a steward confirms corrections above the town’s threshold, and needs no second person once the other officers have gone', async () => {
    await town.does(town.lee, 'POST /roles/keeper/resignation');
    await votesFor({ largeDifference: 5 });
    const id = await corrects(await town.lot(glass, 20), to(14));
    await confirms(id, town.zara);
    expect(await shown(id)).toMatchObject({ state: 'made', because: 'large', settledBy: town.zara.id });

    const { zara, loom: facility, place, does, makes, reads } = town;
    const lot = await town.lot(glass, 1000, { custodian: facility });
    await does(town.kim, 'POST /roles/keeper/resignation');
    for (const steward of [town.oren, town.iva]) await does(steward, 'POST /roles/steward/resignation');
    const { body: seat } = await zara.posts(`/parties/${facility}/invitations`, {
      scope: ['transfers'],
      until: town.in({ days: 9 }),
    });
    await zara.accepts(seat.invitation, seat.code, 'Zara');
    await town.passes({});
    await corrects(lot, to(900), zara);
    expect(await amountOf(lot)).toBe('900');
    await does(zara, 'POST /counts', { place, lots: [{ lot, ...to(800) }] });
    const run = await makes(zara, 'POST /runs', {
      facility,
      inputs: [{ lot, ...to(100) }],
      outputs: [{ material: glass, ...to(50) }],
    });
    await does(zara, `POST /runs/${run}/corrections`, { lots: [{ lot, ...to(200) }], reason: 'Misread' });
    await does(zara, `POST /runs/${run}/review`, { note: 'Wet' });
    expect([await amountOf(lot), await reads(zara, `/runs/${run}`)]).toMatchObject(['600', { state: 'reviewed' }]);
  });
});
