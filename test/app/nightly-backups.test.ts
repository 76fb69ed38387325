// The service backs itself up every night, keeps a stated number, spares the disk, and tells stewards what is wrong.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { backupNameOf, readAndVerifyManifest } from '#app/backups/backup-files.ts';
import { backUpForTheNight } from '#app/backups/nightly-backup.ts';
import { instantOf, msOfDuration, VERSION, type Duration } from '#kernel';
import { SteeredClock } from '../engine/runtime/service.ts';
import { call, done } from '../support/requests.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

/** In July, the town's clocks in Lisbon are an hour ahead of these times. */
const FOUNDED = '2147-07-01T12:00:00.000Z';
const SAME_DISK = 'A copy on the same disk does not survive the disk';

let files: TemporaryDirectory;
let clock: SteeredClock;
let here: ServiceHere;
let town: TestTown;
let photo: string;

const at = (...path: string[]): string => join(files.path, ...path);
const kept = (): string[] =>
  readdirSync(at('backups'))
    .filter((name) => name !== 'revoked.jsonl')
    .toSorted();
const days = (): string[] => kept().map((name) => name.slice(15, 20));
const start = (keep = '3') =>
  startTestService({ data: at('data'), clock, argv: ['--backups', at('backups'), '--keep-backups', keep] });

async function passes(time: Duration): Promise<void> {
  clock.pass(msOfDuration(time));
  await here.service.backups?.backUpIfDue();
}

async function nights(count: number): Promise<void> {
  for (let night = 0; night < count; night++) await passes({ days: 1 });
}

const zarasToken = async () =>
  (await here.service.issuer!.mint(town.zara.id, 'today', instantOf(clock.now() + 60_000))).token;

async function today(): Promise<string> {
  const { body } = await done(here.url, 'GET', '/', { token: await zarasToken(), headers: { accept: 'text/html' } });
  return String(body['text']);
}

async function erasesSomebody(): Promise<void> {
  const { id } = await town.member('Mara');
  await nights(1);
  await done(here.url, 'POST', '/erasures', { token: await here.operatorToken(), body: { person: id } });
  await until(() => existsSync(at('data/secrets/person/erased', id)), 'the erasure');
}

beforeEach(async () => {
  files = temporaryDirectory();
  clock = new SteeredClock(FOUNDED);
  here = await start();
  town = await TestTown.found(here);
  const hash = String((await town.zara.brings('a cut fence', 'text/plain')).body.hash);
  photo = join('evidence', hash.slice(0, 2), hash);
});
afterEach(async () => {
  await here.close();
  files.remove();
});

test('one checked backup is made at 3 in the town’s night, and says which version made it', async () => {
  await passes({ hours: 13, minutes: 59 });
  expect(kept()).toEqual([]);
  expect(await today()).toContain(`The first full backup will be made tonight. ${SAME_DISK}`);
  await passes({ minutes: 1 });
  await passes({ hours: 12 });
  expect(kept()).toEqual(['biolithic-2147-07-02T02-00-00.000Z']);
  const backup = at('backups', kept()[0]!);
  expect([...(await readAndVerifyManifest(backup)).hashes.keys()]).toContain(photo);
  expect(readFileSync(join(backup, 'version.txt'), 'utf8')).toBe(`Biolithic ${VERSION}\n`);
  expect(await today()).toMatch(new RegExp(`Last full backup: today, 0?3:00\\. ${SAME_DISK}`));
});

test('a night that the service missed is made up for, and a restart makes no second backup', async () => {
  for (const hours of [24, 1]) {
    await here.close();
    clock.pass(msOfDuration({ hours }));
    here = await start();
    await passes({});
    expect(kept()).toEqual(['biolithic-2147-07-02T12-00-00.000Z']);
  }
});

test('the service looks once a minute whether a backup is due', async () => {
  await here.close();
  clock.pass(msOfDuration({ days: 1 }));
  mock.timers.enable({ apis: ['setInterval'] });
  try {
    here = await start();
    mock.timers.tick(60_000);
    await until(() => kept().includes('biolithic-2147-07-02T12-00-00.000Z'), 'the backup');
  } finally {
    await here.close();
    mock.timers.reset();
  }
});

