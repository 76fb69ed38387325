// A keeper takes in files of tickets.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { runtimeRejections } from '#runtime';
import { LiveViews } from '#engine/runtime/views/live-views.ts';
import { browserOf } from '../support/plain-browser.ts';
import { uploadTickets } from '../support/ticket-file.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { hideRows, workbook } from '../support/workbook.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

const upload = (
  lines: readonly string[],
  answers = '',
  headers = {},
  { token }: { token: string | undefined } = town.kim,
) =>
  uploadTickets(
    town.service.url,
    token,
    `place=${town.place}${answers}`,
    ['Ticket;Date;Source;Material;Net kg', ...lines],
    headers,
  );
const lotsOf = async (material: string) =>
  (await town.reads<{ rows: { key: string }[] }>(town.kim, `/lots?material=${material}`)).rows;
const asks = (about: string, ...lines: number[]) => ({
  details: { questions: lines.map((line) => ({ about, line })) },
});

test('tickets become lots in the keeper’s name, and a dry run records nothing', async () => {
  const slate = await town.material('Slate');
  const lines = ['10;4.3.24;Quarry Road;SLATE;ca. 80', 'Total;;;;80'];
  const { log } = town.service.service.stores;
  const { position } = log.head();
  expect(await upload(lines, '', { 'biolithic-dry-run': 'true' })).toMatchObject({
    file: null,
    intakes: [{ lines: [2], material: slate }],
  });
  expect(await lotsOf(slate)).toEqual([]);
  expect(await upload(lines, `&custodian=${town.loom}`)).toMatchObject({
    recorded: 1,
    skipped: [{ reason: 'sum', lines: [3] }],
  });
  expect(await lotsOf(slate)).toMatchObject([
    { amount: '80', method: 'estimated', ticket: '10', custodian: town.loom, place: town.place },
  ]);
  expect(log.readAll(position).find(({ type }) => type.includes('lot-registered'))?.metadata.actor).toBe(town.kim.id);
});

test('last quarter’s tickets count in last quarter, although the town is younger and they are recorded today', async () => {
  const basalt = await town.material('Basalt');
  const marble = await town.material('Marble');
  await upload([
    '901;2146-09-30 23:50;Quarry Road;Basalt;700',
    '902;2146-10-01 00:10;Quarry Road;Basalt;1200',
    '903;2146-11-17;Quarry Road;Marble;850',
    '904;2146-12-31 23:50;Quarry Road;Basalt;2400',
    '905;2147-01-01 00:10;Quarry Road;Marble;900',
  ]);
  const quarter = 'measure=takenIn&from=2146-10-01&to=2146-12-31';
  const { rows } = await town.reads<{ rows: { amount: string }[] }>(
    town.zara,
    `/series?${quarter}&by=material&step=quarter`,
  );
  expect(rows).toHaveLength(2);
  expect(rows).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ start: '2146-10-01', group: basalt, amount: '3600', unit: 'KGM' }),
      expect.objectContaining({ start: '2146-10-01', group: marble, amount: '850', unit: 'KGM' }),
    ]),
  );
  expect(await town.reads(town.zara, `/movements?${quarter}`)).toMatchObject({
    rows: [{ ticket: '904' }, { ticket: '903' }, { ticket: '902' }],
  });
});

test('the keeper says whether a workbook’s hidden rows count, and skipped ones are listed', async () => {
  await town.material('Loam');
  const loads = [40, 90, 25].map((amount) => [7000 + amount, '4.3.24', 'Ott', 'Loam', amount]);
  const file = hideRows(await workbook({ March: [['Ticket', 'Date', 'Source', 'Material', 'Net kg'], ...loads] }), 3);
  const send = (answer: string) =>
    uploadTickets(town.service.url, town.kim.token, `place=${town.place}${answer}`, file);
  expect(await send('')).toMatchObject(asks('hidden', 3));
  expect(await send('&hidden=skip')).toMatchObject({ recorded: 2, skipped: [{ reason: 'hidden', lines: [3] }] });
  expect(await send('&hidden=take')).toMatchObject({ recorded: 1, skipped: [{ reason: 'known', lines: [2, 4] }] });
});

