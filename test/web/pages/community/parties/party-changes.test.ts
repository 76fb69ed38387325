// Correcting, retiring and affiliating parties: by pages alone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { done } from '../../../../support/requests.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';

let town: TestTown;
let zara: Browser;
let oren: Browser;
let kim: Browser;
let mara: Browser;

const added = async (name: string): Promise<string> =>
  (await kim.send('/parties', { name, kind: 'external' })).location ?? '';
const idIn = (page: string): string => page.replace('/parties/', '');

beforeAll(async () => {
  town = await openTown();
  const people = [town.zara, town.oren, await town.member('Kim', ['keeper']), await town.member('Mara')];
  [zara, oren, kim, mara] = (await Promise.all(people.map(({ id }) => browserOf(town.service, id)))) as [
    Browser,
    Browser,
    Browser,
    Browser,
  ];
});
afterAll(() => town.close());

test('a keeper corrects the name of a buyer, and members see the former one', async () => {
  const page = await added('Meridain');
  expect((await mara.open(page)).html).not.toContain(`${page}/name`);
  expect((await mara.open(`${page}/name`)).text).toContain('Only a steward can do this.');
  expect((await kim.open(`${page}/name`)).html).toContain('value="Meridain"');
  expect((await kim.send(`${page}/name`, { name: ' ' })).status).toBe(400);
  expect((await kim.send(`${page}/name`, { name: 'Meridian' })).location).toBe(page);
  const { text } = await mara.open(page);
  expect(text).toMatch(/Meridian is an outside party\..*Formerly called Meridain/);
});

test('a party that a protocol names keeps its name until a second steward confirms the new one', async () => {
  const page = await added('Acne');
  const clause = { kind: 'untouchable', id: 'a', materials: 'all', parties: [idIn(page)], exceptions: [] };
  await town.enacts('nothing-for-them', [clause]);
  await zara.send(`${page}/name`, { name: 'Acme' });
  const first = await zara.open(page);
  const second = await oren.open(page);
  expect(first.text).toMatch(/Acne is an outside party\..*Should Acne be called Acme\?/);
  expect([first, second].map(({ text }) => text.includes('Confirm the new name'))).toEqual([false, true]);
  expect((await oren.open('/')).text).toContain('Should Acne be called Acme?');
  await oren.send(`${page}/name`, { name: 'Acme' });
  expect((await zara.open(page)).text).toContain('Acme is an outside party.');
  expect((await town.iva.reads('/my-page')).text).not.toContain('party-names');
});

test('a steward adds an affiliate and removes it again', async () => {
  const page = await added('North');
  const other = await added('Polar Trading');
  expect((await zara.open(`${page}/affiliates`)).text).toContain('Polar Trading');
  expect((await zara.send(`${page}/affiliates`, { affiliate: idIn(other) })).location).toBe(page);
  expect((await mara.open(page)).text).toContain('count towards the same limit. Polar Trading');
  const end = `${page}/affiliates/${idIn(other)}/end`;
  expect((await mara.send(end)).status).toBe(403);
  await zara.send(end);
  expect((await mara.open(page)).text).not.toContain('Polar Trading');
});

test('a party that was entered by mistake is retired, and can no longer be chosen', async () => {
  const page = await added('Twice');
  const other = await added('Once');
  expect((await kim.open(page)).html).toContain(`href="${page}/retirement"`);
  expect((await kim.send(`${page}/retirement`)).location).toBe(page);
  expect((await kim.open(page)).text).toContain('It was entered by mistake, and has been retired.');
  expect((await zara.open(`${other}/affiliates`)).text).not.toContain('Twice');
  expect((await zara.send(`${other}/affiliates`, { affiliate: idIn(page) })).status).toBe(404);
});

test('a party that was offered material cannot be retired', async () => {
  const page = await added('Glassworks');
  const keeper = await town.member('Lee', ['keeper']);
  await town.addsMaterial('glass');
  const lot = await town.ownLot('glass', keeper);
  await done(town.url, 'POST', `/lots/${lot}/offers`, {
    token: keeper.token,
    body: { to: idIn(page), passes: 'custody' },
  });
  expect((await zara.open(page)).html).not.toContain('/retirement');
  expect((await zara.open(`${page}/retirement`)).text).toContain('so it cannot be retired');
});
