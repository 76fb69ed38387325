// A keeper's stock pages and stock counts, without JavaScript.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { soldOnPage } from '../../../../support/sale-form.ts';

let town: TownWithYard;
let kim: Browser;

beforeAll(async () => {
  town = await openTownWithYard();
  kim = await browserOf(town.service, town.kim.id);
});
afterAll(() => town.close());

const amountOf = async (lot: string) => (await town.reads(town.kim, `/lots/${lot}`))['amount'];
const newPlace = (name: string) => town.makes(town.kim, 'POST /places', { name, party: town.community });

const hiddenIn = (html: string): Record<string, string> =>
  Object.fromEntries(
    [...html.matchAll(/<input type="hidden" name="([^"]+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value]),
  );

describe('a load of 300 kg that is dated before a count of a 1,000 kg heap', () => {
  async function countedAs(kilograms: number) {
    const material = await town.material('Cork');
    const heap = await town.lot(material, 1000);
    const occurredAt = town.in({ hours: 1 });
    await town.passes({ hours: 24 });
    const lots = [{ lot: heap, quantity: kg(kilograms) }];
    const count = await town.makes(town.kim, 'POST /counts', { place: town.place, lots });
    kim = await browserOf(town.service, town.kim.id);
    const typed = { amount: '300', material, newSource: 'Bark Lane', into: heap, when: occurredAt.slice(0, 16) };
    const holders = { owner: town.community, custodian: town.community };
    const load = { material, quantity: kg(300), ...holders, provenance: 'Bark Lane', into: heap, occurredAt };
    return { heap, count, typed, load };
  }

  test.each([
    [1200, 'yes', '1200', 'the loss is 100 kg'],
    [1000, 'yes', '1000', 'the loss is 300 kg'],
    [900, 'yes', '900', 'the loss is 400 kg'],
    [1200, 'no', '1500', 'Booked as found'],
  ])(
    'asks whether the count included it: counted as %i kg and answered %s, the heap holds %s kg',
    async (counted, inCount, held, says) => {
      const { heap, count, typed } = await countedAs(counted);
      const asked = await kim.send('/intakes', typed);
      expect(asked.text).toContain('Was the load in the lot when it was counted?');
      expect(asked.html).toContain('value="300"');
      expect(await amountOf(heap)).toBe(String(counted));
      await kim.send('/intakes', { ...typed, inCount });
      expect(await amountOf(heap)).toBe(held);
      expect((await kim.open(`/counts/${count}`)).text).toContain(says);
    },
  );

  test('is not asked about if the count found that much', async () => {
    const { heap, typed } = await countedAs(1350);
    expect((await kim.send('/intakes', typed)).status).toBe(303);
    expect(await amountOf(heap)).toBe('1350');
  });

  test('leaves the counted amount alone when it is struck out again', async () => {
    const { heap, count, load } = await countedAs(1200);
    const lot = await town.makes(town.kim, 'POST /intakes', { ...load, inCount: 'yes' });
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, {
      quantity: kg(0),
      reason: 'Double',
    });
    await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
    expect(await amountOf(heap)).toBe('1200');
    expect(await town.reads(town.kim, `/counts/${count}`)).toMatchObject({ lots: [{ booked: '200' }] });
  });

  test('is asked about over the API only if the client opts in', async () => {
    const { heap, count, load } = await countedAs(1200);
    const { status, body } = await town.tries(town.kim, 'POST /intakes', { ...load, inCount: 'ask' });
    expect([status, body]).toMatchObject([409, { details: { count, counted: kg(1200) } }]);
    await town.does(town.kim, 'POST /intakes', load);
    expect(await amountOf(heap)).toBe('1200');
  });
});

test('a count of 104 lots leads on to its second sheet, and says how many were not counted', async () => {
  const place = await newPlace('Long shed');
  const material = await town.material('Slate');
  await Promise.all(Array.from({ length: 104 }, () => town.lot(material, 10, { location: 'Long shed' })));
  await town.passes({ hours: 1 });
  const fieldsIn = (html: string) => [...html.matchAll(/name="(amounts\.[^"]+)"/g)].map(([, name]) => name ?? '');
  const first = await kim.open(`/counts/new?place=${place}`);
  expect(first.text).toMatch(/Sheet 1 of 2.*Record and go on to sheet 2/);
  await town.passes({ hours: 1 });

  const [gone = '', ...others] = fieldsIn(first.html);
  const second = await kim.open((await kim.send('/counts', { ...hiddenIn(first.html), [gone]: '0' })).location ?? '');
  expect(second.text).toContain('Sheet 2 of 2. Recorded so far: 1 of 104 lots.');
  const last = fieldsIn(second.html);
  expect(new Set([gone, ...others, ...last]).size).toBe(104);

  const { location } = await kim.send('/counts', { ...hiddenIn(second.html), [last[0] ?? '']: '10' });
  const { text } = await kim.open(location ?? '');
  expect(text).toMatch(/1 lot differs from the books\. 2 of 104 lots counted\. 102 were not counted\./);
});

