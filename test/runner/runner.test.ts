// The runner loses no suite, and never runs one on a build that is out of date.
import { mkdirSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { isBuildStale } from '../../scripts/build-state.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { until } from '../support/until.ts';
import { needsBuild } from './build-state.ts';
import { divideIntoShards, slowestFirst } from './order.ts';
import { secondsOf } from './times.ts';

const TESTS = join(import.meta.dirname, '..');
const suites = readdirSync(TESTS, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.test.ts'))
  .map((file) => ({ path: join(TESTS, file) }));
const pathsOf = (some: typeof suites) => some.map(({ path }) => path);

test('slower suites start earlier, apart from those that wait for the example town', () => {
  const order = pathsOf(slowestFirst(suites));
  const seconds = order.filter((path) => !path.includes('example')).map(secondsOf);
  expect(seconds).toEqual(seconds.toSorted((a, b) => b - a));
  expect(seconds[0]).toBeGreaterThan(seconds.at(-1)!);
  expect(order.slice(0, 3).filter((path) => path.includes('example'))).toEqual([]);
});

test.each([2, 3, 4])('%i shards run every suite once and take equally long, however the files are found', (count) => {
  const shards = divideIntoShards(suites, count);
  expect(pathsOf(shards.flat()).toSorted()).toEqual(pathsOf(suites).toSorted());
  expect(divideIntoShards(suites.toReversed(), count)).toEqual(shards);
  const totals = shards.map((shard) => shard.reduce((sum, { path }) => sum + secondsOf(path), 0));
  expect(Math.max(...totals) / Math.min(...totals)).toBeLessThan(1.05);
});

test.each([
  ['governance/voting/ballot.test.ts', false],
  ['structure/imports.test.ts', false],
  ['journeys/voter.test.ts', true],
  ['browser/live.test.ts', true],
  ['cli/views.test.ts', true],
])('whether %s needs the build: %s', (suite, isNeeded) => {
  expect(needsBuild([join(TESTS, suite)])).toBe(isNeeded);
});

describe('a build', () => {
  let checkout: TemporaryDirectory;
  const at = (file: string) => join(checkout.path, file);
  function write(file: string): void {
    mkdirSync(dirname(at(file)), { recursive: true });
    writeFileSync(at(file), file);
  }

  beforeEach(async () => {
    checkout = temporaryDirectory();
    for (const file of [
      'scripts/build.mjs',
      'scripts/library/write.mjs',
      '.swcrc',
      'package.json',
      'package-lock.json',
      'src/lots/lot.ts',
    ])
      write(file);
    // Files get their times from a clock that ticks only every few milliseconds.
    await until(() => {
      write('dist/cli.js');
      return !isBuildStale(checkout.path);
    }, 'a fresh build');
  });
  afterEach(() => checkout.remove());

  test('stays fresh when only a test changes', () => {
    write('test/lot.test.ts');
    expect(isBuildStale(checkout.path)).toBe(false);
  });

  test.each([
    ['a source changes', () => write('src/lots/lot.ts')],
    ['a source is deleted', () => rmSync(at('src/lots/lot.ts'))],
    ['a source is replaced by an older file', () => utimesSync(at('src/lots/lot.ts'), 0, 0)],
    ['a dependency changes', () => write('package-lock.json')],
    ['it is missing', () => rmSync(at('dist'), { recursive: true })],
  ])('is stale when %s', (_, change) => {
    change();
    expect(isBuildStale(checkout.path)).toBe(true);
  });
});
