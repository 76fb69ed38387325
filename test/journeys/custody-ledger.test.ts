// Two loads form a heap, part of it is processed, and a buyer gets a product. Then the trace, ledger and exports are
// checked.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { parse } from 'csv-parse/sync';
import { checkCustody } from '#custody/ledger';
import type { Trace, TraceSide } from '#custody/ledger/trace.ts';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { journey } from '../support/journey.ts';
import type { Somebody } from '../support/person.ts';
import { dataOf, positionOf } from '../support/requests.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

journey();

let town: TownWithYard;
let fibre: string, heap: string, load: string, boards: string, run: string;
let asRecorded: number;

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, rana, loom, meridian, does, makes } = town;
  fibre = await town.material('Fibre');
  heap = await town.lot(fibre, 60, { custodian: loom, provenance: 'Harbour' });
  load = await town.lot(fibre, 40, { custodian: loom, provenance: '=Market' });
  await does(kim, `POST /lots/${heap}/merges`, { lots: [load] });
  await does(kim, `PUT /facilities/${loom}`, { type: 'bioloom', state: 'in-use' });
  const outputs = [
    { material: await town.material('Board'), quantity: { amount: '10', unit: 'H87' }, mass: kg(30) },
    { material: await town.material('Felt'), quantity: kg(10) },
  ];
  const inputs = [{ lot: heap, quantity: kg(50) }];
  const recorded = await does(kim, 'POST /runs', {
    facility: loom,
    inputs,
    outputs,
    losses: [{ name: 'Water', mass: kg(10) }],
  });
  ({
    run,
    outputs: [{ lot: boards }],
  } = dataOf(recorded) as { run: string; outputs: [{ lot: string }] });
  asRecorded = positionOf(recorded);
  const figures = { lots: [{ lot: heap, quantity: kg(40) }], losses: [], reason: 'It was dry.' };
  await does(kim, `POST /runs/${run}/corrections`, figures);
  const transfer = await makes(kim, `POST /lots/${boards}/offers`, { to: meridian, passes: 'ownership-and-custody' });
  await does(rana, `POST /lots/${boards}/offers/${transfer}/acceptance`);
  await does(kim, `POST /lots/${heap}/write-offs`, { cause: 'lost', quantity: kg(2.5), reason: 'Wind' });
  await town.reads(kim, '/ledger');
});
afterAll(() => town.close());

const traceOf = (lot: string, query = '') => town.reads<Trace>(town.mara, `/lots/${lot}/trace${query}`);
const endsOf = ({ ends }: TraceSide) =>
  ends.map(({ kind, provenance, share }) => `${provenance ?? kind} ${share.amount} ${share.unit}`);
const eventsOf = async (who: Somebody, path: string) =>
  (await town.reads<{ epcisBody: { eventList: Record<string, unknown>[] } }>(who, path)).epcisBody.eventList;
const textOf = async ({ token }: Somebody, path: string, headers: object) =>
  (await fetch(town.service.url + path, { headers: { authorization: `Bearer ${token}`, ...headers } })).text();

test('a run passes material on by mass, even into counted products', async () => {
  expect(endsOf((await traceOf(boards, `?asOf=${asRecorded}`)).up)).toEqual(['=Market 15 KGM', 'Harbour 22.5 KGM']);
  expect(endsOf((await traceOf(load, `?asOf=${asRecorded}`)).down)).toEqual([
    'run-loss 4 KGM',
    'held 20 KGM',
    'held 4 H87',
    'held 4 KGM',
  ]);
});

test('the trace follows a corrected run', async () => {
  expect((await traceOf(boards)).up.steps).toMatchObject([
    { kind: 'made', from: run, to: boards },
    { kind: 'used', from: heap, to: run, quantity: kg(40), share: kg(30) },
    { kind: 'merged', from: load, to: heap, quantity: kg(40), share: kg(12) },
  ]);
});

test('the ledger matches accounts recomputed from the log, at each of the last 20 positions', async () => {
  const events = town.service.service.stores.log
    .readAll(0)
    .flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
  for (const { position } of events.slice(-20)) {
    const { accounts, fault } = checkCustody(events.filter((event) => event.position <= position));
    expect(fault).toBeUndefined();
    expect(await town.reads(town.mara, `/ledger?asOf=${position}`)).toMatchObject({ rows: accounts });
  }
  const account = { intake: '100', used: '40', lost: '2.5', held: '57.5', difference: '0' };
  expect(await town.reads(town.mara, `/ledger?material=${fibre}`)).toMatchObject({ rows: [account] });
});