test('materials whose names differ after a comma can be told apart', async () => {
  const place = await newPlace('Bottle bank');
  const lot = await town.lot(await town.material('Glass, green'), 5, { location: 'Bottle bank' });
  for (const page of ['/lots', `/lots/${lot}`, '/labels', '/movements', `/counts/new?place=${place}`])
    expect([page, (await kim.open(page)).text]).toEqual([page, expect.stringMatching(/glass, green/i)]);
});

test('sold material does not count as our stock until it comes back', async () => {
  const material = await town.material('Zinc');
  const lot = await town.lot(material, 80);
  const sold = await soldOnPage(kim, lot, { to: ':new', newParty: 'Huber', amount: '50' });
  const stock = async () => (await kim.open(`/lots?material=${material}`)).text;
  expect(await stock()).toContain('We have 30 kg of zinc in stock.');
  expect(await stock()).not.toContain('owned by Huber');
  expect((await kim.open('/lots?search=zinc')).text).toContain('owned by Huber');
  expect((await kim.open(`/materials/${material}`)).text).toContain('30 kg in 1 lot');
  await kim.send(`${sold}/return`, { place: town.place, passes: 'ownership-and-custody' });
  expect(await stock()).toContain('We have 80 kg of zinc in stock.');
});

test('the stock names each lot’s holder, and lists the lots ten at a time', async () => {
  const material = await town.material('Wool');
  await Promise.all(Array.from({ length: 12 }, () => town.lot(material, 5, { custodian: town.mara.id })));
  const first = await kim.open(`/lots?material=${material}`);
  expect(first.text.match(/5 kg of wool Held by Mara/g)).toHaveLength(10);
  const older = /href="([^"#]+)#lots">Older lots/.exec(first.html)?.[1]?.replaceAll('&amp;', '&') ?? '';
  expect((await kim.open(older)).text.match(/5 kg of wool Held by Mara/g)).toHaveLength(2);
});

describe('the first run at a facility', () => {
  async function newFacility(name: string) {
    const facility = await town.party('facility', name);
    return `/facilities/${facility}`;
  }

  test('starts by bringing stock there, in one step', async () => {
    const kiln = await newFacility('Kiln');
    const lot = await town.lot(await town.material('Clay'), 80);
    expect((await kim.open(`${kiln}/runs/new`)).html).toContain(`<option value="${lot}"`);
    const tooMuch = await kim.send(`${kiln}/supplies`, { lot, amount: '90' });
    expect(tooMuch).toMatchObject({ status: 422, html: expect.stringContaining('value="90"') });
    const mara = await browserOf(town.service, town.mara.id);
    expect((await mara.send(`${kiln}/supplies`, { lot })).status).toBe(403);

    const form = { lot, amount: '30', 'idempotency-key': 'tapped-twice' };
    for (const _ of ['tap', 'tap'])
      expect((await kim.send(`${kiln}/supplies`, form)).location).toBe(`${kiln}/runs/new`);
    expect(await amountOf(lot)).toBe('50');
    expect((await kim.open(kiln)).text).toContain('Holds 30 kg');
    expect((await kim.open(`${kiln}/runs/new`)).html).toContain('name="inputs.');
  });

  test('shows a load that waits for a second person', async () => {
    const gold = await town.material('Gold');
    await town.enacts('in-pairs', [{ kind: 'two-person', id: 'two', materials: [gold], second: 'keeper' }]);
    kim = await browserOf(town.service, town.kim.id);
    const forge = await newFacility('Forge');
    const lot = await town.lot(gold, 2);
    expect((await kim.send(`${forge}/supplies`, { lot })).status).toBe(303);
    for (const page of [forge, `${forge}/runs/new`])
      expect((await kim.open(page)).text).toMatch(/Waiting to be accepted.*2 kg of gold from/);
  });
});

test('whoever adds a material is told that protocols will not cover it, and it gets no class', async () => {
  const brass = await town.material('Brass');
  await town.enacts('brass-stays', [
    { kind: 'untouchable', id: 'stays', materials: [brass], parties: 'all-external', exceptions: [] },
  ]);
  kim = await browserOf(town.service, town.kim.id);
  await town.lot(brass, 5, { custodian: town.loom });
  for (const page of ['/materials/new', '/yard/take-in', `/facilities/${town.loom}/runs/new`])
    expect((await kim.open(page)).text).toMatch(/Protocols protect .*“Brass”.* will not cover a new material/);
  await kim.send('/materials', { name: 'Brass fittings' });
  expect((await kim.open('/materials/brass-fittings')).text).not.toContain('product');
});