test('a file cannot put the community’s loads at an outside party’s place', async () => {
  await town.material('Flint');
  const place = await town.makes(town.kim, 'POST /places', { name: 'Depot', party: town.meridian });
  const lines = ['Ticket;Date;Source;Material;Net kg', '15;4.3.24;Ott;Flint;5'];
  const answer = await uploadTickets(
    town.service.url,
    town.kim.token,
    `place=${place}&custodian=${town.community}`,
    lines,
  );
  expect(answer).toMatchObject({ name: 'PlaceIsInOtherHands' });
});

test('materials and sources are matched once and remembered', async () => {
  const cork = await town.material('Cork');
  const lines = ['20;4.3.24;WINE CO;Stoppers;5', '21;4.3.24;WINE CO;Fee;1'];
  expect(await upload(lines)).toMatchObject({
    name: 'TicketFileUnclear',
    details: { questions: [{ text: 'Stoppers' }, { text: 'Fee' }] },
  });
  await upload(lines, `&material=Stoppers=${cork}&material=Fee=-&source=WINE CO=The winery`);
  await upload(['22;5.3.24;Wine Co.;stoppers;6']);
  expect(await lotsOf(cork)).toMatchObject([{ provenance: 'The winery' }, { provenance: 'The winery' }]);
});

test('a waste code matches as long as only one material has it', async () => {
  await town.does(town.kim, 'POST /materials', { material: 'tiles', name: 'Tiles', wasteCode: '170103' });
  expect(await upload(['30;4.3.24;Ott;17 01 03;5'])).toMatchObject({ recorded: 1 });
  await town.does(town.kim, 'POST /materials', { material: 'basins', name: 'Basins', wasteCode: '170103' });
  expect(await upload(['31;4.3.24;Ott;17 01 03;5'])).toMatchObject({ name: 'TicketFileUnclear' });
});

test('an overlapping file adds only what is new, and says what has changed', async () => {
  const clay = await town.material('Clay');
  await upload(['040;4.3.24;Ott;Clay;5', '41;4.3.24;Ott;Clay;6', '42;4.3.24;Ott;Clay;7']);
  const lines = ['40;2024-03-04;Ott;Clay;5', '41;4.3.24;Ott;Clay;60', '42;4.3.24;Ott;Clay;-7', '43;4.3.24;Ott;Clay;8'];
  expect(await upload(lines)).toMatchObject(asks('lookalikes', 3));
  expect(await upload(lines, '&lookalikes=same')).toMatchObject({
    skipped: [
      { reason: 'changed', lines: [3] },
      { reason: 'cancelled-since', lines: [4] },
      { reason: 'known', lines: [2] },
    ],
  });
  expect(await lotsOf(clay)).toHaveLength(4);
});

test('two weighbridges can use the same numbers, and each ticket counts once', async () => {
  const lime = await town.material('Lime');
  const east = [
    '1;6.3.24 08:00;Ott;Lime;5',
    '2;6.3.24 09:00;Ott;Lime;6',
    '3;6.3.24 10:00;Ott;Lime;7',
    '4;6.3.24;Ott;Lime;8',
  ];
  const west = ['1;6.3.24 08:30;Ott;Lime;5', '2;6.3.24 09:00;Roe;Lime;6', '3;6.3.24 10:00;Ott;Lime;9'];
  await upload(east);
  expect(await upload(west)).toMatchObject(asks('lookalikes', 2, 3, 4));
  expect(await upload(west, '&lookalikes=separate')).toMatchObject({ recorded: 3 });
  for (const file of [east, west])
    expect(await upload(file, '&lookalikes=separate')).toMatchObject({ recorded: 0, skipped: [{ reason: 'known' }] });
  const later = await upload(['3;6.3.24 10:00;Ott;Lime;90', '4;6.3.24;Roe;Lime;2'], '&lookalikes=separate&except=2');
  expect(later).toMatchObject({ recorded: 1, skipped: [{ reason: 'changed', lines: [2] }] });
  expect(await lotsOf(lime)).toHaveLength(8);
});

