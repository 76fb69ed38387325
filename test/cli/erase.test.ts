// Erasures outlast the restore of an older backup.
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { personStream } from '#community';
import { openSecretsDirectory } from '#runtime';
import { startTestService } from '../support/service.ts';
import type { Townsperson } from '../support/person.ts';
import { call } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';
import { biolithic } from './biolithic.ts';

const scratch = mkdtempSync(join(tmpdir(), 'biolithic-erase-'));
const data = join(scratch, 'data');
const backups = join(scratch, 'backups');
const list = join(scratch, 'erased.txt');

let mara: Townsperson;
let zara: Townsperson;
let backup: string;
/** Mara's name and another one, under keys of one pack. */
let packed: string[];

const namesIn = (directory: string) =>
  packed.map((sealed) => openSecretsDirectory(join(directory, 'secrets'), { create: false }).open(sealed));

beforeAll(async () => {
  const here = await startTestService({ data });
  try {
    const town = await TestTown.found(here);
    [zara, mara] = [town.zara, await town.member('Mara')];
    packed = here.service.stores.secrets.sealAll([
      { person: mara.id, text: 'Mara' },
      { person: zara.id, text: 'Zara' },
    ]) as string[];
    await biolithic('backup', '--all', backups, '--data', data);
    backup = join(backups, readdirSync(backups)[0] ?? '');
    await biolithic('erase', mara.id, '--yes', '--data', data, '--url', here.url);
    writeFileSync(list, `${mara.id}\n`);
  } finally {
    await here.close();
  }
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test('a restore destroys the keys on an operator’s own list, and the service then records the erasure and ends the sign-ins', async () => {
  const restored = join(scratch, 'restored');
  expect(await biolithic('restore', backup, '--data', restored, '--erasures', list)).toMatchObject({ code: 0 });
  expect(namesIn(restored)).toEqual([undefined, 'Zara']);

  const here = await startTestService({ data: restored });
  try {
    const { log } = here.service.stores;
    await until(() => log.touchedAt(personStream(mara.id)) > 0, 'the erasure');
    const { body } = await call(here.url, 'GET', `/members/${mara.id}?waitFor=${log.head().position}`, zara);
    expect(body).toMatchObject({ name: null, status: 'left' });
    expect((await call(here.url, 'GET', '/my-page', mara)).status).toBe(401);
  } finally {
    await here.close();
  }
});

test('without a list, a restore does not bring back keys that the surviving secrets mark as destroyed', async () => {
  const survived = join(scratch, 'survived');
  cpSync(join(data, 'secrets'), join(survived, 'secrets'), { recursive: true });
  expect(await biolithic('restore', backup, '--data', survived)).toMatchObject({ code: 0 });
  expect(namesIn(survived)).toEqual([undefined, 'Zara']);
});

test('a key left behind by a crash is destroyed at the next start', async () => {
  rmSync(join(data, 'secrets'), { recursive: true });
  cpSync(join(backup, 'secrets'), join(data, 'secrets'), { recursive: true });
  const here = await startTestService({ data });
  try {
    await until(() => namesIn(data)[0] === undefined, 'the key to be destroyed');
    expect(namesIn(data)).toEqual([undefined, 'Zara']);
  } finally {
    await here.close();
  }
});

test('a list with anything but ids is refused', async () => {
  const wrong = join(scratch, 'names.txt');
  writeFileSync(wrong, 'Mara\n');
  const outcome = await biolithic('restore', backup, '--data', join(scratch, 'refused'), '--erasures', wrong);
  expect(outcome).toMatchObject({ code: 2, stderr: expect.stringContaining('line 1 is not a PersonId') });
});
