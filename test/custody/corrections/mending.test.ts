// A mended mistake leaves the books as they would be without it.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Dashboard } from '#chronicle/dashboards';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import type { Reply } from '../../support/requests.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { brl, cancel, correct, correctIntake, faultInBooks, lineFields, OWN, sell } from '../trade/selling.ts';

let town: TownWithYard;
let dealer: string;
beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  dealer = await town.party('external', 'Dealer');
});
afterAll(() => town.close());

interface Entry {
  readonly lot: string;
  readonly entry: number;
}

function takeIn(material: string, amount: number, more: object = {}) {
  const { kim, community } = town;
  const load = { material, quantity: kg(amount), provenance: 'Quay', confirmed: true };
  const where = 'into' in more ? {} : { place: town.place };
  return town.makes(kim, 'POST /intakes', { ...load, owner: community, custodian: community, ...where, ...more });
}

/** A new material, and its first load. */
async function startHeap(amount: number) {
  const material = await town.material();
  return { material, heap: await takeIn(material, amount) };
}

async function count(lot: string, amount: number, later = { hours: 1 }, place = town.place) {
  await town.passes(later);
  const id = await town.makes(town.kim, 'POST /counts', { place, lots: [{ lot, quantity: kg(amount) }] });
  await town.tries(town.lee, `POST /counts/${id}/lots/${lot}/confirmation`);
  await town.passes({ hours: 1 });
}

/** Kim sends the command. Returns the entry that its last event of this type made. */
async function enter(type: string, request: `POST /${string}`, body: object): Promise<Entry> {
  const { events } = (await town.does(town.kim, request, body)).body;
  const { data, position } = (events as { type: string; position: number; data: Entry }[]).findLast(
    (one) => one.type === type,
  )!;
  return { lot: data.lot, entry: position };
}

const handOver = (lot: string, amount?: number) =>
  enter('OfferAccepted', `POST /lots/${lot}/handovers`, { to: dealer, passes: OWN, quantity: amount && kg(amount) });

const steal = (lot: string, amount: number) =>
  enter('QuantityBooked', `POST /lots/${lot}/write-offs`, {
    cause: 'taken',
    reason: 'A cut gate',
    quantity: kg(amount),
  });

async function mend({ lot, entry }: Entry, amount: number, more: object = {}) {
  const id = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { entry, quantity: kg(amount), ...more });
  const { state } = await town.reads(town.lee, `/corrections/${id}`);
  if (state === 'waiting') await town.does(town.lee, `POST /corrections/${id}/confirmation`);
}

const dataOfLast = ({ body }: Reply) => (body['events'] as { data: Record<string, string> }[]).at(-1)!.data;
const amountIn = async (lot: string) => (await town.reads(town.kim, `/lots/${lot}`))['amount'];
const lineOf = async (sale: string) => (await town.reads<SaleShown>(town.kim, sale)).lines[0]!;

/** Nothing may be lost or found, unless `expected` says so. */
async function expectFigures(material: string, expected: Record<string, string>, to = '2147-12-31') {
  const { custody } = await town.reads<Dashboard>(
    town.mara,
    `/dashboard?material=${material}&from=2147-01-01&to=${to}`,
  );
  expect(custody).toMatchObject({ lost: '0', found: '0', ...expected });
}

describe('a corrected load', () => {
  test('does not change what a count confirmed', async () => {
    const { material, heap } = await startHeap(120);
    await count(heap, 120);
    await correctIntake(town, heap, 100);
    await expectFigures(material, { inStock: '120', found: '20' });
  });

  test('is refused if an earlier day would end with less than nothing', async () => {
    const { material, heap } = await startHeap(100);
    await town.passes({ days: 1 });
    await sell(town, dealer, { lot: heap, quantity: kg(80) });
    await town.passes({ days: 2 });
    await takeIn(material, 200, { into: heap });
    const { body } = await town.refuses('CorrectionBlocked', town.kim, `POST /lots/${heap}/corrections`, {
      quantity: kg(10),
    });
    expect(body['details']).toMatchObject({ missing: kg(70) });
  });
});