test('the keeper is asked whether a column holds ticket or row numbers, and changing the answer duplicates nothing', async () => {
  const peat = await town.material('Peat');
  const send = (amounts: readonly number[], answers = '') => {
    const lines = [
      'No.;Date;Source;Material;Net kg',
      ...amounts.map((amount, row) => `${row + 1};7.3.24;Ott;Peat;${amount}`),
    ];
    return uploadTickets(town.service.url, town.kim.token, `place=${town.place}${answers}`, lines);
  };
  expect(await send([5, 6])).toMatchObject(asks('numbers', 2));
  await send([5, 6], '&numbers=rows');
  await send([6, 7], '&numbers=rows&lookalikes=separate');
  expect(await send([6, 7], '&numbers=tickets')).toMatchObject(asks('lookalikes', 2, 3));
  expect(await lotsOf(peat)).toMatchObject(['5', '6', '7'].map((amount) => ({ amount, ticket: null })));
});

test('the keeper is asked about an unnumbered load that differs from an earlier one only in its source', async () => {
  await town.material('Flax');
  await upload([';7.3.24 08:10;Mill Ln;Flax;5']);
  expect(await upload([';7.3.24 08:10;Mill Lane;Flax;5'])).toMatchObject(asks('lookalikes', 2));
});

test.each(['1.3.24 10:15', '1.3.24'])('an edited line of %s is asked about, and not taken in twice', async (when) => {
  const material = await town.material();
  const sheet = (...amounts: number[]) => amounts.map((amount) => `;${when};Kiln Road;${material};${amount}`);
  await upload(sheet(40, 90));
  const loads = { inFile: { quantity: kg(95) }, onRecord: { quantity: kg(90) } };
  expect(await upload(sheet(95, 40))).toMatchObject({
    details: { questions: [{ about: 'lookalikes', line: 2, loads }] },
  });
  const { recorded, skipped } = await upload(sheet(95, 40), '&lookalikes=same');
  expect(recorded).toBe(0);
  expect(skipped).toContainEqual({ reason: 'changed', lines: [2] });
  expect(await upload(sheet(95, 40), '&lookalikes=separate')).toMatchObject({ recorded: 1 });
  expect(await upload(sheet(20, 95, 40, 90))).toMatchObject({ recorded: 1 });
  expect(await lotsOf(material)).toHaveLength(4);
});

test('loads go into an existing or a new heap, and each can still be corrected', async () => {
  const grit = await town.material('Grit');
  const bark = await town.material('Bark');
  await upload([';7.3.24;Ott;Grit;100']);
  const heap = (await lotsOf(grit))[0]?.key;
  const lines = [';8.3.24;Ott;Grit;10', ';8.3.24;Ott;Bark;20', ';8.3.24;Ott;Grit;30', ';8.3.24;Ott;Bark;40'];
  expect(await upload(lines, `&heap=${bark}=${heap}`)).toMatchObject({ name: 'LotsDoNotMix' });
  expect(await upload(lines, `&heap=${bark}=${town.place}`)).toMatchObject({ name: 'NoSuchLot' });
  const { file } = await upload(lines, `&heap=${grit}=${heap}&heap=${bark}=new`);
  expect([await lotsOf(grit), await lotsOf(bark)]).toMatchObject([[{ key: heap, amount: '140' }], [{ amount: '60' }]]);
  const { rows } = await town.reads<{ rows: { key: string }[] }>(town.kim, `/ticket-files/${file as string}/tickets`);
  for (const { key } of rows) await town.does(town.kim, `POST /lots/${key}/corrections`, { quantity: kg(1) });
  expect([await lotsOf(grit), await lotsOf(bark)]).toMatchObject([[{ amount: '102' }], [{ amount: '2' }]]);
});

