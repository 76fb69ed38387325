// A practice restore has everybody's addresses and phones, and must wake nobody, even with the real service's settings.
import { existsSync, globSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { readConfig } from '#app/config.ts';
import { listErasedPeople } from '#runtime';
import { confirmAddress } from '../defence/response/mail.ts';
import { insteadOfConnecting, openReceivers, type Receivers } from '../personal/alerts/receivers.ts';
import { journey } from '../support/journey.ts';
import { Browser, browserOf, fieldsOfLink } from '../support/plain-browser.ts';
import { startTestService } from '../support/service.ts';
import { smtpServer, type SmtpServer } from '../support/smtp-server.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { TestTown, townsperson } from '../support/town.ts';
import { until } from '../support/until.ts';
import { begin, biolithic } from './biolithic.ts';

journey();

const files = temporaryDirectory();
const at = (name: string) => join(files.path, name);
let receivers: Receivers, mail: SmtpServer, real: TestTown, connectAgain: () => void;
let settings: string[], backup: string, yard: string;

const countReached = () => [receivers.at('zara').length, receivers.at('siren').length, mail.taken.length];

beforeAll(async () => {
  [receivers, mail] = [await openReceivers(), await smtpServer()];
  connectAgain = insteadOfConnecting(() => connect(receivers.port, '127.0.0.1'));
  settings = Object.entries({
    '--mail': `smtp://127.0.0.1:${mail.port}?from=town@quay.example`,
    '--webhooks': receivers.webhook('siren').option,
    '--private-neighbours': '127.0.0.1',
    '--secrets': at('keys'),
    '--evidence': at('evidence'),
    '--backups': at('backups'),
  }).flat();
  const service = await startTestService({ data: at('real'), argv: settings });
  real = await TestTown.found(service);
  await real.does(real.zara, 'POST /my-page/push', receivers.phone('zara').subscription);
  await confirmAddress(mail, real.zara, 'zara');
  yard = await real.makes(real.zara, 'POST /places', { name: 'Yard', party: real.community });
  const made = await biolithic('backup', at('backups'), '--data', at('real'), ...settings.slice(6, 10));
  [backup = ''] = made.stdout.split(': ');
  const before = countReached();
  await real.does(real.oren, 'POST /incidents', { kind: 'heat', site: yard });
  await until(() => countReached().every((count, index) => count > before[index]!), 'the real alarm');
  await service.close();
});
afterAll(async () => {
  await Promise.all([receivers.close(), mail.close()]);
  connectAgain();
  files.remove();
});

test('a practice restore keeps everything in its directory', async () => {
  const env = { BIOLITHIC_SECRETS: at('elsewhere'), BIOLITHIC_EVENT_LOG: 'esdb://127.0.0.1:1?tls=false' };
  const { code } = await begin(['restore', backup, '--practice', '--data', at('drill')], { env }).ended;
  expect(code).toBe(0);
  expect(readdirSync(at('drill'))).toEqual(expect.arrayContaining(['log.sqlite', 'secrets', 'practice']));
  expect(existsSync(at('elsewhere'))).toBe(false);
});

test('its alarm reaches no phone, webhook or mailbox, and it contacts no neighbour', async () => {
  const before = countReached();
  const service = await startTestService({ data: at('drill'), argv: settings });
  try {
    const oren = townsperson(service.url, real.oren.id, real.oren.token);
    const zara = townsperson(service.url, real.zara.id, real.zara.token);
    const drill = new TestTown(service, real.community, [zara, oren, real.iva]);
    const incident = await drill.makes(oren, 'POST /incidents', { kind: 'heat', site: yard });
    await drill.until(`/alerts?subject=${incident}`, zara.token, (body) => JSON.stringify(body).includes('Refused'));
    await until(() => globSync('mail/*', { cwd: at('drill') }).length > 0, 'the email in its file');
    const address = `http://127.0.0.1:${receivers.port}`;
    await drill.refuses('ExampleContactsNobody', zara, 'POST /neighbours', { address });
  } finally {
    await service.close();
  }
  expect(countReached()).toEqual(before);
});

test('its service listens on loopback whatever the settings say, and says what it is', async () => {
  const env = { BIOLITHIC_HOST: '0.0.0.0' };
  const service = begin(['start', '--data', at('drill')], { env });
  await service.seen(/listens on http/);
  service.interrupt();
  expect((await service.ended).stdout).toMatch(
    /^This is a practice copy.*\nBiolithic listens on http:\/\/127\.0\.0\.1:/,
  );
});

test('its commands never reach the real service, which would accept its keys', async () => {
  const service = await startTestService({ data: at('real'), argv: settings });
  try {
    const env = { BIOLITHIC_PORT: new URL(service.url).port, BIOLITHIC_CLIENT_URL: service.url };
    const run = (...words: string[]) => begin([...words, '--data', at('drill')], { env });
    expect((await run('erase', real.iva.id, '--yes').ended).code).not.toBe(0);
    expect(await run('sign-in', real.iva.id).ended).toMatchObject({
      stdout: '',
      stderr: expect.stringContaining('start the practice copy first'),
    });
    expect(listErasedPeople(at('keys'))).toEqual([]);
  } finally {
    await service.close();
  }
});

test('a town with an issuer of its own is signed in to without that issuer', async () => {
  const argv = ['--issuer', `http://127.0.0.1:${receivers.port}`, '--client-id', 'quay'];
  const service = await startTestService({ data: at('drill'), argv });
  try {
    const iva = await browserOf(service, real.iva.id);
    expect((await iva.open('/my-page')).text).toContain('Iva');
  } finally {
    await service.close();
  }
});

test('its pages say that it is a copy, the alarm’s included, and the real town’s do not', async () => {
  const saysSo = async (data: string, argv: string[]) => {
    const service = await startTestService({ data: at(data), argv });
    try {
      const iva = await browserOf(service, real.iva.id);
      const pages = [await iva.open('/'), await iva.open('/alarm')];
      return pages.map(({ html }) => html.includes('This is a practice copy.'));
    } finally {
      await service.close();
    }
  };
  expect(await saysSo('drill', [])).toEqual([true, true]);
  expect(await saysSo('real', settings)).toEqual([false, false]);
});

test('its sign-in link works there, and not in the real town', async () => {
  const copy = await startTestService({ data: at('drill') });
  const town = await startTestService({ data: at('real'), argv: settings });
  try {
    const link = (await biolithic('sign-in', real.iva.id, '--data', at('drill'))).stdout.trim();
    const signInAt = async (url: string) => (await new Browser(url).send('/sign-in', fieldsOfLink(link))).status;
    expect(await signInAt(town.url)).toBeGreaterThanOrEqual(400);
    expect(await signInAt(copy.url)).toBe(303);
  } finally {
    await Promise.all([copy.close(), town.close()]);
  }
});

test('a drill inside the real town’s directory leaves that town real', async () => {
  expect((await biolithic('restore', backup, '--practice', '--data', at('real/practice'))).code).toBe(0);
  expect(readConfig(['--data', at('real/practice')], {}).isPractice).toBe(true);
  expect(readConfig(['--data', at('real')], {}).isPractice).toBeUndefined();
});

test('practice and a real restore never share a directory', async () => {
  mkdirSync(at('used'));
  writeFileSync(at('used/notes'), '');
  const refusal = (why: string) => ({ code: 2, stderr: expect.stringContaining(why) });
  expect(await biolithic('restore', backup, '--practice', '--data', at('used'))).toMatchObject(refusal('is not empty'));
  expect(await biolithic('restore', backup, '--data', at('drill'))).toMatchObject(refusal('marked for practice'));
  const env = { BIOLITHIC_DATA: at('new-machine') };
  expect(await begin(['restore', backup, '--practice'], { env }).ended).toMatchObject(refusal('directory of its own'));
  expect(await biolithic('backup', at('again'), '--data', at('drill'))).toMatchObject(refusal('is a practice copy'));
});
