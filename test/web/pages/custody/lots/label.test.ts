// The URL on a lot's label: what members, parties and strangers see and can do there.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import type { Townsperson } from '../../../../support/person.ts';
import { call, dataOf, done, showing } from '../../../../support/requests.ts';
import { TestTown } from '../../../../support/town.ts';

journey();

let service: ServiceHere;
let town: TestTown;
let keeper: Townsperson;
let lucan: Townsperson;
let meridian: string;
let lot: string;

beforeAll(async () => {
  service = await startTestService();
  town = await TestTown.found(service);
  keeper = await town.member('Kaito', ['keeper']);
  meridian = await town.party('external', 'Meridian');
  lucan = await town.representative(meridian, 'Lucan');
  await town.addsMaterial('silk');
  lot = await town.ownLot('silk', keeper, '377');
});
afterAll(() => service.close());

/** A page's text, without markup. */
async function page(
  path: string,
  who?: Townsperson,
): Promise<{ readonly status: number; readonly text: string; readonly location: string | null }> {
  const response = await fetch(service.url + path, {
    redirect: 'manual',
    headers: { accept: 'text/html', ...(who ? { authorization: `Bearer ${who.token}` } : {}) },
  });
  const main = (await response.text()).replace(/^.*<main[^>]*>/s, '').replace(/<\/main>.*$/s, '');
  return {
    status: response.status,
    text: main
      .replaceAll(/<\/?(b|a|span)( [^>]*)?>/g, '')
      .replaceAll(/<[^>]+>/g, ' ')
      .replaceAll(/\s+/g, ' '),
    location: response.headers.get('location'),
  };
}

test('tells a stranger who owns the lot and whom to contact, but not its material, amount or history', async () => {
  const { status, text } = await page(`/lots/${lot}`);
  expect(status).toBe(200);
  expect(text).toContain('This belongs to a member of Rivermouth');
  expect(text).not.toMatch(/\b377\b/);
  for (const hidden of ['silk', 'Kaito', 'yard', 'collected', 'Entries']) expect(text).not.toContain(hidden);
  expect((await call(service.url, 'GET', `/lots/${lot}`)).status).toBe(401);
  expect((await page('/lots/00000000-0000-4000-8000-000000000000')).status).toBe(404);
});

test('shows a stranger no past state of the lot', async () => {
  expect(await page(`/lots/${lot}?asOf=5`)).toMatchObject({ status: 303, location: `/lots/${lot}` });
});

test('tells a member everything, including that the lot did not exist before its intake', async () => {
  const { text } = await page(`/lots/${lot}`, town.oren);
  for (const shown of ['377 kg of silk', 'held and owned by Kaito', 'Kaito weighed it in', 'Label'])
    expect(text).toContain(shown);
  expect((await page(`/lots/${lot}?asOf=5`, town.oren)).text).toContain('This lot had not arrived yet.');
});

test('lets a party’s representative request the lot, and shows it once it is offered', async () => {
  expect((await page(`/lots/${lot}`, lucan)).text).toContain('You are asking on behalf of Meridian.');
  const asked = await done(service.url, 'POST', '/requests', {
    token: lucan.token,
    body: { party: meridian, lot, purpose: 'Sails' },
  });
  const request = dataOf(asked)['request'] as string;
  const waits = await page(showing(`/requests/${request}`, [asked]), lucan);
  expect(waits.text).toContain('Meridian is asking for silk');
  expect(waits.text).not.toMatch(/\b377\b/);
  expect((await page(`/requests/${request}`, keeper)).text).toContain('Offer it to Meridian');
  const offered = await done(service.url, 'POST', `/lots/${lot}/offers`, {
    token: keeper.token,
    body: { to: meridian, passes: 'custody', request },
  });
  const shown = await page(showing(`/lots/${lot}`, [offered]), lucan);
  expect(shown.text).toContain('377 kg of silk');
  expect(shown.text).toContain('It is offered to Meridian');
  expect(shown.text).not.toContain('Kaito');
  expect(await page(`/transfers/${dataOf(offered)['transfer'] as string}`, lucan)).toMatchObject({
    status: 303,
    location: `/lots/${lot}`,
  });
  const unknown = await page(`/transfers/${dataOf(offered)['transfer'] as string}`);
  expect([unknown.status, unknown.location]).toEqual([303, expect.stringContaining('/sign-in?to=%2Ftransfers')]);
});

test('returns a refused form to the lot’s page with an explanation, and accepts a valid one', async () => {
  const send = (path: string, fields: Readonly<Record<string, string>>, who: Townsperson): Promise<Response> =>
    fetch(service.url + path, {
      method: 'POST',
      redirect: 'manual',
      body: new URLSearchParams({ 'idempotency-key': crypto.randomUUID(), ...fields }),
      headers: { accept: 'text/html', origin: service.url, authorization: `Bearer ${who.token}` },
    });
  const refused = await send(`/lots/${lot}/offers`, { to: town.oren.id, passes: 'custody' }, keeper);
  expect(refused.status).toBe(409);
  const text = await refused.text();
  expect(text).toContain('This lot is already on offer. Wait for the answer, or withdraw that offer first.');
  expect(text).toContain('377 kg of silk');
  const { transfer } = (await done(service.url, 'GET', `/lots/${lot}`, { token: keeper.token })).body as {
    transfer: string;
  };
  const declined = await send(`/lots/${lot}/offers/${transfer}/refusal`, { 'on-behalf-of': meridian }, lucan);
  expect([declined.status, declined.headers.get('location')]).toEqual([303, `/lots/${lot}`]);
  expect((await page(`/lots/${lot}`, lucan)).text).toContain('You have asked for it');
});

test('shows each list only to the people entitled to see it', async () => {
  expect((await page('/lots')).text).toContain('Only members can see what we have');
  expect((await page('/lots', lucan)).text).toContain('You are not holding anything');
  expect((await page('/lots', town.oren)).text).toContain('We have 377 kg in stock.');
  expect((await page('/materials')).text).toContain('We reclaim one material.');
  expect((await page('/materials')).text).not.toMatch(/\b377\b/);
  expect((await page('/requests')).text).not.toContain('Sails');
});
