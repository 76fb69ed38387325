// What a funder reads, in a town that is founded on 1 March 2147, protects its glass in May, and lives to July 2148.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Dashboard } from '#chronicle/dashboards';
import { journey } from '../../support/journey.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

journey();

const ANYBODY = { id: '', token: undefined };
const SALE = { passes: 'ownership-and-custody' };
const MARCH = '/dashboard?from=2147-03-01&to=2147-03-31';
const APRIL = '/dashboard?from=2147-04-01&to=2147-04-30';
const MAY = '/dashboard?from=2147-05-01&to=2147-05-31';
let town: TownWithYard;
let member: Browser, visitor: Browser;
let slate: string, glass: string, ladders: string, dealer: string, heap: string, rubble: string;

const textOf = async (path: string, reader = member) => (await reader.open(path)).text.replaceAll('\u00A0', ' ');
const figuresOf = (path: string) => town.reads<Dashboard>(town.mara, path);
const sell = (lot: string, amount: number) =>
  town.does(town.kim, `POST /lots/${lot}/handovers`, { ...SALE, to: dealer, quantity: kg(amount) });
const writeOff = (amount: number, how: object) =>
  town.does(town.kim, `POST /lots/${rubble}/write-offs`, { ...how, quantity: kg(amount) });
const enterFactor = (material: string, amount: string, unit = 'KGM') =>
  town.does(town.zara, `PUT /materials/${material}/carbon-factor`, { unit, amount, source: 'Our own <study>' });
const keep = (...materials: string[]) => [{ kind: 'untouchable', id: 'keep', materials, parties: 'all-external' }];

async function linkOn(path: string, label: string): Promise<string> {
  const html = (await member.open(path)).html.replaceAll('\u00A0', ' ');
  return (new RegExp(`href="([^"]+)"[^>]*>${label}<`).exec(html)?.[1] ?? `/no link ${label}`).replaceAll('&amp;', '&');
}

/** Sign-ins end while months pass. */
async function skipTo(day: string): Promise<void> {
  await town.passes({ hours: (Date.parse(`${day}T12:00:00Z`) - Date.parse(town.in({}))) / 3_600_000 });
  for (const person of [town.zara, town.oren, town.iva, town.kim, town.mara, town.rana])
    Object.assign(
      person,
      await town.service.service.issuer?.mint(person.id, crypto.randomUUID(), town.in({ days: 99 })),
    );
  member = await browserOf(town.service, town.mara.id);
}

beforeAll(async () => {
  town = await openTownWithYard();
  [slate, glass, ladders] = [
    await town.material('Slate'),
    await town.material('Glass'),
    await town.material('Ladders'),
  ];
  dealer = await town.party('external', 'Dealer');
  [member, visitor] = [await browserOf(town.service, town.mara.id), new Browser(town.service.url)];
  rubble = await town.lot(slate, 10_000);
  await writeOff(6000, { cause: 'disposed', operation: 'D1' });
  await writeOff(1000, { cause: 'taken', reason: 'The gate was cut.' });
});
afterAll(() => town.close());

describe('where it went', () => {
  test('what is landfilled or stolen is neither kept nor diverted, on the page and on the wall', async () => {
    const text = await textOf(MARCH);
    expect(text).toContain('we reclaimed 10 tonnes and kept 30% here.');
    expect(text).toMatch(/Burnt or landfilled 6,000 kg Lost or stolen 1,000 kg .*Diverted from disposal 30%/);
    expect(await textOf('/?wall')).toContain('kept 30% here');
    expect(await textOf(await linkOn(MARCH, '6,000 kg'))).toContain('Burnt or landfilled in March 2147: 6,000 kg');
  });

  test('a visitor gets no share, because it would reveal the losses', async () => {
    const { custody } = await town.reads<Dashboard>(ANYBODY, MARCH);
    expect(custody).toMatchObject({ keptHere: null, diverted: null, co2e: null, destroyed: null, passedOn: '0' });
    expect(custody?.materials).toMatchObject([{ lostOrStolen: null, usedHere: null, co2e: null }]);
    expect(await textOf(MARCH, visitor)).not.toMatch(/30%|Where it went|landfill/);
  });

  test('recycling is diverted but not kept, and burning for energy is neither', async () => {
    await writeOff(500, { cause: 'disposed', operation: 'R5' });
    await writeOff(100, { cause: 'disposed', operation: 'R1' });
    await writeOff(200, { cause: 'used' });
    const shares = { keptHere: 0.24, diverted: 0.29, recovered: '500', destroyed: '6100', usedHere: '200' };
    expect((await figuresOf(MARCH)).custody).toMatchObject(shares);
  });

  test('a gift from an outsider does not cancel a sale', async () => {
    await skipTo('2147-04-10');
    const { kim, community, place } = town;
    heap = await town.lot(glass, 2000, { owner: dealer, custodian: dealer });
    await town.does(kim, `POST /lots/${heap}/handovers`, { ...SALE, to: community, place });
    await sell(heap, 650);
    const text = await textOf(APRIL);
    expect(text).toContain('we got 2,000 kg from outsiders and kept 68% here.');
    expect(text).toContain('Passed on to outsiders 650 kg');
    expect(text).not.toContain('−1,350');
    expect((await figuresOf(APRIL)).custody).toMatchObject({ passedOn: '650', received: '2000', wentOut: '-1350' });
    expect(await textOf(APRIL, visitor)).toContain(
      'we got 2,000 kg from outsiders, and passed on 650 kg to outsiders.',
    );
  });

  test('where more left than came in, the page says so and gives no share', async () => {
    await skipTo('2147-05-02');
    await town.lot(glass, 10);
    await sell(rubble, 300);
    expect(await textOf(MAY)).toContain('we reclaimed 10 kg , and more went out than came in .');
    expect((await figuresOf(MAY)).custody?.keptHere).toBeNull();
  });
});

