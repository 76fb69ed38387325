// An outside party cannot fill the log with requests.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Somebody } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
let material: string;
let lot: string;

beforeAll(async () => {
  town = await openTownWithYard({ argv: ['--rate-limit', '200'] });
  material = await town.material('Copper');
  lot = await town.lot(material, 900);
  await town.enacts('copper-stays', [
    { kind: 'untouchable', id: 'kept', materials: [material], parties: 'all-external' },
  ]);
});
afterAll(() => town.close());

/** The names of the answers to so many requests at once, each with how often it came. */
async function ask(who: Somebody, party: string, times: number) {
  const send = () => town.tries(who, 'POST /requests', { party, material, quantity: kg(5), purpose: 'Resale' });
  const names = (await Promise.all(Array.from({ length: times }, send))).map(({ body }) => body['name'] ?? 'accepted');
  return Object.fromEntries([...Map.groupBy(names, String)].map(([name, some]) => [name, some.length]));
}

test('a party’s requests beyond 100 an hour are neither judged nor stored, by API or form', async () => {
  const { rana, mara, meridian } = town;
  // Somebody else cannot use up its limit.
  expect(await ask(mara, meridian, 101)).toEqual({ MayNotRequest: 101 });
  expect(await ask(rana, meridian, 110)).toEqual({ DeniedByProtocol: 100, TooManyRequests: 10 });

  const browser = await browserOf(town.service, rana.id);
  const fields = { party: meridian, purpose: 'Resale' };
  const forms = [
    await browser.send('/requests', { ...fields, material, amount: '5', unit: 'KGM' }),
    await browser.send(`/lots/${lot}/requests`, fields),
  ];
  expect(forms.map(({ status }) => status)).toEqual([429, 429]);
  expect(await town.reads(mara, '/siphon-attempts')).toMatchObject({ total: 100 });
});

test('another outside party has a limit of its own, and our facility has none', async () => {
  const party = await town.party('external', 'Helix');
  expect(await ask(await town.representative(party, 'Bea'), party, 1)).toEqual({ DeniedByProtocol: 1 });
  expect(await ask(town.kim, town.loom, 101)).not.toHaveProperty('TooManyRequests');
});

test('nor can it fill the log with offers of what it holds', async () => {
  const party = await town.party('external', 'Vortex');
  const dealer = await town.representative(party, 'Ugo');
  const names: unknown[] = [];
  // The general limit allows a burst of 200 a second, so the hourly one is told by how long it asks to wait.
  while (names.length < 1_100) {
    const { body } = await town.tries(dealer, `POST /lots/${lot}/offers`, { to: party, passes: 'custody' });
    const wait = (body['details'] as { retryAfter?: number } | undefined)?.retryAfter;
    if (wait === 4) break;
    if (wait === undefined) names.push(body['name']);
  }
  expect(names.length).toBeGreaterThanOrEqual(1_000);
  expect(names.length).toBeLessThan(1_100);
});
