// A borrower is reminded once before a loan's last day and once after it, by email and on their phone.
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { addDays, dayOf, msOf, msOfLocalTime } from '#kernel';
import type { Somebody } from '../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { insteadOfConnecting, openReceivers, type Receivers } from './receivers.ts';

const ZONE = 'Europe/Lisbon';

let town: TownWithYard;
let receivers: Receivers;
let restore: () => void;

beforeAll(async () => {
  receivers = await openReceivers();
  restore = insteadOfConnecting(() => connect(receivers.port, '127.0.0.1'));
  town = await openTownWithYard({
    rules: { token: { days: 365 } },
    argv: ['--webhooks', receivers.webhook('chat', '&endings=yes').option],
  });
});
afterAll(async () => {
  await town.close();
  await receivers.close();
  restore();
});

const inDays = (days: number) => addDays(dayOf(msOf(town.in({})), ZONE), days);
const inWords = (day: string) => new Date(day).toLocaleDateString('en', { dateStyle: 'full', timeZone: 'UTC' });

/** Moves the clock to a local time, some days from `day`. */
const itIs = (day: string, days: number, time: string) =>
  town.passes({
    minutes: Math.ceil((msOfLocalTime(`${addDays(day, days)}T${time}`, ZONE) - msOf(town.in({}))) / 60_000),
  });

/** Gives somebody a confirmed address and a phone. */
async function reachable(person: Somebody) {
  const name = randomUUID();
  const directory = join(town.service.data, 'mail');
  const subjects = () =>
    readdirSync(directory)
      .toSorted()
      .map((file) => readFileSync(join(directory, file), 'utf8'))
      .filter((letter) => letter.includes(`To: ${name}@`))
      .map((letter) => /^Subject: (.*?)\r?$/m.exec(letter)?.[1] ?? '');
  await town.does(person, 'PUT /my-page/contact', { address: `${name}@quay.example` });
  await town.passes({});
  await town.does(person, 'POST /my-page/contact/confirmation', { code: subjects()[0]?.slice(-12) });
  const phone = receivers.phone(name);
  await town.does(person, 'POST /my-page/push', phone.subscription);
  const emails = () => subjects().filter((subject) => !subject.startsWith('Confirm'));
  return {
    person,
    phone,
    emails,
    /** Both channels have brought these messages, and no others. */
    hasHeard(...titles: readonly string[]) {
      expect(phone.shown().map(({ title }) => title)).toEqual(titles);
      expect(emails().toSorted()).toEqual(titles.toSorted());
    },
  };
}

const newBorrower = async () => reachable(await town.member('Noor'));

async function lend(name: string, borrower: Somebody, until: string, to = borrower.id): Promise<string> {
  const lot = await town.lot(await town.material(name), 10);
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to, passes: 'custody', loan: { until } });
  await town.does(borrower, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  return lot;
}

test('a borrower hears once on the morning before the last day, and once on the morning after it', async () => {
  const [{ person, phone, hasHeard }, day] = [await newBorrower(), inDays(7)];
  const lot = await lend('Ladder', person, day);
  await itIs(day, -1, '07:30');
  hasHeard();
  await itIs(day, -1, '10:30');
  hasHeard('Due back soon: Ladder');
  await itIs(day, 1, '07:30');
  hasHeard('Due back soon: Ladder');
  await itIs(day, 11, '12:00');
  hasHeard('Due back soon: Ladder', 'Overdue: Ladder');
  const message = { path: `/lots/${lot}`, body: expect.stringContaining(`${inWords(day)}: Ladder.`), isUrgent: false };
  expect(phone.shown()).toMatchObject([message, message]);
  expect(receivers.at('chat')).toEqual([]);
});

test('loans that end on one day share a message, which names only what is still out', async () => {
  const [{ person, phone, hasHeard }, day] = [await newBorrower(), inDays(7)];
  const rope = await lend('Rope', person, day);
  const tent = await lend('Tent', person, day);
  await lend('Saw', person, addDays(day, 30));
  await itIs(day, 0, '12:00');
  await town.does(town.kim, `POST /loans/${tent}/return`);
  await town.does(town.kim, `POST /loans/${rope}/return`, { quantity: kg(4) });
  await itIs(day, 2, '12:00');
  hasHeard('Due back soon: Rope, Tent', 'Overdue: Rope');
  expect(phone.shown()).toMatchObject([{ path: '/loans' }, { path: `/lots/${rope}` }]);
});

test('nothing is said of what is back, or waits for the lender to confirm that it is', async () => {
  const [{ person, hasHeard }, day] = [await newBorrower(), inDays(7)];
  await town.does(town.kim, `POST /loans/${await lend('Drill', person, day)}/return`);
  const saw = await lend('Saw', person, day);
  await itIs(day, -2, '18:00');
  await town.does(person, `POST /lots/${saw}/offers`, { to: town.community, passes: 'custody' });
  await itIs(day, 2, '12:00');
  hasHeard();
});

test('a loan until tomorrow is remembered on its last morning, and one until tonight only afterwards', async () => {
  const [{ person, hasHeard }, day] = [await newBorrower(), inDays(2)];
  await itIs(day, -1, '08:30');
  await lend('Cart', person, day);
  await lend('Spade', person, addDays(day, -1));
  await itIs(day, -1, '23:00');
  hasHeard();
  await itIs(day, 0, '12:00');
  hasHeard('Due back soon: Cart', 'Overdue: Spade');
});

test('the reminders follow a changed day, and other loans keep theirs', async () => {
  const [{ person, hasHeard }, day] = [await newBorrower(), inDays(7)];
  await lend('Rope', person, day);
  const tent = await lend('Tent', person, day);
  await itIs(day, 0, '12:00');
  await town.does(town.kim, `POST /loans/${tent}/extension`, { until: addDays(day, 7) });
  await itIs(day, 5, '12:00');
  hasHeard('Due back soon: Rope, Tent', 'Overdue: Rope');
  await itIs(day, 9, '12:00');
  hasHeard('Due back soon: Rope, Tent', 'Overdue: Rope', 'Due back soon: Tent', 'Overdue: Tent');
});

test('the reminders follow a lot that the borrower passes on', async () => {
  const first = await newBorrower();
  const second = await newBorrower();
  const day = inDays(7);
  const lot = await lend('Pump', first.person, day);
  const transfer = await town.makes(first.person, `POST /lots/${lot}/offers`, {
    to: second.person.id,
    passes: 'custody',
  });
  await town.does(second.person, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  await itIs(day, 2, '12:00');
  first.hasHeard();
  second.hasHeard('Due back soon: Pump', 'Overdue: Pump');
});

test('an outside party is reminded through its representative', async () => {
  const [{ person, hasHeard }, day] = [await reachable(town.rana), inDays(7)];
  await lend('Press', person, day, town.meridian);
  await itIs(day, 2, '12:00');
  hasHeard('Due back soon: Press', 'Overdue: Press');
});

test('the emails can be turned off', async () => {
  const [{ person, emails }, day] = [await newBorrower(), inDays(7)];
  await lend('Ladder', person, day);
  await itIs(day, 0, '12:00');
  await town.does(person, 'PUT /my-page/notices', { off: ['loan-due'] });
  await itIs(day, 2, '12:00');
  expect(emails()).toEqual(['Due back soon: Ladder']);
});

test('a borrower without a phone is not listed as somebody whom an alert missed', async () => {
  const day = inDays(7);
  await lend('Ladder', await town.member('Ole'), day);
  await itIs(day, 2, '12:00');
  expect(await town.reads(town.kim, '/alerts')).toMatchObject({ rows: [] });
});
