// The pages that offer an emptied heap for an earlier slip, without JavaScript.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { sellOnPage } from '../../../../support/sale-form.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

const MONDAY = '2024-03-04T10:00';
const TUESDAY = '2024-03-05T10:00';

let town: TownWithYard;
let kim: Browser;

beforeAll(async () => {
  town = await openTownWithYard();
  kim = await browserOf(town.service, town.kim.id);
});
afterAll(() => town.close());

/** A heap of 100 kg since Monday, at a place of its own. */
async function startHeap(custodian = town.community) {
  const material = await town.material();
  const place = await town.makes(town.kim, 'POST /places', { name: `Bay ${material}`, party: custodian });
  const load = { material, place, custodian, owner: town.community, provenance: 'Ott', occurredAt: `${MONDAY}:00Z` };
  const takeIn = () => town.makes(town.kim, 'POST /intakes', { ...load, quantity: kg(100) });
  return { material, place, takeIn, heap: await takeIn() };
}

async function countAsEmpty(custodian?: string) {
  const started = await startHeap(custodian);
  await town.does(town.kim, 'POST /counts', { place: started.place, lots: [{ lot: started.heap, quantity: kg(0) }] });
  return started;
}

const htmlOf = async (path: string) => (await kim.open(path)).html;
const lostOf = async (material: string) =>
  (await town.reads<{ rows: { owner: string; lost: string }[] }>(town.kim, `/ledger?material=${material}`)).rows.find(
    ({ owner }) => owner === town.community,
  )?.lost;

test('its page offers each kind of slip to a keeper, and none to a member', async () => {
  const { heap } = await countAsEmpty();
  const { text } = await kim.open(`/lots/${heap}`);
  for (const slip of ['load', 'sale', 'sorting', 'use or loss', 'theft']) expect(text).toContain(`An earlier ${slip}`);
  const mara = await browserOf(town.service, town.mara.id);
  expect((await mara.open(`/lots/${heap}`)).text).not.toContain('An earlier');
});

test('an earlier sale, write-off and theft each need their day, and lessen the count’s loss', async () => {
  const { heap, material } = await countAsEmpty();
  for (const form of ['sale', 'change/used', 'change/taken'])
    expect(await htmlOf(`/lots/${heap}/${form}`)).toMatch(/<input[^>]* name="when"[^>]* required/);
  const buyer = await town.party('external', 'Scrap and Sons');
  const answers = [
    await sellOnPage(kim, heap, { to: buyer, amount: '50', when: TUESDAY }),
    await kim.send(`/lots/${heap}/change/used`, { amount: '20', when: TUESDAY }),
    await kim.send(`/lots/${heap}/change/taken`, { amount: '10', reason: 'Gate forced', when: TUESDAY }),
  ];
  expect(answers).toMatchObject([{ status: 303 }, { status: 303 }, { status: 303 }]);
  expect(await lostOf(material)).toBe('20');
});

test('it can be sorted for an earlier day', async () => {
  const { heap, material } = await countAsEmpty();
  const product = { 'outputs.0.material': await town.material(), 'outputs.0.amount': '70' };
  const { status } = await kim.send(`/lots/${heap}/sorting`, { ...product, facility: town.loom, when: TUESDAY });
  expect(status).toBe(303);
  expect(await lostOf(material)).toBe('30');
});

test('the yard lists it for a load that came earlier', async () => {
  const { heap, material } = await countAsEmpty();
  const option = `value="${heap}"`;
  expect(await htmlOf(`/yard/take-in?material=${material}`)).not.toContain(option);
  expect(await htmlOf(`/yard/take-in?material=${material}&when=${TUESDAY}`)).toContain(option);
  await kim.send('/intakes', { amount: '5', material, newSource: 'Ott', into: heap, when: TUESDAY, inCount: 'yes' });
  expect(await lostOf(material)).toBe('105');
});

test('a file’s preview lists it only for a load from before it was emptied', async () => {
  const { heap, material, place } = await countAsEmpty();
  await town.passes({ hours: 3 });
  async function preview(when: string) {
    const file = new File([`Date;Source;Material;Net kg\n${when.replace('T', ' ')};Ott;${material};30`], 'week.csv');
    return (await kim.upload('/ticket-files/check', file, { place })).html;
  }
  expect(await preview(TUESDAY)).toContain(`${material}=${heap}`);
  const later = await preview(town.in({ hours: 0 }).slice(0, 16));
  expect(later).toContain(`${material}=new`);
  expect(later).not.toContain(heap);
});

test('the run form lists it when asked, and keeps it after a refusal', async () => {
  const { heap, material } = await countAsEmpty(town.loom);
  const form = `/facilities/${town.loom}/runs/new`;
  const input = `inputs.${heap}.amount`;
  const usual = await htmlOf(form);
  expect(usual).not.toContain(input);
  expect(usual).toContain(`${form}?earlier=yes`);
  expect(await htmlOf(`${form}?earlier=yes`)).toContain(input);
  const run = { [input]: '60', 'outputs.0.material': await town.material(), 'outputs.0.amount': '60' };
  const send = (when: string) => kim.send(`/facilities/${town.loom}/runs`, { ...run, when });
  expect((await send('2024-03-01T10:00')).html).toContain(input);
  expect((await send(TUESDAY)).status).toBe(303);
  expect(await lostOf(material)).toBe('40');
});

test('a place lists no stolen part and no load that was struck out', async () => {
  const { heap, place, takeIn } = await startHeap();
  await town.does(town.kim, `POST /lots/${heap}/write-offs`, { cause: 'taken', quantity: kg(5), reason: 'Gone' });
  await town.does(town.kim, `POST /lots/${await takeIn()}/corrections`, { reason: 'Typed twice' });
  expect((await kim.open(`/places/${place}`)).text).not.toContain('emptied');
});

test('a place lists the latest three of a material, for 60 days', async () => {
  const { heap, material, place, takeIn } = await countAsEmpty();
  expect(await htmlOf(`/places/${place}`)).toContain(`/lots/${heap}`);
  for (let n = 0; n < 3; n += 1)
    await town.does(town.kim, `POST /lots/${await takeIn()}/write-offs`, { cause: 'used' });
  const { text, html } = await kim.open(`/places/${place}`);
  expect(text).toContain('3 lots that were emptied lately');
  expect(html).not.toContain(heap);

  await town.passes({ days: 61 });
  kim = await browserOf(town.service, town.kim.id);
  expect((await kim.open(`/places/${place}`)).text).not.toContain('emptied');
  expect(await htmlOf(`/yard/take-in?material=${material}&into=${heap}`)).toContain(`value="${heap}"`);
});