test.each<[string, (heap: string, material: string) => Promise<unknown>]>([
  ['offered', (heap) => town.does(town.kim, `POST /lots/${heap}/offers`, { to: town.mara.id, passes: 'custody' })],
  ['packed', (heap) => town.does(town.kim, 'POST /containers', { name: 'Skip', place: town.place, lots: [heap] })],
  [
    'merged',
    async (heap, material) => town.does(town.kim, `POST /lots/${await town.lot(material, 1)}/merges`, { lots: [heap] }),
  ],
])('loads stay separate lots if their heap has been %s', async (_, change) => {
  const material = await town.material();
  const load = (amount: number) => `;9.3.24;Ott;${material};${amount}`;
  await upload([`;8.3.24;Ott;${material};100`]);
  const heap = (await lotsOf(material))[0]?.key ?? '';
  await change(heap, material);
  expect(await upload([load(5), load(6)], `&heap=${material}=${heap}`)).toMatchObject({ recorded: 2, keptApart: 2 });
  expect(await lotsOf(material)).toHaveLength(3);
});

test('identical loads without numbers stay separate, and are not duplicated when two keepers upload them at once', async () => {
  const straw = await town.material('Straw');
  const bale = ';4.3.24;Ott;Straw;20';
  await Promise.all([upload([bale, bale]), upload([bale, bale], '', {}, town.lee)]);
  expect(await lotsOf(straw)).toHaveLength(2);
  expect(await upload([bale, bale, bale])).toMatchObject({ recorded: 1 });
});

test('a ticket that was typed in by hand is not taken in again', async () => {
  await town.lot(await town.material('Wool'), 9, { ticket: '50' });
  expect(await upload([`50;${town.in({})};Ott;Wool;9`])).toMatchObject({
    recorded: 0,
    skipped: [{ reason: 'known' }],
  });
});

test('a ticket that was typed in with another amount is pointed out, and not taken in again', async () => {
  await town.lot(await town.material('Mohair'), 90, { ticket: '51' });
  const lines = [`51;${town.in({})};Ott;Mohair;9`];
  expect(await upload(lines)).toMatchObject(asks('lookalikes', 2));
  expect(await upload(lines, '&lookalikes=same')).toMatchObject({ recorded: 0, skipped: [{ reason: 'changed' }] });
});

test('one invalid or implausible line blocks the whole file', async () => {
  const sand = await town.material('Sand');
  const lines = ['60;4.3.24;Ott;Sand;900', '61;4.3.24;Ott;Sand;41000'];
  expect(await upload([...lines, '62;4.3.2999;Ott;Sand;5'])).toMatchObject({
    details: { faults: [{ line: 4, fault: 'future' }] },
  });
  expect(await upload(lines)).toMatchObject({ details: { questions: [{ about: 'confirmed', line: 3 }] } });
  expect(await lotsOf(sand)).toEqual([]);
  expect(await upload(lines, '&confirmed=true')).toMatchObject({ recorded: 2 });
});

test('one load that a protocol forbids blocks the whole file', async () => {
  const reed = await town.material('Reed');
  const silk = await town.material('Silk');
  await town.enacts('silk-stays', [{ id: 'stays', kind: 'untouchable', materials: [silk], parties: 'all-external' }]);
  const refusal = await upload(['70;4.3.24;Ott;Reed;5', '71;4.3.24;Ott;Silk;5'], `&owner=${town.meridian}`);
  expect(refusal).toMatchObject({ name: 'DeniedByProtocol', details: { line: 3 } });
  expect(await lotsOf(reed)).toEqual([]);
});