describe('CO₂e avoided', () => {
  test('is not given without a factor', async () => {
    expect((await figuresOf('/dashboard')).custody?.co2e).toMatchObject({ avoided: null, shareWithoutFactor: 1 });
  });

  test('counts what came in and was not wasted, names its source, and says how much has no factor', async () => {
    await town.lot(ladders, 0, { quantity: { amount: '12', unit: 'H87' }, method: 'counted' });
    await enterFactor(slate, '0.25');
    const text = await textOf('/dashboard');
    expect(text).toMatch(/CO₂e avoided 725 kg .*Left out for lack of a factor: 41% of the mass and 12 pieces\./);
    expect(text).toMatch(/Diverted from disposal \d+% by weight/);
    expect(text).toContain('Slate 2,900 kg 0.25 725 Our own <study>');
  });

  test('takes a new factor for every period, and an earlier moment gives the old one', async () => {
    const before = await town.head();
    await enterFactor(slate, '0.5');
    await enterFactor(ladders, '30', 'H87');
    expect((await figuresOf(MARCH)).custody?.co2e?.avoided).toBe('1450');
    expect((await figuresOf(`${MARCH}&asOf=${before}`)).custody?.co2e?.avoided).toBe('725');
    expect((await figuresOf(MAY)).custody?.co2e).toEqual({
      avoided: '360',
      withoutFactor: [kg(10)],
      shareWithoutFactor: 1,
    });
  });
});

describe('one material', () => {
  test('is reached from its page, and keeps to that material in other periods and in the download', async () => {
    const path = await linkOn(`/materials/${glass}`, 'See its dashboard');
    const text = await textOf(path);
    expect(text).toContain('we reclaimed 10 kg of glass');
    expect(text).not.toMatch(/Slate|Turnout/);
    expect(await linkOn(path, 'Download')).toContain(`material=${glass}`);
    expect(await linkOn(path, '<span class="long">Last 30 days')).toContain(`material=${glass}`);
    expect(await textOf(await linkOn(path, '650 kg'))).toContain('(Glass)');
    await town.refuses('UnknownFilter', town.mara, 'GET /dashboard?material=glas');
    expect((await member.open('/dashboard?material=glas')).status).toBe(404);
  });

  test('that is counted in pieces has its chart and shares in pieces, and its stock says what is lent', async () => {
    const { kim, mara } = town;
    const [{ key: lot = '' } = {}] = (await town.reads<{ rows: { key: string }[] }>(mara, `/lots?material=${ladders}`))
      .rows;
    const pieces = (amount: string) => ({ quantity: { amount, unit: 'H87' } });
    await town.does(kim, `POST /lots/${lot}/handovers`, { ...SALE, to: dealer, ...pieces('3') });
    const loan = { until: town.in({ days: 7 }).slice(0, 10) };
    await town.does(kim, `POST /lots/${lot}/handovers`, { to: dealer, passes: 'custody', loan, ...pieces('2') });
    expect(await textOf(`/dashboard?material=${ladders}`)).toMatch(
      /12 × ladders and kept 75% here.*Pieces by week.*Part of a week.*9 pieces 2 pieces lent/,
    );
  });
});

