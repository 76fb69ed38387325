// One command backs up everything beside a running service, one restores it, and stewards see how long ago that was.
import { randomUUID } from 'node:crypto';
import { spawnSync } from 'node:child_process';
import {
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  renameSync,
  symlinkSync,
  globSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { copyDurably } from '#app/backups/backup-files.ts';
import { writeRunNote } from '#app/clock/last-run.ts';
import { openSqliteLog } from '#event-log';
import { instantOf, systemClock } from '#kernel';
import { readLastBackupTime, recordBackup } from '#app/backups/last-backup.ts';
import { KEY_PURPOSES, PublishedFiles } from '#runtime';
import { addPicture, EVERYTHING_PUBLIC } from '../chronicle/media/pictures.ts';
import { CHILD_ENV } from '../support/child-env.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { BIN, biolithic } from './biolithic.ts';

const KEY = 'secrets/service/issuer.key';

let files: ReturnType<typeof temporaryDirectory>;
let service: ServiceHere;
let town: TestTown;
let backup: string;
let photo: string;
/** Ids of published pictures. */
let kept: string;
let regretted: string;

const at = (...path: string[]): string => join(files.path, ...path);
const backUp = (target: string, ...flags: string[]) => biolithic('backup', target, '--data', service.data, ...flags);
const failure = (code: number, text: string) => ({ code, stderr: expect.stringContaining(text) });
const page = async (url: string, { token } = town.zara): Promise<string> =>
  (await fetch(url, { headers: { accept: 'text/html', authorization: `Bearer ${token}` } })).text();

function copyOfBackup(name: string): string {
  cpSync(backup, at(name), { recursive: true });
  return at(name);
}

function copyAsData(name: string): string {
  rmSync(join(copyOfBackup(name), 'manifest.txt'));
  return at(name);
}

beforeAll(async () => {
  files = temporaryDirectory();
  service = await startTestService({ argv: ['--keep-backups', '0'] });
  town = await TestTown.found(service, { publicity: EVERYTHING_PUBLIC });
  kept = await addPicture(service.url, town.zara);
  regretted = await addPicture(service.url, town.zara);
  const headers = { authorization: `Bearer ${town.zara.token}`, 'idempotency-key': 'fence' };
  const filed = await fetch(`${service.url}/evidence`, { method: 'POST', headers, body: 'a cut fence' });
  const { hash } = (await filed.json()) as { hash: string };
  photo = join('evidence', hash.slice(0, 2), hash);
  writeFileSync(join(service.data, 'evidence/incoming/half'), 'a cut');
  backup = (await backUp(at('nightly'))).stdout.split(': ')[0] as string;
});
afterAll(async () => {
  await service?.close();
  files.remove();
});

test('a restored town has its names, tokens, evidence and pictures', async () => {
  expect(await biolithic('restore', backup, '--data', at('new'), '--secrets', at('keys'), '--move')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('Delete the old data directory'),
  });
  expect(readFileSync(at('new', photo), 'utf8')).toBe('a cut fence');
  expect(readdirSync(at('new/evidence/published')).toSorted()).toEqual([kept, regretted].toSorted());
  const restored = await startTestService({ data: at('new'), argv: ['--secrets', at('keys')] });
  expect(await page(`${restored.url}/members`).finally(() => restored.close())).toContain('Zara');
});

test('a backup is private, and leaves out uploads under way', () => {
  expect([statSync(backup).mode & 0o777, statSync(join(backup, KEY)).mode & 0o777]).toEqual([0o700, 0o600]);
  expect(existsSync(join(backup, 'evidence/incoming'))).toBe(false);
});

test('only stewards are warned of a missing or old backup, until the same command has run again', async () => {
  rmSync(join(service.data, 'last-backup'));
  expect(await page(service.url)).toContain('No full backup is on record');
  expect(await page(service.url, await town.member('Mara'))).not.toContain('full backup');
  expect(await page(`${service.url}/?wall`)).not.toContain('full backup');
  await recordBackup(service.data, instantOf(Date.now() - 5 * 86_400_000));
  expect(await page(service.url)).toMatch(/The last full backup is [456] days old/);
  expect(await backUp(at('nightly'))).toMatchObject({ code: 0 });
  expect(readdirSync(at('nightly'))).toHaveLength(2);
  expect(await page(service.url)).toContain('Last full backup: ');
});