describe('a heap that was sold in full takes an earlier slip', () => {
  async function addEarlierSlip(material: string, into: string, amount: number) {
    await takeIn(material, amount, { into, occurredAt: town.ago(5 * 3_600_000), inCount: 'yes' });
  }

  test('in the place of what its count found', async () => {
    const { material, heap } = await startHeap(100);
    await count(heap, 130, { hours: 24 });
    await sell(town, dealer, { lot: heap, quantity: kg(130) });
    await addEarlierSlip(material, heap, 30);
    await expectFigures(material, { inStock: '0', passedOn: '130' });
  });

  test.each([OWN, 'custody'])('even if only one load was typed before it passed %s', async (passes) => {
    const { material, heap } = await startHeap(100);
    await town.passes({ days: 1 });
    await town.does(town.kim, `POST /lots/${heap}/handovers`, { to: dealer, passes, quantity: kg(100) });
    await addEarlierSlip(material, heap, 30);
    expect(await amountIn(heap)).toBe('30');
  });

  test('even if the form’s amount was left empty, while a single load keeps its number', async () => {
    const { material, heap } = await startHeap(60);
    await takeIn(material, 40, { into: heap });
    const bale = await takeIn(material, 200);
    await town.passes({ days: 1 });
    const kim = await browserOf(town.service, town.kim.id);
    const { location } = await kim.send('/sales', { to: dealer, ...lineFields(heap), ...lineFields(bale) });
    const { lines } = await town.reads<SaleShown>(town.kim, location!);
    expect(lines).toMatchObject([{ sent: '100' }, { sent: '200', lot: bale }]);
    await addEarlierSlip(material, heap, 30);
    expect(await amountIn(heap)).toBe('30');
  });
});

describe('a cancelled line', () => {
  test.each([50, undefined])('of %s kg is not lost at the count of another heap', async (amount) => {
    const { material, heap } = await startHeap(100);
    const other = await takeIn(material, 100);
    const sale = await sell(town, dealer, { lot: heap, quantity: amount && kg(amount) });
    await count(other, 100);
    await cancel(town, sale);
    await expectFigures(material, { inStock: '200' });
    expect(await amountIn(heap)).toBe('100');
  });

  test('comes before a count of the same instant that was typed after it', async () => {
    const { material, heap } = await startHeap(100);
    const sale = await sell(town, dealer, { lot: heap, quantity: kg(10) });
    await count(heap, 100, { hours: 0 });
    await cancel(town, sale);
    await expectFigures(material, { inStock: '100' });
  });

  test('follows its heap into a larger one, and meets that one’s count', async () => {
    const { material, heap } = await startHeap(100);
    const larger = await takeIn(material, 300);
    const sale = await sell(town, dealer, { lot: heap, quantity: kg(10) });
    await town.does(town.kim, `POST /lots/${larger}/merges`, { lots: [heap] });
    await count(larger, 400);
    await cancel(town, sale);
    await expectFigures(material, { inStock: '400' });
  });

  test('stays by itself if it was split off before the sale', async () => {
    const { heap } = await startHeap(100);
    const { part = '' } = dataOfLast(await town.does(town.kim, `POST /lots/${heap}/splits`, { parts: [kg(30)] }));
    await cancel(town, await sell(town, dealer, { lot: part }));
    expect([await amountIn(heap), await amountIn(part)]).toEqual(['70', '30']);
  });
});

describe('what was not stolen after all', () => {
  test('is back in its heap for the next count', async () => {
    const { material, heap } = await startHeap(500);
    await mend(await steal(heap, 200), 50);
    await count(heap, 450);
    await expectFigures(material, { inStock: '450', stolen: '50' });
  });

  test('needs a second person if it changes a count’s difference', async () => {
    const { heap } = await startHeap(500);
    const { lot, entry } = await steal(heap, 20);
    await count(heap, 480);
    const id = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { entry, quantity: kg(15) });
    expect(await town.reads(town.kim, `/corrections/${id}`)).toMatchObject({ state: 'waiting', because: 'relied-on' });
  });

  test('takes the place of what a count found, also in two steps', async () => {
    const { material, heap } = await startHeap(500);
    const theft = await steal(heap, 200);
    await count(heap, 450);
    for (const amount of [100, 50]) await mend(theft, amount);
    await expectFigures(material, { inStock: '450', stolen: '50' });
  });
});

