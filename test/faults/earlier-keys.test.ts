// Every stored sample of an earlier release starts with the keys that it had, and is backed up without a fault of them.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { backUpAll } from '#app/backups/full-backup.ts';
import { createLogger } from '#engine/http/opening';
import { logFileIn, openLogReader } from '#event-log';
import { instantOf, SimulatedClock } from '#kernel';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';

type Files = Record<string, string>;

const SAMPLES = readdirSync(new URL('.', import.meta.url))
  .filter((name) => name.endsWith('.json.br'))
  .flatMap((name) => {
    const stored: Files | Files[] = JSON.parse(
      brotliDecompressSync(readFileSync(new URL(name, import.meta.url))).toString(),
    );
    return [stored].flat().flatMap((files) => ('log.sqlite' in files ? [{ name, files }] : []));
  });

let place: TemporaryDirectory;
let data: string;
beforeEach(() => {
  place = temporaryDirectory();
  data = join(place.path, 'data');
});
afterEach(() => place.remove());

function unpack(files: Files): void {
  mkdirSync(join(data, 'evidence'), { recursive: true, mode: 0o700 });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(data, name)), { recursive: true, mode: 0o700 });
    writeFileSync(join(data, name), content, { encoding: 'latin1', mode: 0o600 });
  }
}

/** Returns the errors in its output. */
async function startAndStop(): Promise<string> {
  const log = openLogReader(logFileIn(data));
  const clock = new SimulatedClock(log.readAll(log.head().position - 1, 1)[0]!.time);
  log.close();
  let logged = '';
  const logger = createLogger('error', { write: (line) => void (logged += line) });
  await (await startTestService({ data, clock, logger })).close();
  return logged;
}

let backups = 0;
async function backUp(): Promise<string> {
  const source = { data, secrets: join(data, 'secrets'), evidence: join(data, 'evidence') };
  const { fault } = await backUpAll(source, join(place.path, 'backups'), { at: instantOf((backups += 1)) });
  return fault?.message ?? '';
}

test.each(SAMPLES)('$name raises no alarm about keys, before its first start or after it', async ({ files }) => {
  unpack(files);
  expect(await backUp()).not.toContain('keys of');
  expect(await startAndStop()).toBe('');
  expect(await backUp()).not.toContain('keys of');
});

test.each([
  ['earlier-version.json.br', 'body-hash.key'],
  ['signed-in.json.br', 'receipt.key'],
  ['release-1.4.json.br', 'push.key'],
])('%s is faulty, and does not start, if it has lost %s', async (sample, key) => {
  unpack(SAMPLES.find(({ name }) => name === sample)!.files);
  rmSync(join(data, 'secrets/service', key));
  expect(await backUp()).toContain(key);
  await expect(startAndStop()).rejects.toThrow(`${key}: the key is missing`);
});
