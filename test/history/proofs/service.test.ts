// Checkpoints, proofs and the witness, against a running community.
import { randomUUID } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { backupLog, logFileIn, restoreLog } from '#event-log';
import {
  parsePublicKey,
  verifyCheckpoint,
  verifyProof,
  verifyReceipt,
  parseReceipt,
  type Receipt,
} from '#history/proofs';
import { biolithic } from '../../cli/biolithic.ts';
import { journey } from '../../support/journey.ts';
import { Browser } from '../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { call, done, positionOf } from '../../support/requests.ts';
import { TestTown } from '../../support/town.ts';

journey();

const place = temporaryDirectory();
const [data, backup, kept] = ['data', 'backup', 'kept.txt'].map((name) => join(place.path, name)) as [
  string,
  string,
  string,
];
let here: ServiceHere;
let town: TestTown;
let key: string;

const get = (path: string, by?: { readonly token: string }) => call(here.url, 'GET', path, { token: by?.token });
const textOf = async (...asked: Parameters<typeof get>) => (await get(...asked)).body['text'] as string;
const witnesses = () => biolithic('witness', here.url, '--key', key, '--keep', kept);

/** Only Zara and Oren may see this entry. */
const delegates = async (to = town.oren) =>
  positionOf(await done(here.url, 'PUT', '/delegations/all', { token: town.zara.token, body: { to: to.id } }));

const appends = (type: string, datas: readonly object[]) =>
  here.service.stores.log.append({
    stream: `test-${randomUUID()}`,
    expected: 'none',
    events: datas.map((one) => ({ type, data: one })),
    guards: [],
    commandId: randomUUID(),
    attempt: 0,
    metadata: { actor: 'system' },
  });

beforeAll(async () => {
  here = await startTestService({ data });
});
afterAll(async () => {
  await here.close();
  place.remove();
});

test('before the founding there is nothing to sign', async () => {
  for (const path of ['key', 'checkpoint', 'consistency?from=1&to=1'])
    expect((await get(`/record/${path}`)).body).toMatchObject({ name: 'CommunityNotFounded' });
  expect((await new Browser(here.url).open('/record/key')).status).toBe(404);
});

describe('in a community', () => {
  let delegation: number;
  beforeAll(async () => {
    town = await TestTown.found(here, { delegation: { allowed: true, topics: [] } });
    key = (await get('/record/key')).body['key'] as string;
    delegation = await delegates();
  });

  test('anybody can get the current checkpoint or any earlier one', async () => {
    expect(key).toMatch(`biolithic/${town.community}+`);
    expect(verifyCheckpoint(await textOf('/record/checkpoint'), parsePublicKey(key)).size).toBeGreaterThanOrEqual(
      delegation,
    );
    expect(verifyCheckpoint(await textOf('/record/checkpoint?asOf=3'), parsePublicKey(key)).size).toBe(3);
  });

  test('a page shows the key, the checkpoint and the command that checks them', async () => {
    const { html, text } = await new Browser(here.url).open(`/record/key?asOf=${delegation}`);
    expect(html).toContain(await textOf(`/record/checkpoint?asOf=${delegation}`));
    expect(text).toContain(`biolithic witness ${here.url} --key ${key} --keep checkpoint.txt`);
  });

  test('the proof of an entry shows it, and can be checked at the command line', async () => {
    const file = join(place.path, 'entry.tlog-proof');
    writeFileSync(file, await textOf(`/record/proofs/${delegation}`, town.zara));
    const { code, stdout } = await biolithic('verify', 'proof', file, '--key', key);
    expect(stdout).toContain(`Entry ${delegation} is among`);
    expect(stdout).toContain(town.oren.id);
    expect(code).toBe(0);
  });

  test('an entry that the reader may not see gets the same answer as one that does not exist', async () => {
    const asked = [
      get(`/record/proofs/${delegation}`),
      get(`/record/proofs/${delegation}`, town.iva),
      get('/record/proofs/99999'),
      get(`/record/proofs/${delegation}?asOf=3`, town.zara),
    ];
    for (const { body } of await Promise.all(asked)) expect(body).toMatchObject({ name: 'NotFound' });
  });

  test('a receipt holds the checkpoint of its own moment, and stays the same as the log grows', async () => {
    const { body } = await get(`/receipts/${delegation}`, town.zara);
    const { root } = verifyCheckpoint(await textOf(`/record/checkpoint?asOf=${delegation}`), parsePublicKey(key));
    expect(verifyReceipt(parseReceipt(JSON.stringify(body)) as Receipt, parsePublicKey(key))).toEqual(root);
    await delegates(town.iva);
    expect((await get(`/receipts/${delegation}`, town.zara)).body).toEqual(body);
  });

  test.each([
    ['consistency', 400],
    ['consistency?from=0&to=2', 400],
    ['consistency?from=3&to=2', 400],
    ['consistency?from=1&to=2.5', 400],
    ['consistency?from=1&to=99999', 422],
    ['checkpoint?asOf=0', 404],
    ['proofs/0', 404],
    ['proofs/first', 404],
  ])('/record/%s is refused with %i', async (path, status) => {
    expect((await get(`/record/${path}`)).status).toBe(status);
  });

  test('a witness follows the log as it grows, and raises the alarm when a backup is restored', async () => {
    await backupLog(logFileIn(data), join(place.path, 'backup.sqlite'));
    await restoreLog(join(place.path, 'backup.sqlite'), backup);
    cpSync(join(data, 'secrets'), join(backup, 'secrets'), { recursive: true });
    writeFileSync(kept, await textOf('/record/checkpoint'));
    await appends(
      'test.filled.v1',
      Array.from({ length: 600 }, (_, n) => ({ n })),
    );
    expect(await witnesses()).toMatchObject({ code: 0, stdout: expect.stringContaining('has grown') });
    const grown = readFileSync(kept, 'utf8');
    expect(verifyCheckpoint(grown, parsePublicKey(key)).size).toBeGreaterThan(600);

    await here.close();
    // The longer log's cache stays in place, as it would in a real restore.
    cpSync(join(data, 'tree.cache'), join(backup, 'tree.cache'));
    here = await startTestService({ data: backup });
    expect(await witnesses()).toMatchObject({ code: 1, stderr: expect.stringContaining('has lost entries') });
    const [conflict = ''] = readdirSync(place.path).filter((name) => name.startsWith('kept.txt.conflict-'));
    expect(verifyCheckpoint(readFileSync(join(place.path, conflict), 'utf8'), parsePublicKey(key)).size).toBeLessThan(
      600,
    );
    expect(readFileSync(kept, 'utf8')).toBe(grown);
  });

  test('a witness does not overwrite a file that is not a checkpoint', async () => {
    writeFileSync(kept, 'My notes');
    expect(await witnesses()).toMatchObject({ code: 2, stderr: expect.stringContaining('is not a checkpoint') });
    expect(readFileSync(kept, 'utf8')).toBe('My notes');
  });

  test('a trustee’s released key is proven without being shown', async () => {
    const released = { proposal: randomUUID(), round: 1, trustee: town.iva.id, privateKey: 'never shown' };
    const { lastPosition } = await appends('governance.trustee-key-released.v1', [released]);
    const proven = verifyProof(await textOf(`/record/proofs/${lastPosition}`), parsePublicKey(key));
    expect(proven.position).toBe(lastPosition);
    expect(proven).not.toHaveProperty('event');
  });
});
