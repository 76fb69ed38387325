// `/series` and the JSON of `/dashboard`, in a town that takes in glass in March and votes to keep it in April.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Dashboard } from '#chronicle/dashboards';
import type { SeriesRow } from '#chronicle/dashboards/series.queries.ts';
import { journey } from '../../support/journey.ts';
import type { Somebody } from '../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

journey();

const ANYBODY = { id: '', token: undefined };
const SPRING = 'from=2147-03-01&to=2147-05-31';
let town: TownWithYard;
let glass: string, oil: string, beforeCorrection: number;

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, rana, meridian, community, place, does, makes, tries } = town;
  [glass, oil] = [await town.material('Glass'), await town.material('Oil')];
  const heap = await town.lot(glass, 1000);
  await town.lot(oil, 0, { quantity: { amount: '0.2', unit: 'MTQ' }, method: 'estimated' });
  const sale = { to: await town.party('external', 'Glassworks'), passes: 'ownership-and-custody', quantity: kg(300) };
  await does(kim, `POST /lots/${heap}/handovers`, sale);
  await town.passes({ days: 31 });
  // Lisbon is an hour ahead of UTC by now, so the second load came on 1 April.
  const load = { material: glass, owner: community, custodian: community, place, provenance: 'Door to door' };
  const late = await makes(kim, 'POST /intakes', { ...load, quantity: kg(210), occurredAt: '2147-03-31T22:30:00Z' });
  await does(kim, 'POST /intakes', { ...load, quantity: kg('0.5'), occurredAt: '2147-03-31T23:30:00Z' });
  const keep = { kind: 'untouchable', id: 'keep', materials: [glass], parties: 'all-external' };
  await town.enacts('glass-stays', [keep]);
  beforeCorrection = await town.head();
  await does(kim, `POST /lots/${late}/corrections`, { quantity: kg(200) });
  const headers = { 'biolithic-on-behalf-of': meridian };
  for (const purpose of ['Bottles', 'Jars'])
    await tries(rana, 'POST /requests', { party: meridian, lot: heap, purpose }, { headers });
  await tries(kim, `POST /lots/${heap}/offers`, { ...sale, to: meridian });
});
afterAll(() => town.close());

const rowsOf = async (query: string, who: Somebody = town.mara) =>
  (await town.reads<{ rows: SeriesRow[] }>(who, `/series?${query}`)).rows;
const amountsOf = async (query: string, who?: Somebody) => (await rowsOf(query, who)).map(({ amount }) => amount);
const dashboardOf = (query: string, who: Somebody = town.mara) => town.reads<Dashboard>(who, `/dashboard?${query}`);