test('the newest are kept and share unchanged evidence, but never with the live file', async () => {
  await nights(4);
  expect(days()).toEqual(['07-03', '07-04', '07-05']);
  expect(kept().map((name) => statSync(at('backups', name, photo)).nlink)).toEqual([3, 3, 3]);
  expect(statSync(at('data', photo)).nlink).toBe(1);
});

test('evidence that has rotted in the previous backup is copied anew', async () => {
  await nights(1);
  writeFileSync(at('backups', kept()[0]!, photo), 'noise');
  await nights(1);
  expect(readFileSync(at('backups', kept()[1]!, photo), 'utf8')).toBe('a cut fence');
});

test('while live evidence is damaged, stewards are warned, and the last backup that has it stays', async () => {
  await nights(2);
  writeFileSync(at('data', photo), 'noise');
  await nights(4);
  expect(days()).toEqual(['07-03', '07-05', '07-06', '07-07']);
  await here.close();
  here = await start();
  expect(await today()).toContain('The nightly backup has a problem');
  writeFileSync(at('data', photo), readFileSync(at('backups', kept()[0]!, photo)));
  await nights(1);
  expect(days()).toEqual(['07-06', '07-07', '07-08']);
  expect(await today()).toContain('Last full backup: ');
});

test('somebody else’s backup in the directory neither stands in for ours nor is deleted', async () => {
  const theirs = backupNameOf('2147-07-02T02:00:00.000Z');
  mkdirSync(at('backups', theirs));
  await nights(1);
  expect(kept()).toEqual([theirs, 'biolithic-2147-07-02T12-00-00.000Z']);
});

test('a backup made under a clock that was a year ahead holds up no others, and goes in its turn', async () => {
  await passes({ days: 365 });
  clock.pass(-msOfDuration({ days: 365 }));
  await town.party('external', 'Meridian');
  await nights(3);
  expect(days()).toEqual(['07-02', '07-03', '07-04']);
});

test('a backup that failed is tried again after an hour', async () => {
  rmSync(at('backups'), { recursive: true });
  writeFileSync(at('backups'), 'not a directory');
  await nights(1);
  expect(await today()).toContain('No full backup is on record');
  rmSync(at('backups'));
  await passes({ minutes: 59 });
  expect(existsSync(at('backups'))).toBe(false);
  await passes({ minutes: 1 });
  expect(kept()).toHaveLength(1);
});

test('what an interrupted backup left is deleted, but not one that may be under way', async () => {
  const [left, running] = [FOUNDED, '2147-07-02T11:59:00.000Z'].map((time) => `${backupNameOf(time)}.part`);
  for (const name of [left!, running!]) mkdirSync(at('backups', name));
  await nights(1);
  expect(kept()).toEqual([running, 'biolithic-2147-07-02T12-00-00.000Z']);
});

/** The fifth of five backups, on a disk that holds so many logs. */
async function backUpOnDiskFor(logs: number): Promise<string[]> {
  await here.close();
  here = await start('5');
  await nights(4);
  await here.service.close();
  const { size } = statSync(at('data/log.sqlite'));
  const used = () => kept().filter((name) => existsSync(at('backups', name, 'log.sqlite'))).length;
  const tomorrow = instantOf(clock.now() + msOfDuration({ days: 1 }));
  const job = { ...here.service.config, target: at('backups'), keep: 5, at: tomorrow };
  return backUpForTheNight(job, () => (logs - used()) * size);
}

test('on a tight disk the oldest backups make room, and that is reported', async () => {
  expect(await backUpOnDiskFor(3.5)).toEqual([expect.stringContaining('only 3 of 5 backups fit')]);
  expect(days()).toEqual(['07-04', '07-05', '07-06']);
});

test('a backup that would fill the disk all the same is not made, and costs no older one', async () => {
  await expect(backUpOnDiskFor(2.5)).rejects.toThrow(/too little room on the disk/);
  expect(days()).toEqual(['07-02', '07-03', '07-04', '07-05']);
});

