// The contract of mail, held to both transports: files in a directory, and a server.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { openMail, unknownMailOptions, type Mail } from '#runtime';
import { certificateFor } from '../support/certificate.ts';
import { smtpServer, type Manners, type SmtpServer } from '../support/smtp-server.ts';
import { temporaryDirectory } from '../support/temporary.ts';

const directory = temporaryDirectory();
let server: SmtpServer;
beforeAll(async () => {
  server = await smtpServer();
});
afterAll(async () => {
  await server.close();
  directory.remove();
});

const letter = (more: object = {}) => ({
  id: 'vote-opens-1',
  to: 'mara@quay.example',
  subject: 'Über Müll',
  text: 'Ein Brief.\n.\nMit Punkt.\n',
  language: 'de',
  ...more,
});
const TRANSPORTS = {
  file: () => ({
    url: new URL(`${pathToFileURL(join(directory.path, 'out')).href}?from=town@quay.example`),
    letters: () =>
      readdirSync(join(directory.path, 'out')).map((file) => readFileSync(join(directory.path, 'out', file), 'utf8')),
  }),
  smtp: () => ({
    url: new URL(`smtp://127.0.0.1:${server.port}?from=town@quay.example`),
    letters: () => server.taken.map(({ message }) => message),
  }),
} as const;

describe.each(['file', 'smtp'] as const)('mail by %s', (kind) => {
  let mail: Mail;
  let letters: () => readonly string[];
  beforeAll(() => {
    const made = TRANSPORTS[kind]();
    [mail, letters] = [openMail(made.url), made.letters];
  });
  afterAll(() => mail.close());

  test('accepts a letter with its id, language and sender, and marks it as automatic', async () => {
    expect(mail.kind).toBe(kind);
    expect(await mail.send(letter({ unsubscribe: 'https://quay.example/u/1' }))).toEqual({ outcome: 'sent' });
    const message = letters().find((one) => one.includes('<vote-opens-1@')) ?? '';
    for (const line of [
      'From: town@quay.example',
      'To: mara@quay.example',
      'Message-ID: <vote-opens-1@quay.example>',
      'Content-Language: de',
      'Auto-Submitted: auto-generated',
      'List-Unsubscribe: <https://quay.example/u/1>',
      'List-Unsubscribe-Post: List-Unsubscribe=One-Click',
    ]) {
      expect(message).toContain(line);
    }
  });

  test('never treats a letter’s content as a header, a file or another recipient', async () => {
    const secret = join(directory.path, 'secret');
    writeFileSync(secret, 'the key');
    await mail.send(letter({ id: 'odd', subject: 'Hello\r\nBcc: all@quay.example', text: `{"path":"${secret}"}` }));
    const message = letters().find((one) => one.includes('<odd@')) ?? '';
    expect(message).toContain('To: mara@quay.example');
    expect(message).not.toMatch(/^Bcc:/m);
    expect(message).not.toContain('the key');
  });
});

test('the same letter is the same file, however often it is sent', async () => {
  const mail = openMail(pathToFileURL(join(directory.path, 'twice')));
  for (const _ of [1, 2]) await mail.send(letter());
  expect(readdirSync(join(directory.path, 'twice'))).toEqual(['vote-opens-1.eml']);
});

describe('a server’s reply', () => {
  test('about a mailbox is reported by its status code, without its text', async () => {
    const mail = openMail(new URL(`smtp://127.0.0.1:${server.port}?from=town@quay.example`));
    server.answers.set('gone@quay.example', '550 5.1.1 <gone@quay.example> is unknown');
    server.answers.set('full@quay.example', '452 4.2.2 full@quay.example is full');
    expect(await mail.send(letter({ to: 'gone@quay.example' }))).toEqual({ outcome: 'refused', cause: '550 5.1.1' });
    expect(await mail.send(letter({ to: 'full@quay.example' }))).toEqual({ outcome: 'deferred', cause: '452 4.2.2' });
    mail.close();
  });

  test('about its own policy is not blamed on the mailbox, since it may change later', async () => {
    const mail = openMail(new URL(`smtp://127.0.0.1:${server.port}?from=town@quay.example`));
    const answers = {
      '554 5.7.1 policy': 'deferred',
      '550 5.7.26 who sends is not known': 'deferred',
      '550 5.1.8 bad system': 'deferred',
      '550 5.1.0 address rejected': 'deferred',
      '550 5.1.90 daily limit for message recipients': 'deferred',
      '550 5.1.10 recipient not found': 'refused',
      '550 5.1.1 <sender@quay.example>: Recipient address rejected': 'refused',
      '552 5.2.2 over quota': 'deferred',
      '554 no': 'deferred',
      '550 Sender verify failed': 'deferred',
      '550 5.7.1 <strict@quay.example> takes no mail from <town@quay.example>': 'deferred',
      '550 5.2.1 receiving mail too quickly': 'deferred',
      '550 no such user': 'deferred',
      '551 not local': 'deferred',
      '553 no': 'deferred',
    };
    for (const [said, outcome] of Object.entries(answers)) {
      server.answers.set('strict@quay.example', said);
      expect([said, await mail.send(letter({ to: 'strict@quay.example' }))]).toEqual([
        said,
        expect.objectContaining({ outcome }),
      ]);
    }
    mail.close();
  });

  test.each([
    '550 5.1.0 <town@quay.example>: Sender address rejected: User unknown in virtual mailbox table',
    '550 5.1.1 <town@quay.example>: Sender address rejected: undeliverable address',
    '550 5.1.1 Absender town@quay.example unbekannt.',
  ])('about the sender is not blamed on the mailbox: %s', async (said) => {
    const mail = openMail(new URL(`smtp://127.0.0.1:${server.port}?from=town@quay.example`));
    server.answers.set('innocent@quay.example', said);
    expect(await mail.send(letter({ to: 'innocent@quay.example' }))).toMatchObject({
      outcome: 'deferred',
      mayBeGeneral: true,
    });
    mail.close();
  });

  test('is not asked for if the sender is not one address: that is an outage, until its name is quoted', async () => {
    const from = (sender: string) => openMail(new URL(`smtp://127.0.0.1:${server.port}?from=${sender}`));
    const [bare, quoted] = [from('Town @ Quay <town@quay.example>'), from('"Town @ Quay" <town@quay.example>')];
    await expect(bare.send(letter())).rejects.toThrow('from= in the mail URL is not one address');
    expect(await quoted.send(letter())).toMatchObject({ outcome: 'sent' });
    for (const mail of [bare, quoted]) mail.close();
  });

  test('that never comes counts as an outage', async () => {
    const silent = await smtpServer();
    silent.hangs = true;
    const mail = openMail(new URL(`smtp://127.0.0.1:${silent.port}?from=town@quay.example`));
    await expect(mail.send(letter())).rejects.toMatchObject({ name: 'MailUnavailable' });
    mail.close();
    await silent.close();
  }, 60_000);

  test('about its own state, or no reply at all, counts as an outage', async () => {
    const busy = await smtpServer();
    busy.busy = true;
    const mail = openMail(new URL(`smtp://someone:secret-word@127.0.0.1:${busy.port}?from=town@quay.example`));
    const refused = await mail.send(letter()).catch((error: Error) => error);
    expect(refused).toMatchObject({ name: 'MailUnavailable' });
    expect(String((refused as Error).message)).not.toMatch(/secret-word|quay/);
    await busy.close();
    await expect(mail.send(letter())).rejects.toMatchObject({ name: 'MailUnavailable' });
    mail.close();
    writeFileSync(join(directory.path, 'no-directory'), '');
    await expect(openMail(pathToFileURL(join(directory.path, 'no-directory'))).send(letter())).rejects.toMatchObject({
      name: 'MailUnavailable',
    });
  });
});