describe('a handover that was typed too high', () => {
  test('goes back into its heap, as of its own day', async () => {
    const { material, heap } = await startHeap(500);
    const day = town.in({}).slice(0, 10);
    const handover = await handOver(heap, 200);
    await town.passes({ days: 3 });
    for (const amount of [50, 20]) await mend(handover, amount);
    await expectFigures(material, { inStock: '480', passedOn: '20' }, day);
    expect([await amountIn(heap), await amountIn(handover.lot)]).toEqual(['480', '20']);
    expect(await town.reads(town.kim, `/transfers?lot=${handover.lot}`)).toMatchObject({
      rows: [{ amount: '20', accepted: '20', buyersWeight: null }],
    });
  });

  test('takes the place of what a later count found', async () => {
    const { material, heap } = await startHeap(500);
    const handover = await handOver(heap, 200);
    await count(heap, 475);
    await mend(handover, 20);
    await expectFigures(material, { inStock: '475', passedOn: '20', lost: '5' });
  });

  test('leaves the rest of a whole lot at its former place', async () => {
    const { material, heap } = await startHeap(500);
    await mend(await handOver(heap), 20);
    expect(await town.reads(town.kim, `/lots?material=${material}&owner=${town.community}`)).toMatchObject({
      rows: [{ amount: '480', custodian: town.community, place: town.place }],
    });
  });

  test('comes out of the receiver’s heap, whose count stands too', async () => {
    const { kim, loom } = town;
    const { material, heap } = await startHeap(500);
    async function deliver(amount: number) {
      const offer = { to: loom, passes: 'custody', quantity: kg(amount) };
      const { lot, transfer } = dataOfLast(await town.does(kim, `POST /lots/${heap}/offers`, offer));
      return enter('OfferAccepted', `POST /lots/${lot}/offers/${transfer}/acceptance`, { place: hall });
    }
    const hall = await town.makes(kim, 'POST /places', { name: 'Hall', party: loom });
    const [first, second] = [await deliver(100), await deliver(200)];
    await town.does(kim, `POST /lots/${first.lot}/merges`, { lots: [second.lot] });
    await count(first.lot, 120, { hours: 1 }, hall);
    await mend(second, 20);
    expect([await amountIn(heap), await amountIn(first.lot)]).toEqual(['380', '120']);
    await expectFigures(material, { inStock: '500' });
  });

  test('frees the rest of the quota', async () => {
    const { material, heap } = await startHeap(500);
    const quotas = [{ party: dealer, quantity: kg(200), window: { days: 30 } }];
    await town.enacts(material, [{ kind: 'untouchable', id: 'few', materials: [material], parties: [dealer], quotas }]);
    await mend(await handOver(heap, 200), 20);
    await handOver(heap, 180);
  });

  test('cannot go back once the lot has changed hands again', async () => {
    const { lot, entry } = await handOver((await startHeap(500)).heap, 200);
    await town.does(town.kim, `POST /lots/${lot}/handovers`, { to: town.community, passes: OWN, place: town.place });
    await town.refuses('RestCannotGoBack', town.kim, `POST /lots/${lot}/corrections`, { entry, quantity: kg(20) });
  });

  test.each([
    ['never-left', 'goes back into stock', { inStock: '480' }],
    ['lost', 'is booked as lost', { inStock: '300', lost: '180' }],
  ])('follows the keeper’s answer “%s”, which the second keeper sees', async (rest, shown, figures) => {
    const { material, heap } = await startHeap(500);
    const { lot, entry } = await handOver(heap, 200);
    await town.passes({});
    const [kim, lee] = [await browserOf(town.service, town.kim.id), await browserOf(town.service, town.lee.id)];
    const path = `/lots/${lot}/entries/${entry}`;
    expect((await kim.open(path)).text).toContain('where is the rest?');
    const { location } = await kim.send(`${path}/amount`, { amount: '20', unit: 'KGM', rest });
    await town.passes({});
    expect((await lee.open(location!)).text).toContain(shown);
    await town.does(town.lee, `POST ${location}/confirmation`);
    await expectFigures(material, { passedOn: '20', ...figures });
  });
});