test('a backup that would be incomplete or contain itself is refused and not recorded', async () => {
  const before = await readLastBackupTime(service.data);
  expect(await backUp(at('never'), '--secrets', at('nowhere'))).toMatchObject(failure(3, 'SecretsMissing'));
  expect(await backUp(at('never'), '--evidence', at('nowhere'))).toMatchObject(failure(3, 'NoEvidence'));
  expect(await backUp(join(service.data, 'evidence'))).toMatchObject(failure(2, 'TargetInsideSource'));
  expect([existsSync(at('never')), await readLastBackupTime(service.data)]).toEqual([false, before]);
});

test('damaged evidence is named, and the rest is saved', async () => {
  writeFileSync(join(copyOfBackup('rotten'), photo), 'noise');
  expect(await backUp(at('rest'), '--evidence', at('rotten/evidence'))).toMatchObject(failure(1, at('rotten', photo)));
  expect(readdirSync(at('rest'))).toEqual([expect.stringMatching(/Z$/)]);
});

test('evidence and pictures that are on record but gone from the disk are named, unless they were withdrawn', async () => {
  rmSync(join(copyOfBackup('lost'), photo));
  rmSync(at('lost/evidence/published', kept));
  await new PublishedFiles(at('lost/evidence')).remove(regretted);
  const outcome = await backUp(at('short'), '--evidence', at('lost/evidence'));
  expect(outcome).toMatchObject(failure(1, at('lost', photo)));
  expect([kept, regretted].filter((medium) => outcome.stderr.includes(medium))).toEqual([kept]);
});

test('the first backup has every key of the service, even those that were never used', () => {
  expect(readdirSync(join(backup, 'secrets/service')).toSorted()).toEqual(KEY_PURPOSES.map((one) => `${one}.key`));
});

test.each([
  ['gone', (key: string) => rmSync(key)],
  ['damaged', (key: string) => writeFileSync(key, '')],
])('a person whose key is %s is named, and the rest is saved', async (how, spoil) => {
  const keys = join(copyOfBackup(`key-${how}`), 'secrets');
  for (const key of globSync(`${keys}/person/*/${town.oren.id}.key`)) spoil(key);
  const outcome = await backUp(at(`saved-${how}`), '--secrets', keys);
  expect(outcome).toMatchObject(failure(1, town.oren.id));
  expect(outcome.stderr).not.toContain(town.zara.id);
  expect(readdirSync(at(`saved-${how}`))).toEqual([expect.stringMatching(/Z$/)]);
});

test.each([
  ['gone', (key: string) => rmSync(key)],
  ['damaged', (key: string) => writeFileSync(key, readFileSync(key, 'latin1').replace(/\n./, '\n!'))],
])('a key of the service that is %s is named, and no older backup is deleted', async (how, spoil) => {
  const keys = join(copyOfBackup(`own-key-${how}`), 'secrets');
  await backUp(at(`kept-${how}`));
  spoil(join(keys, 'service/receipt.key'));
  const outcome = await backUp(at(`kept-${how}`), '--secrets', keys, '--keep', '1');
  expect(outcome).toMatchObject(failure(1, 'receipt.key'));
  expect(outcome.stdout).not.toContain('checked');
  expect(readdirSync(at(`kept-${how}`))).toHaveLength(2);
});

test('the service does not start without a key of its own, until it is put back or a new one is asked for', async () => {
  const data = at('without-a-key');
  await biolithic('restore', backup, '--data', data, '--move');
  expect(await biolithic('new-key', 'issuer', '--yes', '--data', data)).toMatchObject(failure(2, 'is not missing'));
  rmSync(join(data, KEY));
  expect(await biolithic('start', '--data', data, '--port', '0')).toMatchObject(
    failure(1, 'issuer.key: the key is missing; restore it from a backup'),
  );
  expect(await biolithic('new-key', 'issuer', '--data', data)).toMatchObject(failure(1, 'again with --yes'));
  expect(existsSync(join(data, KEY))).toBe(false);
  expect(await biolithic('new-key', 'issuer', '--yes', '--data', data)).toMatchObject({ code: 0 });
  await (await startTestService({ data })).close();
  expect(await biolithic('backup', at('after-the-loss'), '--data', data)).toMatchObject({ code: 0 });
});

