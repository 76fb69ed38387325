// One random history, read in every place and by every kind of reader. Each figure must be the one that the lots give.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Dashboard } from '#chronicle/dashboards';
import type { HeldLot } from '#custody';
import { addDays, ALL_TIME, dayOf, isInPeriod, msOf, type Period, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { expectedFigures, listStockEffects } from '../../custody/ledger/figures-model.ts';
import { foldInto, randomActs } from '../../custody/random-acts.ts';
import { journey } from '../../support/journey.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import * as places from './places.ts';

journey();

const ZONE = 'Europe/Lisbon';
const SALE = { passes: 'ownership-and-custody' };
const PUBLIC = ['takenIn', 'received', 'made', 'passedOn', 'inStock'];
const pieces = (amount: number) => ({ quantity: { amount: String(amount), unit: 'H87' } });

/** A moment of the history, with what was published then. */
interface Moment {
  readonly position: number;
  readonly day: string;
  readonly story: string;
  readonly reports: readonly (Period & { readonly id: string })[];
}

let town: TownWithYard & { readonly dealer: string };
let readKey: string, screenLink: string;
const codes: Record<string, string> = {};
const history = [] as Recorded[];
const lots = new Map<string, HeldLot>();
const moments = [] as Moment[];

function follow(): void {
  const stored = town.service.service.stores.log.readAll(history.at(-1)?.position ?? 0);
  for (const event of stored.flatMap((one) => toRecordedEvent(catalogue, one) ?? [])) {
    history.push(event);
    foldInto(lots, event);
  }
}

/** Chance seldom brings gifts, landfill, pieces, refusals, or a theft that comes back after its period. */
async function playRareActs([a = 0, b = 0]: readonly number[], amount: number): Promise<string> {
  const { kim, rana, dealer, meridian, community, place, does, tries } = town;
  const gift = await town.lot(codes['Silk']!, 300 + (a % 900), { owner: dealer, custodian: dealer });
  await does(kim, `POST /lots/${gift}/handovers`, { ...SALE, to: community, place });
  for (const how of [
    { cause: 'disposed', operation: 'D1' },
    { cause: 'lost', reason: 'Blown away' },
  ])
    await does(kim, `POST /lots/${gift}/write-offs`, { ...how, quantity: kg(1 + (b % 90)) });
  const bicycles = await town.lot(codes['Bicycles']!, 0, { ...pieces(4 + (a % 3)), method: 'counted' });
  await does(kim, `POST /lots/${bicycles}/handovers`, { ...SALE, to: dealer, ...pieces(1 + (b % 3)) });
  const copper = await town.lot(codes['Copper']!, 50);
  await tries(kim, `POST /lots/${copper}/handovers`, { ...SALE, to: dealer });
  if (b % 2 === 0) await tries(rana, 'POST /requests', { party: meridian, lot: copper, purpose: 'Cables' });
  const stolen = await town.lot(codes['Glass']!, amount);
  await does(kim, `POST /lots/${stolen}/write-offs`, { cause: 'taken', reason: 'A cut fence' });
  return stolen;
}

/** Publishes a story that quotes every total, and reports on two periods that are over. */
async function publish(since: string, [a = 0, b = 0]: readonly number[]): Promise<Moment> {
  const { zara, makes, does } = town;
  const story = await makes(zara, 'POST /stories', { title: 'Figures', text: 'So far.' });
  // The position is of today, so every day of the reports has begun as of it.
  const position = await town.passes({});
  const day = dayOf(msOf(town.in({})), ZONE);
  const totals = [
    { subject: 'keptFromOutsiders' },
    ...PUBLIC.flatMap((subject) => [{ subject }, { subject, material: codes['Bicycles'], unit: 'H87' }]),
  ];
  for (const total of totals)
    await does(zara, `POST /stories/${story}/draft/quotes`, { kind: 'total', ...total, position });
  await does(zara, `POST /stories/${story}/publication`, {});
  const to = addDays(day, -1 - (a % 9));
  const reports = [];
  for (const period of [
    { from: since, to: addDays(day, -1) },
    { from: addDays(to, -(b % 60)), to },
  ])
    reports.push({ ...period, id: await makes(zara, 'POST /documentaries', { title: 'Report', ...period }) });
  return { position, day, story, reports };
}

beforeAll(async () => {
  const opened = await openTownWithYard();
  town = Object.assign(opened, { dealer: await opened.party('external', 'Dealer') });
  const { zara, kim } = town;
  for (const person of [...town.founders, kim, town.lee, town.mara, town.rana])
    Object.assign(person, await town.service.service.issuer?.mint(person.id, randomUUID(), town.in({ days: 365 })));
  for (const name of ['Silk', 'Glass', 'Copper', 'Bicycles']) codes[name] = await town.material(name);
  const secretOf = async (kind: string) =>
    String((await town.does(zara, 'POST /access-keys', { kind, name: kind })).body['secret']);
  [readKey, screenLink] = [await secretOf('read'), await secretOf('screen')];
  await town.enacts('copper', [
    { kind: 'untouchable', id: 'keep', materials: [codes['Copper']], parties: 'all-external' },
  ]);
  const materials = [codes['Silk']!, codes['Glass']!];
  await town.lot(materials[0]!, 1000, { custodian: town.loom });
  const throws = await fc.sample(fc.array(fc.noBias(fc.nat()), { minLength: 42, maxLength: 42 }), {
    seed: SEED,
    numRuns: 360,
  });
  // Each theft is smaller than the one before, so that more comes back in a period than is stolen in it.
  const stolenAmount = (turn: number) => 9000 - turn * 25;
  let stolen = '';
  let since = '2147-03-01';
  for (const [turn, [first = 0, ...dice]] of throws.entries()) {
    if (turn % 120 === 0 && stolen)
      await town.does(kim, `POST /lots/${stolen}/recoveries`, { quantity: kg(stolenAmount(turn - 30)) });
    if (turn % 120 === 90) stolen = await playRareActs(dice, stolenAmount(turn));
    follow();
    const usable = [...lots.values()].filter(({ material }) => materials.includes(material));
    const known = history.filter(({ data }) => (data as { lot?: string }).lot !== stolen);
    const acts = Object.values(
      randomActs(
        town,
        materials,
        known,
        usable.filter(({ lot }) => lot !== stolen),
        dice,
      ),
    );
    const [who, request, body] = acts[first % acts.length]!;
    await town.tries(who, request, body);
    if (turn % 10 === 9) await town.passes({ hours: 25 + (first % 100) });
    if (turn % 120 !== 119) continue;
    moments.push(await publish(since, dice));
    since = moments.at(-1)!.day;
  }
  follow();
});
afterAll(() => town.close());

/** What a figure must be, worked out from the events alone. */
function createModel(position: number) {
  const past = history.filter((event) => event.position <= position);
  const effects = listStockEffects(past, [town.meridian, town.dealer], ZONE);
  const refusals = past.filter(({ type }) => type === 'SiphonAttempted' || type === 'OfferDenied');
  return ({ measure, material, unit = 'KGM' }: places.Sighting, period: Period): number => {
    const figures = expectedFigures(effects, period);
    const of = (name: string, each = (amount: number) => amount): number =>
      (material ? [codes[material]] : Object.values(codes))
        .map((code) => each(Number(figures[`${code} ${unit} ${name}`] ?? 0n) / 1e9))
        .reduce((sum, one) => sum + one);
    const incoming = of('takenIn') + of('received');
    const derived: Record<string, number> = {
      keptFromOutsiders: refusals.filter(({ time }) => isInPeriod(dayOf(time, ZONE), period)).length,
      keptHere: 1 - (of('passedOn') + of('disposed') + of('lostOrStolen')) / incoming,
      diverted: 1 - (of('destroyed') + of('lostOrStolen')) / incoming,
      divertedAmount: incoming - of('destroyed') - of('lostOrStolen'),
      stolen: of('stolen', (amount) => Math.max(amount, 0)),
      cameBack: of('stolen', (amount) => Math.max(-amount, 0)),
      stocked: of('inStock') - of('stockAtStart'),
      stolenLessBack: of('stolen'),
      others: of('found') - of('used') - of('disposed') - of('lostOrStolen'),
    };
    return derived[measure] ?? of(measure);
  };
}

type Reader = 'member' | 'visitor' | 'key';

async function fetchAs(reader: Reader, path: string, accept = '*/*'): Promise<Response> {
  const token = { member: town.mara.token, visitor: undefined, key: readKey }[reader];
  const headers = { accept, 'accept-language': 'en', ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(town.url + path, { headers });
  if (!response.ok) throw new Error(`${reader} at ${path}: ${response.status}`);
  return response;
}

const pageAs = async (reader: Reader, path: string) =>
  (await (await fetchAs(reader, path, 'text/html')).text()).replaceAll('\u00A0', ' ');
const jsonAs = async <T>(reader: Reader, path: string) => (await (await fetchAs(reader, path)).json()) as T;
const fileAs = async (reader: Reader, path: string) => Buffer.from(await (await fetchAs(reader, path)).arrayBuffer());

type Seen = readonly [place: string, period: Period, sightings: readonly places.Sighting[]];

async function* readPeriod(position: number, { id, ...period }: Moment['reports'][number]): AsyncGenerator<Seen> {
  const query = `from=${period.from}&to=${period.to}&asOf=${position}`;
  const { steps } = await jsonAs<Dashboard>('member', `/dashboard?${query}`);
  for (const reader of ['member', 'visitor', 'key'] as const) {
    yield [`JSON, ${reader}`, period, places.inJson(await jsonAs(reader, `/dashboard?${query}`))];
    yield [`workbook, ${reader}`, period, await places.inWorkbook(await fileAs(reader, `/dashboard.xlsx?${query}`))];
    for (const measure of PUBLIC) {
      const { rows } = await jsonAs<{ rows: [] }>(reader, `/series?measure=${measure}&by=material&step=year&${query}`);
      yield [`series, ${reader}`, period, places.inSeries(rows, measure)];
    }
  }
  for (const reader of ['member', 'visitor'] as const) {
    yield [`dashboard, ${reader}`, period, places.onPage(await pageAs(reader, `/dashboard?${query}`), steps)];
    yield [`report, ${reader}`, period, places.onPage(await pageAs(reader, `/documentaries/${id}/report`), steps)];
    yield [`signed report, ${reader}`, period, places.inSignedReport(await fileAs(reader, `/documentaries/${id}/zip`))];
  }
  const embed = await pageAs('visitor', `/embed/custody?${query}`);
  yield ['embedded custody', period, [...places.inHeadline(embed), ...places.inChart(embed, steps)]];
  yield ['embedded protocols', period, places.inProtocolRow(await pageAs('visitor', `/embed/protocols?${query}`))];
}

const last30Days = (today: string): Period => ({ from: addDays(today, -29), to: today });

/** A screen link shows only the present. */
async function readWall(reader: Reader, asOf = ''): Promise<Seen> {
  const { today, recordsFrom: from } = await jsonAs<Dashboard>('member', `/dashboard?${asOf}`);
  const { steps } = await jsonAs<Dashboard>('member', `/dashboard?from=${from}&${asOf}`);
  const wall = await (reader === 'key'
    ? pageAs('visitor', `/?wall&key=${screenLink}`)
    : pageAs(reader, `/?wall&${asOf}`));
  const parts = [
    places.inHeadline(wall),
    places.inChart(wall, steps),
    places.inWallStocks(wall),
    places.inLast30Days(wall, last30Days(today)),
  ];
  return [`wall, ${reader}`, { from, to: today }, parts.flat()];
}

async function* readMoment({ position, story, reports }: Moment): AsyncGenerator<Seen> {
  for (const report of reports) yield* readPeriod(position, report);
  for (const reader of ['member', 'visitor'] as const) yield await readWall(reader, `asOf=${position}`);
  const { today } = await jsonAs<Dashboard>('member', `/dashboard?asOf=${position}`);
  const month = last30Days(today);
  if (position === moments.at(-1)?.position) yield await readWall('key');
  yield ['Books', ALL_TIME, places.inBooks(await pageAs('member', `/ledger?asOf=${position}`))];
  yield ['Defence', month, places.inDefenceTiles(await pageAs('member', `/defence?asOf=${position}`), month)];
  for (const reader of ['member', 'visitor'] as const) {
    yield [
      `quotes, ${reader}`,
      ALL_TIME,
      places.inQuotes((await jsonAs<{ quotes: [] }>(reader, `/stories/${story}`)).quotes),
    ];
    yield [`story, ${reader}`, ALL_TIME, places.inQuoteCards(await pageAs(reader, `/stories/${story}`))];
  }
}

/** Compares all that is shown with the model, and gives the measures that each place showed with a value. */
async function compareEverywhere(): Promise<Record<string, string[]>> {
  const wrong = [] as string[];
  const shown = {} as Record<string, string[]>;
  for (const moment of moments) {
    const model = createModel(moment.position);
    for await (const [place, period, sightings] of readMoment(moment)) {
      shown[place] = [
        ...new Set([
          ...(shown[place] ?? []),
          ...sightings.filter(({ value }) => value !== 0).map(({ measure }) => measure),
        ]),
      ];
      for (const one of sightings) {
        const expected = model(one, one.period ?? period);
        const isNegative = ['takenIn', 'received', 'passedOn', 'stolen'].includes(one.measure) && one.value < 0;
        if (isNegative || !(Math.abs(one.value - expected) <= one.slack + 1e-6))
          wrong.push(`${place}, ${period.from} to ${period.to}: ${JSON.stringify(one)} instead of ${expected}`);
      }
    }
  }
  expect(wrong).toEqual([]);
  return shown;
}

describe('a figure has one value wherever it appears', () => {
  const OUTFLOWS = ['disposed', 'lost', 'diverted', 'cameBack'];
  const listPlacesWith = (shown: Record<string, string[]>, measure: string) =>
    Object.keys(shown).filter((place) => shown[place]?.includes(measure));

  test('while the charter publishes only totals', async () => {
    const shown = await compareEverywhere();
    const lacking = Object.keys(shown).filter((place) => !shown[place]?.includes('passedOn'));
    expect(lacking).toEqual(['embedded protocols', 'Defence']);
    expect(listPlacesWith(shown, 'received')).toEqual(listPlacesWith(shown, 'passedOn'));
    expect(listPlacesWith(shown, 'keptFromOutsiders')).toEqual(
      Object.keys(shown).filter((place) => !/workbook|series|custody|Books/.test(place)),
    );
    expect(shown['dashboard, member']).toEqual(expect.arrayContaining(OUTFLOWS));
    expect(
      OUTFLOWS.flatMap((one) => listPlacesWith(shown, one)).filter((place) => /visitor|report|embed/.test(place)),
    ).toEqual([]);
  });

  test('and once it also publishes where material went', async () => {
    await town.decides({ kind: 'change-rules', rules: { publicity: { totals: true, outflows: true } } });
    const shown = await compareEverywhere();
    for (const place of ['dashboard, visitor', 'report, visitor'])
      expect(shown[place]).toEqual(expect.arrayContaining(OUTFLOWS));
    for (const place of ['signed report, visitor', 'workbook, key']) expect(shown[place]).toContain('cameBack');
    expect(shown['workbook, visitor']?.toSorted()).toEqual(shown['workbook, member']?.toSorted());
  });
});
