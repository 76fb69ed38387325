// The manual's encrypted copy: restic takes the newest backup, and a town comes back from that alone.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { readLastCopy } from '#app/backups/last-backup.ts';
import { INSTANT, msOfDuration } from '#kernel';
import { biolithic } from '../cli/biolithic.ts';
import { SteeredClock } from '../engine/runtime/service.ts';
import { done } from '../support/requests.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

const SCRIPT = fileURLToPath(new URL('../../deploy/copy-backup', import.meta.url));
const resticTest = spawnSync('restic', ['version']).status === 0 ? test : test.skip;

let files: TemporaryDirectory;
let here: ServiceHere | undefined;

const at = (...path: string[]): string => join(files.path, ...path);

const environment = () => ({
  PATH: process.env['PATH'],
  HOME: files.path,
  RESTIC_REPOSITORY: at('elsewhere'),
  RESTIC_PASSWORD: 'mycelium',
});

const run = (program: string, ...args: string[]) => promisify(execFile)(program, args, { env: environment() });

/** The tags of each copy. */
async function listCopies(): Promise<string[]> {
  const copies: { tags: string[] }[] = JSON.parse((await run('restic', 'snapshots', '--json')).stdout);
  return copies.map(({ tags }) => tags.join()).toSorted();
}

beforeEach(() => {
  files = temporaryDirectory();
});
afterEach(async () => {
  await here?.close();
  files.remove();
});

resticTest('a town that has lost its disk comes back from the copy, with all but an erased name', async () => {
  const clock = new SteeredClock('2147-07-01T12:00:00.000Z');
  here = await startTestService({ data: at('data'), clock });
  const town = await TestTown.found(here);
  const [zara, kai] = [town.zara, await town.member('Kai')];
  const passNight = async () => {
    clock.pass(msOfDuration({ hours: 20 }));
    await here?.service.backups?.backUpIfDue();
  };
  await passNight();
  const { hash } = (await zara.brings('a cut fence', 'text/plain')).body;
  const { position, chain } = here.service.stores.log.head();
  await passNight();
  await town.does({ id: '', token: await here.operatorToken() }, 'POST /erasures', { person: kai.id });
  await until(() => existsSync(at('data/backups/revoked.jsonl')), 'the erasure beside the backups');
  await run('restic', 'init');
  // Copies from long ago, made on other machines. Only two may stay beside the new one.
  const longAgo = ['--time', '2020-01-01 06:00:00', at('data/secrets')];
  for (const host of ['oldest', 'older', 'old'])
    await run('restic', 'backup', '--host', host, '--tag', 'biolithic', ...longAgo);
  await run('restic', 'backup', '--tag', 'somebody-else', ...longAgo);
  const killed = spawn('restic', ['backup', '--stdin'], { env: environment() });
  await until(
    () => readdirSync(at('elsewhere/locks')).some((name) => /^[0-9a-f]{64}$/.test(name)),
    'the lock of a run that will be killed',
  );
  killed.kill('SIGKILL');
  await once(killed, 'exit');
  await run(SCRIPT, at('data/backups'));
  expect(await readLastCopy(at('data/backups'))).toMatch(INSTANT);
  expect(await listCopies()).toEqual(['biolithic', 'biolithic', 'biolithic', 'somebody-else']);

  await here.close();
  rmSync(at('data'), { recursive: true });
  await run('restic', 'restore', 'latest', '--tag', 'biolithic', '--target', at('copy'));
  expect(await biolithic('restore', at('copy'), '--data', at('data'))).toMatchObject({ code: 0 });

  here = await startTestService({ data: at('data'), clock });
  expect(here.service.stores.log.chainAt(position)).toBe(chain);
  expect(readFileSync(at('data/evidence', hash.slice(0, 2), hash), 'utf8')).toBe('a cut fence');
  const { body } = await done(here.url, 'GET', `/members?waitFor=${position}`, {
    token: await tokenFor(here, zara.id),
  });
  expect(JSON.stringify(body)).toContain('Zara');
  expect(JSON.stringify(body)).not.toContain('Kai');
});

resticTest(
  'a backup with faults is copied, but fails, and displaces no faultless copy until it is mended',
  async () => {
    const backup = at('backups/biolithic-2147-07-02T02-00-00.000Z');
    mkdirSync(backup, { recursive: true });
    writeFileSync(join(backup, 'manifest.txt'), '');
    await run('restic', 'init');
    await run('restic', 'backup', '--tag', 'biolithic', '--time', '2020-01-01 06:00:00', backup);
    writeFileSync(join(backup, 'faults.txt'), 'receipt.key is damaged');
    for (let night = 0; night < 3; night += 1)
      await expect(run(SCRIPT, at('backups'))).rejects.toMatchObject({
        code: 1,
        stderr: expect.stringContaining('receipt.key'),
      });
    expect(await listCopies()).toEqual(['biolithic', ...Array(3).fill('biolithic,faults')]);

    rmSync(join(backup, 'faults.txt'));
    await run(SCRIPT, at('backups'));
    expect((await run('restic', 'snapshots', '--json')).stdout).not.toContain('"2020-01-01');
  },
);

async function tokenFor(service: ServiceHere, person: string): Promise<string> {
  const { body } = await done(service.url, 'POST', '/tokens', {
    token: await service.operatorToken(),
    body: { person },
  });
  return String(body['token']);
}

test.each([
  ['unfinished', '.part', 0],
  ['old', '', -3],
  ['from the future', '', 300],
])('a backup that is %s is not copied', async (_, ending, days) => {
  const manifest = at(`backups/biolithic-2147-07-02T02-00-00.000Z${ending}/manifest.txt`);
  mkdirSync(dirname(manifest), { recursive: true });
  writeFileSync(manifest, '');
  const written = new Date(Date.now() + msOfDuration({ days }));
  utimesSync(manifest, written, written);
  await expect(run(SCRIPT, at('backups'))).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining('has no full backup from the last two days'),
  });
  expect(await readLastCopy(at('backups'))).toBeNull();
});