test('--keep deletes the oldest backups of this history, and nothing else', async () => {
  const target = at('rotated');
  const backUpInto = async (...flags: string[]) =>
    basename((await backUp(target, ...flags)).stdout.split(': ')[0] ?? '');
  await (await openSqliteLog({ directory: at('neighbour'), namespace: 'biolithic', clock: systemClock })).shutdown();
  const stores = ['--secrets', join(backup, 'secrets'), '--evidence', join(backup, 'evidence')];
  const neighbours = await backUpInto('--data', at('neighbour'), ...stores);
  const renamed = 'biolithic-2020-before-the-upgrade';
  const unfinished = 'biolithic-2020-01-01T03-00-00.000Z.part';
  renameSync(copyOfBackup('to-rename'), join(target, renamed));
  mkdirSync(join(target, unfinished));
  symlinkSync(backup, join(target, basename(backup)));
  const oldest = await backUpInto();
  const older = await backUpInto();
  const others = [neighbours, renamed, unfinished, basename(backup)];

  rmSync(join(copyOfBackup('incomplete'), photo));
  const incomplete = await backUpInto('--keep', '1', '--evidence', at('incomplete/evidence'));
  expect(readdirSync(target).toSorted()).toEqual([...others, oldest, older, incomplete].toSorted());
  const newest = await backUpInto('--keep', '3');
  expect(readdirSync(target).toSorted()).toEqual([...others, older, incomplete, newest].toSorted());
});

test('no service starts in a backup, which can still be restored afterwards', async () => {
  const copy = copyOfBackup('opened');
  const before = readdirSync(copy);
  expect(await biolithic('start', '--data', copy, '--port', '0')).toMatchObject(
    failure(2, `biolithic restore ${copy} --data DIRECTORY`),
  );
  expect(readdirSync(copy)).toEqual(before);
  expect(await biolithic('restore', copy, '--data', at('after-opening'))).toMatchObject({ code: 0 });
});

test('no command that writes takes a backup for the data, the keys or the evidence', async () => {
  const copy = copyOfBackup('untouched');
  const list = () => readdirSync(copy, { recursive: true }).toSorted();
  const before = list();
  for (const command of [
    ['erase', randomUUID(), '--yes', '--data', copy],
    ['erase', randomUUID(), '--yes', '--data', at('elsewhere'), '--secrets', join(copy, 'secrets')],
    ['restore', backup, '--data', at('elsewhere'), '--evidence', join(copy, 'evidence')],
    ['rebuild', '--data', copy],
    ['confirm-date', '2147-03-01', '--data', copy],
    ['new-key', 'issuer', '--yes', '--data', copy],
    ['backup', at('of-a-backup'), '--data', copy],
  ])
    expect(await biolithic(...command)).toMatchObject(failure(2, `${copy} is a backup`));
  expect(await biolithic('verify', 'log', '--data', copy)).toMatchObject({ code: 0 });
  expect(list()).toEqual(before);
});

test('a town that has been running in a backup goes on once its manifest is deleted', async () => {
  const data = copyOfBackup('lived-in');
  writeRunNote(data, Date.now());
  await expect(startTestService({ data })).rejects.toThrow('delete its manifest.txt');
  rmSync(join(data, 'manifest.txt'));
  const living = await startTestService({ data });
  expect(await page(`${living.url}/members`).finally(() => living.close())).toContain('Zara');
});

test('--keep spares a backup that has become the data directory', async () => {
  const inUse = copyAsData(join('last-resort', basename(backup)));
  const outcome = await backUp(at('last-resort'), '--keep', '1', '--data', inUse);
  expect(outcome).toMatchObject(failure(0, `Left alone, because the service uses it: ${inUse}`));
  expect(existsSync(join(inUse, KEY))).toBe(true);
});

test('--keep needs a full backup, and keeps at least one', async () => {
  expect(await backUp(at('never'), '--keep', '0')).toMatchObject(failure(2, 'at least 1'));
  expect(await biolithic('backup', at('never'), '--no-all', '--keep', '2')).toMatchObject(
    failure(2, 'leave out --no-all'),
  );
});

test('a backup whose target takes no more names that disk, and leaves nothing behind', () => {
  const limited = ['--fsize=40000', BIN, 'backup', at('small'), '--data', service.data];
  const { status, stderr } = spawnSync('prlimit', limited, { env: CHILD_ENV, encoding: 'utf8' });
  expect({ code: status, stderr }).toMatchObject(failure(3, `the disk that holds ${at('small')}`));
  expect(readdirSync(at('small'))).toEqual([]);
});