test('the buyer learns nothing of the lot’s earlier history, from the API or the pages', async () => {
  const { rana, meridian, community, reads, tries } = town;
  expect(await reads(rana, '/ledger')).toMatchObject({ rows: [{ owner: meridian, received: '10', held: '10' }] });
  expect(await reads(rana, '/movements')).toMatchObject({ rows: [{ kind: 'handed-over' }] });
  expect(await eventsOf(rana, `/parties/${community}/epcis`)).toHaveLength(1);
  for (const path of ['trace', 'epcis']) expect((await tries(rana, `GET /lots/${heap}/${path}`)).status).toBe(404);
  for (const path of [`/lots/${boards}/trace`, '/movements', '/labels']) {
    const page = await textOf(rana, path, { accept: 'text/html' });
    expect(page).toContain(boards.slice(4, 8));
    expect(page).not.toMatch(new RegExp(`Harbour|${heap}|${run}`));
  }
});

test('spreadsheets have signed numbers in the reader’s notation, and no formulas', async () => {
  const sheet = async (list: string) =>
    parse(await textOf(town.mara, `/${list}.csv?material=${fibre}`, { 'accept-language': 'de' }), {
      bom: true,
      columns: true,
      delimiter: ';',
    });
  const movements = await sheet('movements');
  expect(movements[0]).toMatchObject({ Kind: 'lost', Amount: '-2,5', Balance: '57,5', Custodian: 'Loom', By: 'Kim' });
  expect(movements).toContainEqual(expect.objectContaining({ Provenance: "'=Market" }));
  expect(await sheet('ledger')).toMatchObject([{ Held: '57,5' }]);
  expect(await sheet('lots')).toMatchObject([
    { Material: 'Fibre', Amount: '57,5', Unit: 'kg', Provenance: 'Haufen aus mehreren Ladungen' },
  ]);
});

test('EPCIS reports a product’s run, its correction and its handover', async () => {
  const transformation = { type: 'TransformationEvent', transformationID: `urn:uuid:${run}` };
  const events = await eventsOf(town.mara, `/lots/${boards}/epcis`);
  const destination = `urn:uuid:${town.meridian}`;
  expect(events).toMatchObject([
    { ...transformation, inputQuantityList: [{ quantity: 50, uom: 'KGM' }] },
    transformation,
    transformation,
    { action: 'ADD', quantityList: [{ quantity: 10 }], 'biolithic:corrects': events[0]?.['biolithic:position'] },
    {
      action: 'OBSERVE',
      destinationList: [
        { type: 'possessing_party', destination },
        { type: 'owning_party', destination },
      ],
    },
  ]);
  expect(events[1]?.['outputQuantityList']).toEqual([
    { epcClass: expect.stringContaining(`/lots/${boards}`), quantity: 10 },
  ]);
  expect(await eventsOf(town.mara, `/parties/${town.loom}/epcis?after=${asRecorded}`)).toHaveLength(3);
});

test('a merge is the same EPCIS event in the histories of both lots', async () => {
  const [, merge] = await eventsOf(town.mara, `/lots/${load}/epcis`);
  expect(await eventsOf(town.mara, `/lots/${heap}/epcis`)).toContainEqual(merge);
});

test('EPCIS uses GS1’s words as GS1 defines them, and says where the material is', async () => {
  const { kim, does, place } = town;
  const lot = await town.lot(await town.material('Slag'), 100);
  const writesOff = (how: object) => does(kim, `POST /lots/${lot}/write-offs`, { quantity: kg(10), ...how });
  await does(kim, `POST /lots/${lot}/moves`, { place });
  await writesOff({ cause: 'used' });
  await writesOff({ cause: 'disposed', operation: 'R5' });
  await writesOff({ cause: 'disposed', operation: 'D10' });
  await writesOff({ cause: 'lost', reason: 'Rain' });
  await does(kim, `POST /lots/${lot}/write-offs`, { cause: 'taken', reason: 'The gate was open.' });
  await does(kim, `POST /lots/${lot}/recoveries`, {});
  const events = await eventsOf(town.mara, `/lots/${lot}/epcis`);
  const inTheYard = { id: `urn:uuid:${place}` };
  expect(events.map(({ bizStep, disposition, bizLocation }) => [bizStep, disposition, bizLocation])).toEqual([
    ['collecting', undefined, { id: expect.stringMatching(/^urn:uuid:/) }],
    ['storing', undefined, inTheYard],
    ['other', undefined, undefined],
    ['other', undefined, undefined],
    ['destroying', undefined, undefined],
    ['other', undefined, undefined],
    ['other', 'stolen', undefined],
    ['receiving', 'available', inTheYard],
  ]);
  expect(events[0]).toHaveProperty(['biolithic:location'], 'East yard');
  const steps = (await eventsOf(town.mara, `/lots/${boards}/epcis`)).map(({ bizStep }) => bizStep);
  expect(steps).toEqual(['commissioning', 'commissioning', 'commissioning', 'other', 'accepting']);
});
