// A steward adds a list of members by name.
import { afterEach, expect, test } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { openSmallGroup, type SmallGroup } from '../../../../support/small-group.ts';

let group: SmallGroup | undefined;
const found = async (rules?: object) => (group = await openSmallGroup(rules));
afterEach(async () => {
  await group?.town.close();
  group = undefined;
});

const FORM = '/register/persons';
const numbered = (count: number) => Array.from({ length: count }, (_, n) => `Person ${n}`).join('\n');

test('a pasted list takes one round of confirmations, and leads on to everybody’s sign-in', async () => {
  const { zara, oren, iva } = await found();
  const at = (await zara.send(FORM, { name: '\r\n Rosa\tQuay \r\n\r\nNils\rPia\n' })).location ?? '';
  expect((await oren.open('/')).text).toContain('Zara wants to add Rosa Quay, Nils and Pia as members');
  await oren.send(at.replace(/persons$/, 'confirmation'));
  const { location } = await iva.send(at.replace(/persons$/, 'confirmation'));
  for (const page of [location ?? '', at, '/members'])
    expect((await zara.open(page)).text).toContain('Nils Sign them in Pia Sign them in Rosa Quay Sign them in');
  expect((await zara.open('/record')).text).toContain('3 members were added.');
});

test('a list counts once on a double tap, and a changed one is not taken for it', async () => {
  const { zara } = await found();
  const form = { name: 'Rosa\nNils', 'idempotency-key': randomUUID() };
  const [first, second] = await Promise.all([zara.send(FORM, form), zara.send(FORM, form)]);
  expect(first.location).toContain('/register/imports/');
  expect([second.location, (await zara.send(FORM, form)).location]).toEqual([first.location, first.location]);
  expect((await zara.send(FORM, { ...form, name: 'Rosa\nPia' })).status).not.toBe(303);
});

test('the steward is asked about each name that is repeated or that a member has', async () => {
  const { zara } = await found();
  const name = 'Rosa\nOren\nrosa';
  const asked = await zara.send(FORM, { name });
  expect(asked.html).toContain(name);
  expect(asked.text).toMatch(/Oren is somebody else ?You already have Oren\. rosa is somebody else ?An earlier line/);
  const ticks = { 'distinct.name0': 'Oren', 'distinct.name1': 'rosa' };
  const longer = await zara.send(FORM, { name: `Iva\n${name}`, ...ticks });
  expect([longer.status, longer.html.match(/" checked/g)?.length]).toEqual([409, 2]);
  const { location } = await zara.send(FORM, { name, ...ticks });
  expect((await zara.open(location ?? '')).text).toContain('3 people are waiting to be confirmed');
});

test('an empty or overlong list is refused as a whole', async () => {
  const { zara } = await found();
  for (const form of [{}, { name: ' \r\n' }, { name: '=""' }, { 'name.a': 'b' }, { name: 'Rosa', distinct: 'x' }])
    expect((await zara.send(FORM, form as Record<string, string>)).status).toBe(400);
  for (const name of [numbered(101), `Rosa\n${'x'.repeat(101)}`])
    expect((await zara.send(FORM, { name })).text).toContain('Enter at most 100 names');
});

test('a long list is confirmed where its names are shown, not on Today', async () => {
  const { zara, oren } = await found();
  const { location } = await zara.send(FORM, { name: numbered(100) });
  const today = await oren.open('/');
  expect(today.text).toContain('wants to add 100 people');
  expect(today.html).not.toContain('/confirmation');
  expect((await oren.open(location ?? '')).text).toContain('Person 99');
});