test('a resent upload gets the same answer, and its key cannot be used for another file', async () => {
  await town.material('Hemp');
  const send = (ticket: number) => upload([`${ticket};4.3.24;Ott;Hemp;5`], '', { 'idempotency-key': 'hemp' });
  const [first, second] = await Promise.all([send(80), send(80)]);
  expect(first).toMatchObject({ recorded: 1 });
  expect([second, await send(80)]).toEqual([first, first]);
  expect(await send(81)).toMatchObject({ name: 'IdempotencyKeyReused' });
});

test('an API client is asked about unclear columns, and its answers are remembered once the file is recorded', async () => {
  const jute = await town.material('Jute');
  const send = (lines: readonly string[], answers = '', headers = {}) =>
    uploadTickets(
      town.service.url,
      town.kim.token,
      `place=${town.place}${answers}`,
      ['Slip;Date;Source;Material;Net kg;Deal', ...lines],
      headers,
    );
  const lines = ['85;4.3.24;Ott;Jute;5;Buy', '86;4.3.24;Ott;Jute;6;Sale', 'Total;;;;70;'];
  const answers = '&column=Slip=ticket&lines=Deal=Buy=take&lines=Deal=Sale=skip';
  expect(await send(lines, answers, { 'biolithic-dry-run': 'true' })).toMatchObject({ columns: { length: 6 } });
  expect(await send(lines)).toMatchObject(asks('column', 1));
  expect(await send(lines, answers)).toMatchObject({ recorded: 1, partsLeft: 0, wrongSums: [{ line: 4 }] });
  await send(['87;4.3.24;Ott;Jute;7;Sale', '88;4.3.24;Ott;Jute;8;Buy']);
  expect(await lotsOf(jute)).toMatchObject([{ ticket: '85' }, { ticket: '88' }]);
});

test('an API client can opt in to being asked whether a later count included a load', async () => {
  const kapok = await town.material('Kapok');
  await upload([';1.2.24;Ott;Kapok;1000']);
  const heap = (await lotsOf(kapok))[0]?.key ?? '';
  await town.does(town.kim, 'POST /counts', { place: town.place, lots: [{ lot: heap, quantity: kg(1010) }] });
  const send = (inCount: string) => upload([';2.2.24;Ott;Kapok;30'], `&heap=${kapok}=${heap}&inCount=${inCount}`);
  expect(await send('ask')).toMatchObject(asks('inCount', 2));
  await send(`${heap}=yes`);
  expect(await lotsOf(kapok)).toMatchObject([{ amount: '1010' }]);
});

test('a recorded file is reported as recorded, even while the views lag behind', async () => {
  await town.material('Sisal');
  const send = () => upload(['89;4.3.24;Ott;Sisal;5'], '', { 'idempotency-key': 'sisal' });
  const { file } = await send();
  const browser = await browserOf(town.service, town.kim.id);
  const { read } = LiveViews.prototype;
  LiveViews.prototype.read = function (this: LiveViews, view, at) {
    return view.name === 'ticket-files' ? Promise.reject(runtimeRejections.ViewLagging()) : read.bind(this)(view, at);
  };
  const [again, page] = await Promise.all([send(), browser.open(`/ticket-files/${file as string}/tickets`)]).finally(
    () => {
      LiveViews.prototype.read = read;
    },
  );
  expect(again).toMatchObject({ file, recorded: 1 });
  expect(page).toMatchObject({ status: 200, text: expect.stringContaining('1 of 1 loads are on record.') });
});

test('only keepers take in files, and only members see them', async () => {
  const lines = [`90;4.3.24;Ott;${await town.material()};5`];
  expect(await upload(lines, '', {}, town.mara)).toMatchObject({ name: 'MayNotTakeInFile' });
  const path = `GET /ticket-files/${(await upload(lines))['file'] as string}/tickets`;
  expect([(await town.tries(town.mara, path)).status, (await town.tries(town.rana, path)).status]).toEqual([200, 404]);
  expect(await town.reads(town.rana, '/ticket-files')).toMatchObject({ rows: [] });
});