test('an erased name leaves the backups with the last one from before, and nobody is warned meanwhile', async () => {
  await erasesSomebody();
  await passes({ minutes: 1 });
  const holding = () => kept().filter((name) => !existsSync(at('backups', name, 'secrets/person/erased')));
  for (const left of [1, 1, 0, 0, 0]) {
    await nights(1);
    expect(holding()).toHaveLength(left);
    expect(await today()).not.toContain('erased name');
  }
});

test('stewards are warned while a backup that was set aside holds an erased name for too long', async () => {
  await erasesSomebody();
  renameSync(at('backups', kept()[0]!), at('backups/before-the-upgrade'));
  await nights(3);
  expect(await today()).not.toContain('erased name');
  await nights(2);
  expect(await today()).toContain('An erased name is still in a backup');
  rmSync(at('backups/before-the-upgrade'), { recursive: true });
  expect(await today()).not.toContain('erased name');
});

test('with --keep-backups 0 none is made, and stewards are told so', async () => {
  await here.close();
  here = await start('0');
  await nights(1);
  expect(kept()).toEqual([]);
  expect(await today()).toContain('No full backup is on record');
});

test('keys that are kept apart from the data are not copied there unasked', async () => {
  await here.close();
  renameSync(at('data/secrets'), at('vault'));
  here = await startTestService({ data: at('data'), clock, argv: ['--secrets', at('vault')] });
  await nights(1);
  expect(existsSync(at('data/backups'))).toBe(false);
  expect(await today()).toContain('No full backup is on record');
});

test('a service whose data is deleted takes no more commands, and does not start afresh beside its backups', async () => {
  await nights(1);
  rmSync(at('data/log.sqlite'));
  expect(await call(here.url, 'GET', '/health/ready')).toMatchObject({ status: 503 });
  await town.refuses('LogUnavailable', { id: town.zara.id, token: await zarasToken() }, 'POST /parties', {
    kind: 'external',
    name: 'Meridian',
  });
  await here.close();
  rmSync(at('data'), { recursive: true });
  await expect(start()).rejects.toThrow(`biolithic restore ${at('backups', kept()[0]!)} --data ${at('data')}`);
  expect(existsSync(at('data'))).toBe(false);
});

test('while the backups’ disk is not mounted, stewards are warned and nothing is written in its place', async () => {
  await nights(1);
  await here.close();
  renameSync(at('backups'), at('drawer'));
  here = await start();
  await nights(1);
  expect(existsSync(at('backups'))).toBe(false);
  expect(await today()).toContain('All earlier backups are gone from their folder');
  renameSync(at('drawer'), at('backups'));
  await passes({ hours: 1 });
  expect(days()).toEqual(['07-02', '07-03']);
  expect(await today()).toContain('Last full backup: today');
});

test('a newly named directory may be empty', async () => {
  await nights(1);
  await here.close();
  here = await startTestService({ data: at('data'), clock, argv: ['--backups', at('larger')] });
  await nights(1);
  expect(readdirSync(at('larger'))).toHaveLength(1);
});

test('stewards see the last copy elsewhere, and are warned if there is none from the last three days', async () => {
  writeFileSync(at('backups/last-copy'), 'never\n');
  expect(await today()).toContain('No copy elsewhere has succeeded yet');
  writeFileSync(at('backups/last-copy'), `${FOUNDED}\n`);
  await passes({ days: 3 });
  expect(await today()).toContain('Last copy elsewhere:');
  expect(await today()).not.toContain('days old');
  await nights(1);
  expect(await today()).toContain('The last copy elsewhere is 4 days old');
});

test('a metric gives the age of the last backup', async () => {
  const age = async () =>
    /^biolithic_backup_age_seconds (.+)$/m.exec(await (await fetch(`${here.url}/metrics`)).text())?.[1];
  expect(await age()).toBe('+Inf');
  await nights(1);
  await passes({ hours: 2 });
  expect(await age()).toBe('7200');
});
