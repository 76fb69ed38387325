// How long each suite took in a thorough run. It is committed, so that a fresh checkout starts the slowest first, and all shards divide the work alike.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const TESTS = join(import.meta.dirname, '..');
const FILE = join(import.meta.dirname, 'times.json');

/** For a suite that has no time yet: about that of one which opens a town. */
const UNKNOWN_SECONDS = 10;

/** Seconds, by path under test/. */
const times: Readonly<Record<string, number>> = JSON.parse(readFileSync(FILE, 'utf8'));

/** @param path a suite's absolute path */
export const secondsOf = (path: string): number => times[relative(TESTS, path)] ?? UNKNOWN_SECONDS;

interface SuiteResult {
  readonly name: string;
  readonly status: string;
  readonly startTime: number;
  readonly endTime: number;
}

/** Stores the times of the suites that passed in Jest's results, and forgets suites that are gone. */
export function recordTimes(results: readonly SuiteResult[]): void {
  const measured = results
    .filter(({ status }) => status === 'passed')
    .map(({ name, startTime, endTime }) => [relative(TESTS, name), Math.ceil((endTime - startTime) / 1000)] as const);
  const rows = [...new Map([...Object.entries(times), ...measured])]
    .filter(([suite]) => existsSync(join(TESTS, suite)))
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(rows), null, 2)}\n`);
}
