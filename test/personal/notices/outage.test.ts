// A mail server that refuses everybody's emails for longer than their retries last.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { createLogger } from '#engine/http/opening';
import type { Person } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { openTown } from '../../support/town-builders.ts';
import type { TestTown } from '../../support/town.ts';

const WARNING = 'Emails are not going out';

let server: SmtpServer;
let town: TestTown;
let mara: Person;
let logged: string;

async function joinWithAddress(name: string): Promise<Person> {
  const member = await town.member(name);
  await town.does(member, 'PUT /my-page/contact', { address: `${name}@quay.example` });
  await town.passes({ seconds: 1 });
  const code = /: ([0-9a-f]{12})$/m.exec(server.taken.at(-1)!.message)![1];
  await town.does(member, 'POST /my-page/contact/confirmation', { code });
  return member;
}

beforeEach(async () => {
  server = await smtpServer();
  logged = '';
  const logger = createLogger('warn', { write: (line) => void (logged += line) });
  town = await openTown({ logger, argv: ['--mail', `smtp://127.0.0.1:${server.port}?from=town@quay.example`] });
  mara = await joinWithAddress('mara');
  await joinWithAddress('noor');
});
afterEach(async () => {
  await town.close();
  await server.close();
});

const todayOf = async ({ id }: Person) => (await (await browserOf(town.service, id)).open('/')).text;
const listToldOfVote = () =>
  server.taken.flatMap(({ to, message }) => (/^Subject: Vote open/m.test(message) ? to : [])).toSorted();

async function openVoteAndWaitADay(): Promise<void> {
  await town.proposal('night-bell', []);
  await town.passes({ days: 3 });
  await town.passes({ days: 1 });
}

test.each([
  ['MAIL', '553 5.1.8 dominio desconhecido'],
  ['RCPT', '554 5.7.1 Zugriff verweigert'],
  ['RCPT', '550 5.1.1 <town@quay.example>: Absender unbekannt'],
  ['.', '554 5.2.252 Message rejected'],
] as const)(
  'refused at %s, emails wait, stewards and the output say so, and they go out after the mend',
  async (stage, reply) => {
    server.refusals.set(stage, reply);
    await openVoteAndWaitADay();
    expect(logged).toMatch(/a notice could not be sent/);
    expect(logged).not.toContain('quay.example');
    expect(await todayOf(town.zara)).toContain(WARNING);
    expect(await todayOf(mara)).not.toContain(WARNING);

    server.refusals.clear();
    await town.passes({ minutes: 5 });
    expect(listToldOfVote()).toEqual(['mara@quay.example', 'noor@quay.example']);
    expect(await todayOf(town.zara)).not.toContain(WARNING);
  },
);

test('a full mailbox does not hide an outage', async () => {
  server.answers.set('mara@quay.example', '552 5.2.2 full');
  server.refusals.set('.', '554 Message rejected');
  await openVoteAndWaitADay();
  expect(await todayOf(town.zara)).toContain(WARNING);
  server.refusals.clear();
  await town.passes({ minutes: 5 });
  expect(listToldOfVote()).toEqual(['noor@quay.example']);
});

test.each(['denied by policy', 'mail from town@quay.example is blocked'])(
  'one refused address is no outage, but the output says that an email was not taken: %s',
  async (reply) => {
    server.answers.set('mara@quay.example', `554 5.7.1 ${reply}`);
    await openVoteAndWaitADay();
    expect(logged).toMatch(/"reason":"554 5.7.1".*an email was not taken/);
    expect(await todayOf(town.zara)).not.toContain(WARNING);
    server.answers.clear();
    await town.passes({ hours: 1 });
    expect(listToldOfVote()).toEqual(['noor@quay.example']);
  },
);
