// A disk without hard links, such as a USB stick with exFAT.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { readAndVerifyManifest } from '#app/backups/backup-files.ts';
import { backUpAll } from '#app/backups/full-backup.ts';
import { toFailure } from '#app/failure.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';

const stick = temporaryDirectory();
const { linkSync } = fs;
const { link } = fs.promises;
let here: ServiceHere;

function refuseLink(): never {
  throw Object.assign(new Error('EPERM: operation not permitted, link'), { code: 'EPERM', syscall: 'link' });
}

beforeAll(async () => {
  here = await startTestService();
  fs.linkSync = refuseLink;
  fs.promises.link = async () => refuseLink();
  syncBuiltinESMExports();
});
afterAll(async () => {
  fs.linkSync = linkSync;
  fs.promises.link = link;
  syncBuiltinESMExports();
  await here.close();
  stick.remove();
});

test('takes evidence, and one full backup after another', async () => {
  const { config, stores } = here.service;
  const { hash } = await stores.blobs.put(Readable.from(['a photo']), 1_000);
  for (const at of ['2026-03-02T03:00:00.000Z', '2026-03-03T03:00:00.000Z']) {
    const { directory, fault } = await backUpAll(config, stick.path, { at });
    const { hashes } = await readAndVerifyManifest(directory);
    expect(fault).toBeUndefined();
    expect([...hashes.keys()]).toEqual(expect.arrayContaining(['log.sqlite', `evidence/${hash.slice(0, 2)}/${hash}`]));
  }
});

test('cannot hold a running service’s keys, and the start says why', async () => {
  const failure = await startTestService({ data: join(stick.path, 'data') }).catch(toFailure);
  expect(failure).toMatchObject({
    name: 'NoHardLinks',
    message: expect.stringMatching(/exFAT; put --data or --secrets/),
  });
});