describe('a protocol', () => {
  let start: string;

  test('has no Before and after until there is something to compare', async () => {
    await town.enacts('glass-stays', keep(glass));
    start = town.in({}).slice(0, 10);
    expect(await textOf('/protocols/glass-stays')).not.toMatch(/days before|days each/);
    await town.passes({ days: 13 });
    expect((await figuresOf('/dashboard')).protocols).toMatchObject([{ beforeAndAfter: null }]);
    await town.passes({ days: 1 });
    expect((await figuresOf('/dashboard')).protocols).toMatchObject([{ beforeAndAfter: { before: { amounts: [] } } }]);
    for (const path of ['/dashboard', '/protocols/glass-stays']) expect(await textOf(path)).not.toContain('14 days');
  });

  test('counts a sale that it stopped as refused', async () => {
    await town.tries(town.kim, `POST /lots/${heap}/handovers`, { ...SALE, to: dealer });
    const kept = { count: 1, siphonAttempts: 0, blockedOffers: 1 };
    expect(await figuresOf('/dashboard')).toMatchObject({
      keptFromOutsiders: { ...kept, parties: [{ name: 'Dealer', ...kept }] },
      siphonAttempts: { count: 0, parties: [] },
      protocols: [{ refusals: 0, keptFromOutsiders: kept }],
    });
    expect(await textOf('/dashboard')).toContain('Refused 1 time 1 blocked offer');
    expect(await textOf(await linkOn('/dashboard', '1 blocked offer'))).toContain('One offer to outsiders was blocked');
  });

  test('compares equal spans of its first text’s materials, no longer than the records go back', async () => {
    await skipTo('2147-10-01');
    await town.enacts('glass-stays', keep(glass, slate));
    const days = (Date.parse(start) - Date.parse('2147-03-01')) / 86_400_000;
    const tile = `Before and after 650 kg → 0 to outsiders, in ${days} days each`;
    for (const reader of [member, visitor]) {
      expect(await textOf('/protocols/glass-stays', reader)).toContain(tile);
      expect(await textOf('/protocols/glass-stays', reader)).toContain('only what the first version covered: glass.');
      expect(await textOf('/dashboard', reader)).not.toContain('Before and after');
    }
    expect(await textOf(await linkOn('/protocols/glass-stays', '650 kg'))).toMatch(
      /\(Glass\) between 1 March.*: 650 kg/,
    );
  });

  test('protects in a past period only what it covered then', async () => {
    const protectionIn = async (path: string) =>
      Object.fromEntries((await figuresOf(path)).custody!.materials.map((one) => [one.name, one.protectedBy.length]));
    expect(await protectionIn(APRIL)).toEqual({ Glass: 0, Slate: 0 });
    expect(await protectionIn(MAY)).toEqual({ Glass: 1, Slate: 0, Ladders: 0 });
    expect(await protectionIn('/dashboard')).toEqual({ Glass: 1, Slate: 1, Ladders: 0 });
    expect(await textOf(MAY)).toMatch(/Covers glass In force.*glass-stays \(from \d+ May\)/);
  });

  test('was in force at the end of a period, although it has been repealed since', async () => {
    await town.decides({ kind: 'repeal-protocol', protocol: 'glass-stays' });
    expect(await textOf('/dashboard')).toContain('Repealed');
    expect(await textOf(MAY)).not.toContain('Repealed');
  });
});