describe('a sale’s line that was typed too high', () => {
  async function sellTooMuch() {
    const { material, heap } = await startHeap(500);
    const sale = await sell(town, dealer, { lot: heap, quantity: kg(200), price: brl('2') });
    return { material, heap, sale, lot: (await lineOf(sale)).lot };
  }

  test('is corrected on the sale’s page, and can still be cancelled', async () => {
    const { material, heap, sale, lot } = await sellTooMuch();
    const [kim, lee] = [await browserOf(town.service, town.kim.id), await browserOf(town.service, town.lee.id)];
    expect((await kim.open(sale)).text).toContain('Correct an amount that was typed too high');
    await kim.send(`${sale}/corrections`, { [`lines.${lot}.sent`]: '20' });
    const { waiting } = await town.reads<SaleShown>(town.lee, sale);
    expect((await lee.open(sale)).text).toMatch(/20\skg instead of 200\skg\. The rest never left.*R\$40\.00/);
    await town.does(town.lee, `POST ${sale}/corrections/${waiting!.correction}/confirmation`);
    expect(await lineOf(sale)).toMatchObject({ sent: '20', amount: '20', value: { amount: '40.00' } });
    await expectFigures(material, { inStock: '480', passedOn: '20' });
    await cancel(town, sale);
    await expectFigures(material, { inStock: '500', passedOn: '0' });
    expect(await amountIn(heap)).toBe('500');
  });

  test.each([
    ['before', [{ arrived: kg(19) }, { sent: kg(20) }]],
    ['after', [{ sent: kg(20) }, { arrived: kg(19) }]],
  ])('keeps the buyer’s weight as a difference, if that is entered %s', async (_, changes) => {
    const { material, heap, sale, lot } = await sellTooMuch();
    for (const change of changes) await correct(town, sale, { lot, ...change });
    expect(await lineOf(sale)).toMatchObject({ sent: '20', arrived: '19' });
    await expectFigures(material, { inStock: '480', passedOn: '19', lost: '1' });
    await cancel(town, sale);
    await expectFigures(material, { inStock: '500', passedOn: '0' });
    expect(await amountIn(heap)).toBe('500');
  });

  test.each([
    ['SentCannotGrow', { sent: kg(201) }],
    ['ArrivalTooSmall', { sent: kg(0) }],
    ['SaleSaysSoAlready', { sent: kg(200) }],
    ['SentAndArrivedAtOnce', { sent: kg(20), arrived: kg(19) }],
  ])('is refused with %s', async (name, change) => {
    const { sale, lot } = await sellTooMuch();
    await town.refuses(name, town.kim, `POST ${sale}/corrections`, { lines: [{ lot, ...change }] });
  });

  test('does not tell a buyer with an account where the rest is kept', async () => {
    const { rana, meridian } = town;
    const sale = await sell(town, meridian, { lot: (await startHeap(500)).heap, quantity: kg(200) });
    await town.does(rana, `POST ${sale}/acceptance`, {});
    const { lot } = await lineOf(sale);
    await correct(town, sale, { lot, sent: kg(20) });
    expect(await town.reads(rana, `/lots/${lot}`)).toMatchObject({ amount: '20' });
    for (const path of ['/lots', '/movements', `/lots/${lot}/epcis`])
      expect(JSON.stringify(await town.reads(rana, path))).not.toContain('East yard');
    const events = await fetch(`${town.url}/events`, { headers: { authorization: `Bearer ${rana.token}` } });
    expect(await events.text()).toMatch(/^(?!.*East yard).*neverLeft/s);
  });
});

test('the books add up at every position, and rebuilt views equal the live ones', async () => {
  expect(faultInBooks(town)).toBeUndefined();
  expect(await differingViews(town.service.data)).toEqual([]);
});