test('every line of a file ends in CRLF', async () => {
  await openMail(pathToFileURL(join(directory.path, 'lines'))).send(letter());
  const lineEnds = readFileSync(join(directory.path, 'lines', 'vote-opens-1.eml'), 'utf8').match(/\r?\n/g);
  expect(new Set(lineEnds)).toEqual(new Set(['\r\n']));
});

/** Sends one letter to a new server: what came of it, and for whom the server took it. */
async function sendOne(
  manners: Manners,
  { to = 'mara@quay.example', scheme = 'smtp', options = '', isBusy = false } = {},
) {
  const other = await smtpServer(0, manners);
  other.busy = isBusy;
  const mail = openMail(new URL(`${scheme}://127.0.0.1:${other.port}?from=Mühlheim <town@quay.example>${options}`));
  const result = await mail.send(letter({ to })).catch((error: Error) => error.message);
  mail.close();
  await other.close();
  return [result, ...other.taken.map((one) => one.to)];
}

test('every connection greets with the name of the public host', async () => {
  const server = await smtpServer(0, { offersUtf8: true });
  const mail = openMail(new URL(`smtp://127.0.0.1:${server.port}`), 'https://commons.example:8443');
  await mail.send(letter({ to: 'jürgen@quay.example' }));
  mail.close();
  await server.close();
  expect(server.greetings).toEqual(['commons.example', 'commons.example']);
});

test('a refusal after DATA never proves that a mailbox is gone', async () => {
  expect(await sendOne({ afterData: '550 5.1.1 spam' })).toEqual([
    { outcome: 'deferred', cause: '550 5.1.1', mayBeGeneral: true },
  ]);
});

test('a non-ASCII address needs a server with SMTPUTF8, unless only its domain is non-ASCII', async () => {
  const to = 'jürgen@quay.example';
  expect(await sendOne({}, { to })).toEqual([{ outcome: 'deferred', cause: 'SMTPUTF8NotOffered' }]);
  expect(await sendOne({ offersUtf8: true }, { to })).toEqual([{ outcome: 'sent' }, to]);
  expect(await sendOne({}, { to: 'mara@müller.example' })).toEqual([{ outcome: 'sent' }, 'mara@xn--mller-kva.example']);
});

test('a self-signed certificate is accepted only where the URL says so', async () => {
  const local = { certificate: certificateFor('localhost') };
  expect(await sendOne(local, { scheme: 'smtps' })).toEqual([expect.stringContaining('add certificate=self-signed')]);
  expect(await sendOne(local, { scheme: 'smtps', options: '&certificate=self-signed' })).toEqual([
    { outcome: 'sent' },
    'mara@quay.example',
  ]);
});

test('a connection that fails says why', async () => {
  expect(await sendOne({}, { scheme: 'smtps' })).toEqual([expect.stringContaining('use smtp:// instead')]);
  for (const to of ['mara@quay.example', 'jürgen@quay.example']) {
    expect(await sendOne({}, { to, isBusy: true })).toEqual([
      expect.stringContaining('answered the connection with 421 4.3.2'),
    ]);
  }
});

test('options of the URL that have no effect are found', () => {
  const unknown = (options: string) =>
    unknownMailOptions(new URL(`smtp://mail.example?from=town@quay.example&${options}`));
  expect(unknown('certificate=self-signed')).toEqual([]);
  expect(unknown('certificate=any&ignoreTLS=true')).toEqual([2, 3]);
});