describe('a series', () => {
  test('counts a late load and its correction on the load’s local day, and gives zero for an empty interval', async () => {
    const row = { group: glass, name: 'Glass', unit: 'KGM' };
    expect(await rowsOf(`measure=takenIn&by=material&material=${glass}&from=2147-02-01`)).toEqual([
      { start: '2147-02-01', ...row, amount: '0' },
      { start: '2147-03-01', ...row, amount: '1200' },
      { start: '2147-04-01', ...row, amount: '0.5' },
    ]);
  });

  test('as of an earlier moment, has the figures that were known then', async () => {
    const asked = `measure=takenIn&material=${glass}&${SPRING}&asOf=${beforeCorrection}`;
    expect(await amountsOf(asked)).toEqual(['1210', '0.5']);
  });

  test('never adds litres to kilograms', async () => {
    const rows = await rowsOf(`measure=inStock&step=year&${SPRING}`);
    expect(rows.map(({ amount, unit }) => `${amount} ${unit}`)).toEqual(['900.5 KGM', '200 LTR']);
  });

  test('can be limited to one unit, even a unit with no stock', async () => {
    for (const [unit, amount] of Object.entries({ KGM: '900.5', LTR: '200', H87: '0' }))
      expect(await rowsOf(`measure=inStock&step=year&unit=${unit}&${SPRING}`)).toMatchObject([{ amount, unit }]);
  });

  test('covers all time if it is asked to', async () => {
    for (const measure of ['inStock&unit=LTR', 'siphonAttempts', 'votes']) {
      const amounts = await amountsOf(`measure=${measure}&step=year&from=1000-01-01&to=9999-12-31`);
      expect([amounts.length, amounts.findIndex((amount) => amount !== '0')]).toEqual([1148, 1147]);
    }
  });

  test('reads timestamps as local days, and starts its first interval at the start of the period', async () => {
    const rows = await rowsOf(`measure=takenIn&step=week&from=2147-03-31T23:10:00.000Z&to=2147-04-02T12:00:00+01:00`);
    expect(rows[0]).toMatchObject({ start: '2147-04-01', amount: '0.5' });
  });

  test('covers the last twelve months by default', async () => {
    const starts = (await rowsOf('measure=votes')).map(({ start }) => start);
    expect([starts.length, starts[0], starts.at(-1)]).toEqual([12, '2146-05-01', '2147-04-01']);
  });

  test('names the buyer and the protocol, and keeps our own blocked offers apart from siphon attempts', async () => {
    const told = async (query: string) =>
      (await rowsOf(`${query}&step=year&${SPRING}`)).map(({ name, amount }) => `${name}: ${amount}`);
    expect(await told('measure=wentOut&by=party')).toEqual(['Glassworks: 300']);
    expect(await told('measure=siphonAttempts&by=protocol')).toEqual(['glass-stays: 2']);
    expect(await told(`measure=blockedOffers&by=material&party=${town.meridian}`)).toEqual(['Glass: 1']);
    expect(await told(`measure=siphonAttempts&by=party&material=${oil}`)).toEqual([]);
  });

  test('that is too long is refused, with a step size that would fit', async () => {
    const asked = 'GET /series?measure=takenIn&by=material&from=2130-01-01&to=2147-12-31&step=';
    const { body } = await town.refuses('SeriesTooLong', town.mara, `${asked}day`);
    expect(body['details']).toMatchObject({ stepThatFits: 'week' });
    await town.does(town.mara, `${asked}week`);
  });

  test.each([
    ['MalformedRequest', '/series'],
    ['MalformedRequest', '/series?measure=takenIn&from=2147-01-01&from=2147-02-01'],
    ['MeasureNotKeptThatWay', '/series?measure=votes&by=material'],
    ['MeasureNotKeptThatWay', '/series?measure=takenIn&protocol=glass-stays'],
    ['MeasureNotKeptThatWay', '/series?measure=votes&unit=KGM'],
    ['UnknownFilter', '/series?measure=takenIn&material=glas'],
    ['InvalidDay', '/series?measure=takenIn&from=2147-02-30'],
    ['InvalidDay', '/dashboard?to=01/03/2147'],
    ['InvalidDay', '/dashboard?to=9999-12-31T23:59:59-12:00'],
    ['PeriodEndsBeforeStart', '/dashboard?from=2147-03-02&to=2147-03-01'],
    ['TooManyYears', '/dashboard?from=1147-03-01'],
    ['TooManyYears', '/dashboard?from=1000-01-01'],
    ['TooManyYears', '/dashboard?from=2147-03-01&to=9999-12-31'],
  ])('a mistake is refused as %s: %s', async (name, path) => {
    const { status } = await town.refuses(name, town.mara, `GET ${path}`);
    expect(status).toBeLessThan(500);
  });
});

describe('the dashboard', () => {
  test('has the same figures as the series, plus what was kept, who holds it and what protects it', async () => {
    const { custody, protocols, siphonAttempts, votes } = await dashboardOf(SPRING);
    expect(custody).toMatchObject({ takenIn: '1200.5', wentOut: '300', inStock: '900.5', keptHere: 0.7501 });
    expect(custody?.materials).toMatchObject([
      { name: 'Glass', holders: { community: '900.5', members: '0', outsiders: '0' }, protectedBy: ['glass-stays'] },
      { name: 'Oil', unit: 'LTR', inStock: '200', protectedBy: [] },
    ]);
    expect(protocols).toMatchObject([{ key: 'glass-stays', state: 'in-force', refusals: 2, blockedOffers: 1 }]);
    expect(siphonAttempts).toMatchObject({ count: 2, parties: [{ name: 'Meridian', count: 2 }] });
    expect(votes).toMatchObject({ votes: 1, voted: 3, eligible: 6, turnout: 0.5 });
  });

  test('compares with the previous period only if the community existed then, and this period has no future days', async () => {
    expect((await dashboardOf('from=2147-03-01&to=2147-03-31')).custody?.before).toBeNull();
    expect((await dashboardOf('from=2147-04-01&to=2147-04-30')).custody?.before).toBeNull();
    const { custody } = await dashboardOf('from=2147-04-01&to=2147-04-01');
    expect(custody?.before).toEqual({ from: '2147-03-31', to: '2147-03-31', takenIn: '200' });
    expect(custody).toMatchObject({ stockAtStart: '900', takenIn: '0.5', inStock: '900.5' });
  });

  test('for a past period shows no later protocol and no holders, and gives no percentage of zero', async () => {
    const { custody, protocols } = await dashboardOf('from=2147-03-02&to=2147-03-30');
    expect(protocols).toEqual([]);
    expect(custody).toMatchObject({ keptHere: null, materials: [{ holders: null }, { holders: null }] });
  });
});

