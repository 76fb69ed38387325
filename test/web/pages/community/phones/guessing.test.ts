// A PIN cannot be guessed: not in parallel, not across replicas or restarts, and not from the log.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf } from '../../../../support/plain-browser.ts';
import { Replicas } from '../../../../support/replicas.ts';
import { hiddenFields, SharedBrowser } from '../../../../support/shared-phone.ts';
import { bearer } from '../../../../support/sse.ts';
import { TestTown } from '../../../../support/town.ts';

const PIN = '73915046';

let replicas: Replicas;
let founded: TestTown;

beforeAll(async () => {
  replicas = await Replicas.start();
  founded = await TestTown.found(replicas.services[0]!);
});
afterAll(() => replicas.close());

async function lockedPhoneWith(name: string) {
  const member = await founded.at(replicas.urls[0]!).member(name);
  const phone = await SharedBrowser.of(replicas.services[0]!, { [founded.zara.id]: '1111', [member.id]: PIN });
  await phone.lock();
  await replicas.settle();
  const at = (n: number) => SharedBrowser.with(replicas.urls[n % 2]!, phone.cookie);
  const own = () =>
    replicas
      .history()
      .filter(({ stream, data }) => stream.startsWith('phone-') && (data as { person: string }).person === member.id);
  const tries = () => own().filter(({ type }) => type === 'WrongPinEntered');
  /** Sends the form that the page would have, even during a wait. */
  const guess = (n: number, pin: string, round = own().findLast(({ type }) => type !== 'PhoneLocked')!.position) =>
    at(n).send('/phone', { 'sent-by': member.id, 'pin-round': String(round), pin });
  return { member, at, tries, guess };
}

test('of two hundred guesses in parallel on two replicas, five are checked, and a restart forgives nothing', async () => {
  const { member, at, tries, guess } = await lockedPhoneWith('Mara');
  for (let burst = 0; burst < 10; burst += 1) {
    // Half of them name the rounds that are still to come.
    const sent = Array.from({ length: 20 }, (_, n) =>
      guess(n, String(1000 + 20 * burst + n), n < 10 ? undefined : replicas.head + n - 9),
    );
    expect(new Set((await Promise.all(sent)).map(({ status }) => status))).toEqual(new Set([401]));
    await replicas.settle();
  }
  expect(tries()).toHaveLength(5);

  await replicas.areDown({ seconds: 5 });
  await replicas.settle();
  const right = await guess(0, PIN);
  const wrong = await guess(1, '0000');
  expect(right.text).toContain('A wrong PIN was entered 5 times in a row. You can try again in a minute.');
  expect([wrong.status, wrong.text]).toEqual([right.status, right.text]);

  // The others on the phone, and her other devices, are unaffected. She and the stewards are told.
  expect((await at(1).unlock(founded.zara.id, '1111')).status).toBe(303);
  const today = async (person: string) => (await (await browserOf(replicas.services[0]!, person)).open('/')).text;
  for (const person of [member.id, founded.iva.id])
    expect(await today(person)).toContain('A wrong PIN was entered 5 times for Mara');
  expect(await today((await founded.at(replicas.urls[0]!).member('Noa')).id)).not.toContain('PIN');

  await replicas.passes({ minutes: 1 });
  expect((await guess(1, PIN)).status).toBe(303);
});

test('the wait doubles up to an hour, and the right PIN starts the count again', async () => {
  const { guess } = await lockedPhoneWith('Lia');
  const waits = [];
  for (let n = 0; n < 12; n += 1) {
    waits.push(/try again in (\w+) minute/.exec((await guess(0, '0000')).text)?.[1] ?? '-');
    await replicas.passes({ minutes: n < 4 ? 0 : Math.min(60, 2 ** (n - 4)) });
  }
  expect(waits.join(' ')).toBe('- - - - a 2 4 8 16 32 60 60');
  await guess(0, PIN);
  expect((await guess(0, '0000')).text).toContain('A wrong PIN was entered. Your PIN');
});

test('a PIN is of no use in another browser or from another site, and the log does not have it', async () => {
  const { member, at, tries } = await lockedPhoneWith('Rui');
  const form = { ...hiddenFields(await at(0).open(`/phone/people/${member.id}`), '/phone'), pin: PIN };
  const elsewhere = SharedBrowser.with(replicas.urls[0]!, '');
  await elsewhere.send('/phone', form);
  expect(elsewhere.cookie).toBe('');
  expect((await at(0).send('/phone', { ...form, pin: '0000' }, { 'sec-fetch-site': 'cross-site' })).status).toBe(403);
  expect(tries()).toEqual([]);

  expect(JSON.stringify(replicas.history())).not.toContain(PIN);
  const exported = await (await fetch(`${replicas.urls[0]}/events`, { headers: bearer(member) })).text();
  expect(exported).toContain('phone-shared');
  expect(exported).not.toContain('pinHash');
});
