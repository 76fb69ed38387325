// The subscriber in the API guide and deploy/accounts.mjs, run against a cluster with users.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { connect, disconnect } from '#engine/event-log/eventstoredb/connection.ts';
import { readBackwards, readLastEvent } from '#engine/event-log/eventstoredb/reads.ts';
import { foreignEvent } from '../engine/event-log/eventstoredb-place.ts';
import { CHILD_ENV } from '../support/child-env.ts';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { testCertificate } from '../support/eventstoredb-server/tls.ts';
import { journey } from '../support/journey.ts';
import type { Townsperson } from '../support/person.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { kg, openTown } from '../support/town-builders.ts';
import type { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';
import { appendVoid } from '../support/void-append.ts';
import { biolithic } from './biolithic.ts';

journey();

const guide = readFileSync(new URL('../../docs/api.md', import.meta.url), 'utf8');
const program = /^```js\n(.*?)^```/ms.exec(guide)![1]!;

const place = temporaryDirectory();
const at = (name: string): string => join(place.path, name);
let cluster: TestServer;
let town: TestTown;
let meridian: string;
let rana: Townsperson;
let subscriber: ChildProcess | undefined;
const output = { stdout: '', stderr: '' };

const as = (user: string): string => `esdb://${user}:${user}-word@localhost:${cluster.port}?tlsCAFile=${at('ca.crt')}`;

beforeAll(async () => {
  cluster = await TestServer.start({
    tls: testCertificate,
    credentials: { username: 'admin', password: 'admin-word' },
  });
  copyFileSync(new URL('../../deploy/accounts.mjs', import.meta.url), at('accounts.mjs'));
  writeFileSync(at('ca.crt'), testCertificate.certificate);
  writeFileSync(at('siphons.mjs'), program);
  symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), at('node_modules'));
  await setUpAccounts();
  town = await openTown({ argv: ['--event-log', as('biolithic'), '--shared', '--max-lag', '600000'] });
  await town.addsMaterial('copper');
  await town.enacts('keep-it', [
    { kind: 'untouchable', id: 'copper', materials: ['copper'], parties: 'all-external', exceptions: [] },
  ]);
  meridian = await town.party('external', 'Meridian');
  rana = await town.representative(meridian, 'Rana');
});

afterAll(async () => {
  subscriber?.kill('SIGKILL');
  await town?.close();
  await cluster?.stop();
  place.remove();
});

/** Returns the line that the program should print. */
async function siphon(amount: number): Promise<string> {
  const body = { party: meridian, material: 'copper', quantity: kg(amount), purpose: 'Resale' };
  await town.refuses('DeniedByProtocol', rana, 'POST /requests', body);
  return `${lastAttempt().position} ${meridian} copper { amount: '${amount}', unit: 'KGM' }`;
}

const lastAttempt = () =>
  town.service.service.stores.log.readAll(0).findLast(({ type }) => type === 'defence.siphon-attempted.v1')!;

async function printed(count: number): Promise<string[]> {
  const lines = (): string[] => output.stdout.split('\n').slice(0, -1);
  await until(() => lines().length >= count, `${count} lines from the subscriber`);
  return lines();
}

async function setUpAccounts(): Promise<void> {
  const passwords = {
    ADMIN_PASSWORD: 'admin-word',
    SERVICE_PASSWORD: 'biolithic-word',
    REPORTS_PASSWORD: 'reports-word',
  };
  await promisify(execFile)(process.execPath, ['accounts.mjs'], {
    cwd: place.path,
    env: { ...CHILD_ENV, ...passwords, LEADER: `localhost:${cluster.port}`, NODE_EXTRA_CA_CERTS: at('ca.crt') },
  });
}

test('the subscriber’s account reads the links, and can neither read nor harm anything else', async () => {
  await until(() => cluster.store.readable('biolithic-events') !== 'missing', 'the first link');
  const client = connect(as('reports'));
  const denied = (call: Promise<unknown>) => expect(call).rejects.toMatchObject({ code: 7 });
  try {
    expect(await readLastEvent(client, 'biolithic-events')).toBeDefined();
    await denied(readLastEvent(client, 'biolithic.log-opened'));
    await denied(readBackwards(client, 'end', 1));
    for (const stream of [
      'biolithic.log-opened',
      'biolithic.new',
      'biolithic-events',
      'biolithic-clock',
      '$settings',
    ]) {
      await denied(client.appendToStream(stream, foreignEvent()));
      await denied(client.setStreamMetadata(stream, { maxCount: 1 }));
      await denied(client.deleteStream(stream));
      await denied(client.tombstoneStream(stream));
    }
  } finally {
    await disconnect(client);
  }
});

test('a user whom nobody has named may not read the links, and a check by that user says so', async () => {
  cluster.store.writeMetadata('biolithic-events', {});
  await town.addsMaterial('tin');
  await until(() => cluster.store.aclOf('biolithic-events') !== undefined, 'the service’s own ACL');
  expect(cluster.store.aclOf('biolithic-events')?.$r).toEqual(['$admins', 'biolithic']);
  subscriber = spawn(process.execPath, ['siphons.mjs'], {
    cwd: place.path,
    env: { ...CHILD_ENV, ESDB: as('reports') },
  });
  for (const name of ['stdout', 'stderr'] as const)
    subscriber[name]!.setEncoding('utf8').on('data', (text: string) => (output[name] += text));
  await until(() => output.stderr.includes('Access Denied'), 'the refusal');
  cluster.accounts.passwords.set('auditor', 'auditor-word');
  cluster.store.writeMetadata('$all', { $acl: { $r: ['biolithic', 'auditor'] } });
  expect(await biolithic('verify', 'log', '--data', town.service.data, '--event-log', as('auditor'))).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('biolithic-events was not checked'),
  });
});

test('once granted, it prints each siphon attempt once, despite a void one and a dropped subscription', async () => {
  const expected = [await siphon(500)];
  await setUpAccounts();
  expect(await printed(1)).toEqual(expected);

  const { type, data, metadata } = lastAttempt();
  const lost = { stream: `attempt-${randomUUID()}`, events: [{ type, data }], metadata: { actor: metadata.actor } };
  await appendVoid({ connectionString: as('biolithic') }, town.service.service.stores.log, lost);
  cluster.dropSubscriptions();
  expected.push(await siphon(20), await siphon(7));
  expect(await printed(3)).toEqual(expected);
});

test('it gets past somebody else’s event, and prints nothing twice when the links are written again', async () => {
  const expected = await printed(3);
  const foreign = { id: randomUUID(), type: 'Noted', contentType: 'application/json' };
  cluster.store.append('biolithic-events', 'any', [{ ...foreign, data: Buffer.from('{}'), metadata: Buffer.from('') }]);
  cluster.store.delete('biolithic-events', 'any');
  expected.push(await siphon(3));
  await until(() => cluster.store.aclOf('biolithic-events')?.$r !== undefined, 'the new ACL');
  await setUpAccounts();
  expect(await printed(4)).toEqual(expected);
});