describe('a visitor', () => {
  test('sees totals and votes while the charter publishes them, but nothing by party', async () => {
    expect(await amountsOf(`measure=wentOut&${SPRING}`, ANYBODY)).toEqual(['300', '0']);
    expect(await amountsOf(`measure=votes&${SPRING}`, ANYBODY)).toEqual(['0', '1']);
    for (const query of ['wentOut&by=party', `siphonAttempts&party=${town.meridian}`, 'stolen', 'sabotageReports'])
      await town.refuses('FigureNotPublic', ANYBODY, `GET /series?measure=${query}`);
    const shown = await dashboardOf(SPRING, ANYBODY);
    expect(shown).toMatchObject({ custody: { inStock: '900.5', stolen: null }, sabotageReports: null });
    expect(JSON.stringify(shown)).not.toContain(town.meridian);
  });

  test('sees only the protocols once the charter withholds the rest, even for past moments', async () => {
    const rules = { privateDecisions: true, publicity: { totals: false, names: false, pictures: false } };
    const asOf = await town.head();
    const proposal = await town.proposal('oil-stays', [
      { kind: 'untouchable', id: 'keep', materials: [oil], parties: 'all-external' },
    ]);
    await town.decides({ kind: 'change-rules', rules });
    for (const measure of ['takenIn', 'siphonAttempts', 'turnout'])
      await town.refuses('FigureNotPublic', ANYBODY, `GET /series?measure=${measure}&asOf=${asOf}`);
    const shown = await dashboardOf(`${SPRING}&asOf=${asOf + 5}`, ANYBODY);
    expect(shown).toMatchObject({ custody: null, siphonAttempts: null, blockedOffers: null, votes: null });
    expect(shown.protocols).toMatchObject([{ key: 'glass-stays', refusals: null, phases: [{ kind: 'in-force' }] }]);
    expect(JSON.stringify(await dashboardOf(`${SPRING}&asOf=${asOf + 5}`))).toContain(proposal);
  });
});

test('the step size suggested for an overlong series fits, even if a material has run out', async () => {
  const wax = await town.material('Wax');
  const { kim, community, place } = town;
  const load = { material: wax, owner: community, custodian: community, place, provenance: 'Quay', quantity: kg(5) };
  const lot = await town.makes(kim, 'POST /intakes', { ...load, occurredAt: '2147-03-03T12:00:00Z' });
  const to = await town.party('external', 'Chandler');
  const sale = { to, passes: 'ownership-and-custody', occurredAt: '2147-03-20T12:00:00Z' };
  await town.does(kim, `POST /lots/${lot}/handovers`, sale);
  // About 4,200 weeks: glass and oil alone would fit.
  const asked = 'GET /series?measure=inStock&by=material&from=2068-01-01&to=2147-12-31&step=';
  const { body } = await town.refuses('SeriesTooLong', town.mara, `${asked}day`);
  expect(body['details']).toMatchObject({ stepThatFits: 'month' });
  await town.refuses('SeriesTooLong', town.mara, `${asked}week`);
  await town.does(town.mara, `${asked}month`);
});

test('a blocked offer to a facility is listed under the community, because a facility is not an outside party', async () => {
  const { kim, mara, loom } = town;
  const flax = await town.material('Flax');
  const lot = await town.lot(flax, 10);
  await town.enacts('flax-stays', [{ kind: 'untouchable', id: 'keep', materials: [flax], parties: [loom] }]);
  await town.tries(kim, `POST /lots/${lot}/offers`, { to: loom, passes: 'ownership-and-custody' });
  const { name } = await town.reads<{ name: string }>(mara, '/community');
  const rows = await rowsOf(`measure=blockedOffers&by=party&material=${flax}&step=year&${SPRING}`);
  expect(rows).toMatchObject([{ group: 'community', name, amount: '1' }]);
});
