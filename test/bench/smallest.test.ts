// The manual cites the benchmarks, so each must still run. Nothing is timed.
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, expect, test } from '@jest/globals';
import { temporaryDirectory } from '../support/temporary.ts';

const RUN = fileURLToPath(new URL('./run.ts', import.meta.url));
/** `peers` downloads a package. */
const NAMES = readdirSync(new URL('.', import.meta.url))
  .flatMap((file) => /^(.*)\.bench\.ts$/.exec(file)?.[1] ?? [])
  .filter((name) => name !== 'peers');

const stores = temporaryDirectory();
afterAll(() => stores.remove());

test.each(NAMES)(
  'the benchmark %s gives its figures',
  async (name) => {
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [RUN, name, '--smallest', '--detail', '--keep', stores.path],
      { maxBuffer: 2 ** 26 },
    );
    const figures = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    for (const figure of figures)
      expect(figure).toMatchObject({ name: expect.stringMatching(`^${name}/`), value: expect.any(Number) });
  },
  900_000,
);