describe('a comparison', () => {
  const SPRING = '/dashboard?from=2148-04-01&to=2148-06-30';

  test('with last year covers all four main figures', async () => {
    await skipTo('2148-04-20');
    await sell(await town.lot(glass, 12), 3);
    await town.enacts('slate-stays', keep(slate));
    await skipTo('2148-07-03');
    const text = await textOf(await linkOn(SPRING, 'Compare with last year'));
    expect(text).toContain('1 April to 30 June 2148, compared with 1 April to 30 June 2147.');
    expect(text).toMatch(/Taken in 12 kg 20% more\. Last year: 10 kg Kept here 75% .*?Last year: 53%/);
    expect(text).toMatch(/Refused 0 times .*?Last year: 1 Turnout 50% in 1 vote Last year: 50%/);
  });

  test('gives no percentage over a tiny base', async () => {
    await town.lot(glass, 8000);
    const text = await textOf('/dashboard?from=2148-04-01&to=2148-07-03&compare=last-year');
    expect(text).toContain('Taken in 8,012 kg Last year: 10 kg');
  });

  test('with days before the founding says so, and is not made unasked', async () => {
    const text = await textOf('/dashboard?from=2148-01-01&to=2148-04-30&compare=last-year');
    expect(text).toMatch(/Our records begin only on 1 March 2147\..*Taken in 0\.012 t Last year: 10 t/);
    expect((await figuresOf('/dashboard?from=2147-04-01&to=2147-06-30')).comparison).toBeNull();
    expect(await textOf(`${MARCH}&compare=last-year`)).toContain('These days cannot be compared');
    expect((await member.open('/dashboard?compare=soon')).status).toBe(400);
  });

  test('keeps the end of February, and never overlaps its period', async () => {
    const earlier = async (query: string) => (await figuresOf(`/dashboard?${query}&compare=last-year`)).comparison;
    expect(await earlier('from=2148-02-01&to=2148-03-31')).toMatchObject({ from: '2147-02-01', to: '2147-03-31' });
    expect(await earlier('from=2148-02-29&to=2148-03-05')).toMatchObject({ from: '2147-02-28', to: '2147-03-05' });
    expect(await earlier('from=2147-06-01&to=2148-06-30')).toBeNull();
  });

  test('stays, with the period and the material, when the reader goes to an earlier moment', async () => {
    const earlier = await linkOn(
      `${SPRING}&compare=last-year&material=${glass}`,
      '<svg[^>]*><path[^>]*></path></svg>See an earlier moment',
    );
    const { html } = await member.open(earlier);
    const form = /<form class="pick".*?<\/form>/s.exec(html)?.[0] ?? '';
    expect(
      [...form.matchAll(/type="hidden" name="(\w+)" value="([^"]+)"/g)].map(([, ...pair]) => pair.join('=')),
    ).toEqual(['from=2148-04-01', 'to=2148-06-30', 'compare=last-year', `material=${glass}`]);
  });
});

describe('loads from before the founding', () => {
  test('allow a comparison that says what it rests on, but not a longer “before” without old sales', async () => {
    const spanOf = async () => (await figuresOf(MAY)).protocols[0]?.beforeAndAfter?.before.from;
    const { kim, community, place } = town;
    const load = {
      material: glass,
      quantity: kg(20),
      provenance: 'Quay',
      owner: community,
      custodian: community,
      place,
    };
    const lot = await town.makes(kim, 'POST /intakes', { ...load, occurredAt: '2146-01-05T12:00:00Z' });
    expect((await figuresOf(MARCH)).comparison).toBeNull();
    expect(await textOf(`${MARCH}&compare=last-year`)).toContain('before 1 March 2147, we have only what was entered');
    expect(await spanOf()).toBe('2147-03-01');
    await town.does(kim, `POST /lots/${lot}/handovers`, { ...SALE, to: dealer, occurredAt: '2146-02-05T12:00:00Z' });
    expect(await spanOf()).toBe('2147-02-11');
  });
});

test('a report counts a gift apart from sales, and our blocked offers among what was refused', async () => {
  const story = await town.makes(town.zara, 'POST /documentaries', {
    title: 'Spring',
    from: '2147-04-01',
    to: '2147-05-31',
  });
  const text = await textOf(`/documentaries/${story}/report`, visitor);
  expect(text).toMatch(/Came from outsiders: 2,000 kg Passed on to outsiders 950 kg Also 3 pieces/);
  expect(text).toMatch(/glass-stays .*?Refused: 1/);
});

test('landfilling older stock takes back its CO₂e, so that periods add up', async () => {
  await writeOff(100, { cause: 'disposed', operation: 'D1' });
  const avoidedIn = async (from: string, to: string) =>
    Number((await figuresOf(`/dashboard?from=${from}&to=${to}`)).custody?.co2e?.avoided);
  const earlier = await avoidedIn('2147-01-01', '2148-06-30');
  const july = await avoidedIn('2148-07-01', '2148-07-31');
  expect([july, earlier + july]).toEqual([-50, await avoidedIn('2147-01-01', '2148-07-31')]);
  expect(await textOf('/dashboard?from=2148-07-01')).toMatch(/CO₂e avoided −50 kg.*counts against it/);
});

test('a factor that looks like one per tonne is pointed out', async () => {
  expect(await textOf('/carbon-factors')).not.toContain('Unusually high');
  await enterFactor(glass, '300');
  expect(await textOf('/carbon-factors')).toContain('Glass Unusually high');
});