test('a start or a restore on a full disk says that it is full', async () => {
  mkdirSync(at('full'));
  symlinkSync('/dev/full', at('full/writer.pid'));
  const message = `DiskFull: the disk that holds ${at('full')} is full`;
  expect(await biolithic('start', '--port', '0', '--data', at('full'))).toMatchObject(failure(1, message));
  expect(await biolithic('restore', backup, '--data', at('full'))).toMatchObject(failure(3, message));
});

test('a good backup succeeds even if its date cannot be recorded', async () => {
  mkdirSync(join(copyAsData('unwritable'), 'last-backup'));
  expect(await backUp(at('good'), '--data', at('unwritable'))).toMatchObject(failure(0, 'The backup is good, but'));
});

test('a failed copy leaves nothing that blocks the next restore', async () => {
  await expect(copyDurably(backup, at('interrupted/issuer.key'))).rejects.toMatchObject({ code: 'EISDIR' });
  expect(readdirSync(at('interrupted'))).toEqual([]);
});

test('nothing is restored from a backup with a damaged key, from a directory of backups, or over a log', async () => {
  writeFileSync(join(copyOfBackup('damaged'), KEY), 'noise');
  expect(await biolithic('restore', at('damaged'), '--data', at('never'))).toMatchObject(failure(1, KEY));
  expect(await biolithic('restore', at('nightly'), '--data', at('never'))).toMatchObject(failure(3, 'NoBackup'));
  expect(await biolithic('restore', at('typo'), '--data', at('never'))).toMatchObject(failure(3, 'does not exist'));
  expect(await biolithic('restore', backup, '--data', service.data)).toMatchObject(failure(3, 'TargetExists'));
  expect(existsSync(at('never'))).toBe(false);
});

test('a restore fills in what was lost, but never overwrites a key or brings back a withdrawn picture', async () => {
  const data = copyAsData('survived');
  rmSync(join(data, 'log.sqlite'));
  await new PublishedFiles(join(data, 'evidence')).remove(regretted);
  writeFileSync(join(data, KEY), 'another key');
  expect(await biolithic('restore', backup, '--data', data)).toMatchObject(failure(3, `${KEY} differs`));
  rmSync(join(data, KEY));
  expect(await biolithic('restore', backup, '--data', data)).toMatchObject({ code: 0 });
  expect(readFileSync(join(data, KEY))).toEqual(readFileSync(join(service.data, KEY)));
  expect(existsSync(join(data, 'evidence/published', regretted))).toBe(false);
});

const rootTest = process.getuid?.() === 0 ? test : test.skip;
const ownersIn = (directory: string) =>
  new Set(
    ['', ...readdirSync(directory, { recursive: true, encoding: 'utf8' })].map(
      (one) => statSync(join(directory, one)).uid,
    ),
  );

rootTest('what root restores belongs to the owner of the data directory, or else of the backup', async () => {
  chownSync(copyOfBackup('owned'), 4001, 4001);
  mkdirSync(at('prepared'));
  chownSync(at('prepared'), 4002, 4002);
  // A new disk, on which a restore was interrupted.
  for (const left of ['lost+found', 'restoring', 'secrets/service'])
    mkdirSync(at('made-by-root', left), { recursive: true });
  writeFileSync(at('made-by-root/writer.pid'), '1');
  for (const data of ['prepared', 'made-by-root', 'not/there/yet'])
    expect(await biolithic('restore', at('owned'), '--data', at(data))).toMatchObject({ code: 0 });
  expect(['prepared', 'made-by-root', 'not'].map((one) => [...ownersIn(at(one))])).toEqual([[4002], [4001], [4001]]);
});

rootTest('a restore gives away nothing that root had before, and says what is left to do', async () => {
  mkdirSync(at('system/other'), { recursive: true });
  chownSync(copyOfBackup('theirs'), 4001, 4001);
  expect(await biolithic('restore', at('theirs'), '--data', at('system'))).toMatchObject(failure(0, 'chown -R USER:'));
  expect(['', 'other', 'log.sqlite'].map((one) => statSync(at('system', one)).uid)).toEqual([0, 0, 4001]);
  expect(await biolithic('restore', backup, '--data', at('roots'))).toMatchObject(failure(0, 'chown -R USER:'));
});
