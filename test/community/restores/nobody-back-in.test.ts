// Whatever shuts somebody out after a backup outlasts the loss of the data disk, if the backups' disk survives.
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { backUpAll } from '#app/backups/full-backup.ts';
import { after, instantOf, SimulatedClock, type Duration } from '#kernel';
import { biolithic } from '../../cli/biolithic.ts';
import { findFreePort } from '../../support/free-port.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { SEED } from '../../support/seed.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../../support/temporary.ts';
import { TestTown } from '../../support/town.ts';
import { WAYS, type Stage } from './shutting-out.ts';

const RULES = {
  reading: { seconds: 0 },
  voting: { hours: 6 },
  token: { days: 300 },
  invitation: { days: 90 },
  publicity: { totals: true, names: true, pictures: true },
  // So that the founders alone decide.
  membershipBeforeFreeze: { days: 90 },
};

let clock: SimulatedClock, files: TemporaryDirectory, here: ServiceHere, port: string;

const at = (name: string) => join(files.path, name);

async function start(backups = at('backups')): Promise<void> {
  here = await startTestService({ data: at('data'), clock, argv: ['--port', port, '--backups', backups] });
}

async function passes(time: Duration): Promise<number> {
  await here.passTime(after(instantOf(clock.now()), time));
  return here.service.stores.log.head().position;
}

async function openStage(): Promise<Stage> {
  [clock, files] = [new SimulatedClock('2147-03-01T09:00:00.000Z'), temporaryDirectory()];
  port = String(await findFreePort());
  await start();
  const founderToken = () => here.service.issuer!.firstFounderToken('2148-01-01T00:00:00.000Z');
  return { town: await TestTown.found({ url: here.url, founderToken }, RULES), here: () => here, passes };
}

const backUp = async (): Promise<string> =>
  (await backUpAll(here.service.config, at('backups'), { at: instantOf(clock.now()) })).directory;

async function loseDataAndRestore(backup: string, nextBackups?: string): Promise<void> {
  await here.close();
  rmSync(at('data'), { recursive: true });
  expect(await biolithic('restore', backup, '--data', at('data'))).toMatchObject({ code: 0 });
  await start(nextBackups);
  await passes({});
}

afterEach(async () => {
  await here.close();
  files.remove();
});

const NAMES = Object.keys(WAYS);
const drawMixes = (minLength: number, numRuns: number) =>
  fc.sample(fc.shuffledSubarray(NAMES, { minLength }), { seed: SEED, numRuns });
const MIXES = [...(await drawMixes(NAMES.length, 1)), ...(await drawMixes(4, 2))];

test.each(MIXES.map((mix) => ({ mix, count: mix.length })))(
  'a restore undoes none of $count ways of shutting out, and shuts out nobody else',
  async ({ mix }) => {
    const stage = await openStage();
    const doors = new Map<string, Awaited<ReturnType<(typeof WAYS)[string]>>>();
    for (const name of NAMES) doors.set(name, await WAYS[name]!(stage));
    async function listOpen(): Promise<string[]> {
      await passes({});
      const open = [];
      for (const [name, door] of doors) if (await door.isOpen()) open.push(name);
      return open;
    }
    expect(await listOpen()).toEqual(NAMES);
    const backup = await backUp();
    for (const name of mix) await doors.get(name)!.shut();
    const open = await listOpen();
    expect(open.filter((name) => mix.includes(name))).toEqual([]);

    // The second time, the service has other backups, so only the command finds the list.
    for (const nextBackups of [undefined, at('other-backups')]) {
      await loseDataAndRestore(backup, nextBackups);
      expect(await listOpen()).toEqual(open);
    }
    expect((await fetch(`${here.url}/health/ready`)).status).toBe(200);
    const browser = await browserOf(here, stage.town.zara.id);
    const { rows } = (await stage.town.does(stage.town.zara, 'GET /parties')).body as { rows: { party: string }[] };
    for (const page of ['/', '/record', '/members', ...rows.map(({ party }) => `/parties/${party}`)])
      expect([page, (await browser.open(page)).status]).toEqual([page, 200]);
  },
  240_000,
);

test('a suspension that was lifted is not imposed again', async () => {
  const stage = await openStage();
  const door = await WAYS['a suspension']!(stage);
  const backup = await backUp();
  await door.shut();
  const { rows } = (await stage.town.does(stage.town.zara, 'GET /members?status=suspended')).body;
  await stage.town.does(stage.town.zara, `DELETE /members/${(rows as { person: string }[])[0]!.person}/suspension`);
  await loseDataAndRestore(backup);
  expect(await door.isOpen()).toBe(true);
});

test('a disk that got a backup by hand learns of a later erasure too', async () => {
  const door = await WAYS['an erasure']!(await openStage());
  expect(await biolithic('backup', at('usb'), '--data', at('data'))).toMatchObject({ code: 0 });
  const backup = readdirSync(at('usb')).find((name) => name.startsWith('biolithic-'));
  await door.shut();
  await loseDataAndRestore(at(`usb/${backup}`));
  expect(await door.isOpen()).toBe(false);
});

test('a story does not come back in a version that was withdrawn after its correction', async () => {
  const { town } = await openStage();
  const path = `/stories/${await town.makes(town.zara, 'POST /stories', { title: 'Glass', text: 'Quim took it.' })}`;
  await town.does(town.zara, `POST ${path}/publication`);
  const readAsVisitor = async () => (await passes({}), (await fetch(here.url + path)).text());
  expect(await readAsVisitor()).toContain('Quim');
  const backup = await backUp();
  await town.does(town.zara, `PUT ${path}/draft`, { title: 'Glass', text: 'It was taken.' });
  await town.does(town.zara, `POST ${path}/corrections`, { note: 'A name.' });
  await town.does(town.zara, `POST ${path}/earlier-versions/withdrawal`, { reason: 'A name.' });
  await loseDataAndRestore(backup);
  expect(await readAsVisitor()).not.toContain('Quim');
});

test('nothing is written where the backups’ disk is not mounted, and it catches up once it is', async () => {
  const door = await WAYS['an erasure']!(await openStage());
  const backup = await backUp();
  renameSync(at('backups'), at('unmounted'));
  mkdirSync(at('backups'));
  await door.shut();
  await here.close();
  expect(readdirSync(at('backups'))).toEqual([]);
  renameSync(at('unmounted'), at('backups'));
  await start();
  await loseDataAndRestore(backup);
  expect(await door.isOpen()).toBe(false);
});

test('an erasure from before the list was kept is added at the next start', async () => {
  const door = await WAYS['an erasure']!(await openStage());
  const backup = await backUp();
  await door.shut();
  await here.close();
  for (const place of ['data', 'backups']) rmSync(at(`${place}/revoked.jsonl`));
  await start();
  await loseDataAndRestore(backup);
  expect(await door.isOpen()).toBe(false);
});

test('a restore does not even put a withdrawn picture back on the disk', async () => {
  const door = await WAYS['a withdrawn picture']!(await openStage());
  const backup = await backUp();
  const [picture] = readdirSync(join(backup, 'evidence/published'));
  await door.shut();
  await here.close();
  expect(await biolithic('restore', backup, '--practice', '--data', at('drill'))).toMatchObject({ code: 0 });
  expect(existsSync(at(`drill/evidence/published/${picture}`))).toBe(false);
});
