// Suites share a process, but not what they mock.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from '@jest/globals';
import { PATIENCE } from '../support/patience.ts';

test('a suite’s spies, mocked globals, fake timers and environment variables end with it', async () => {
  const jest = fileURLToPath(import.meta.resolve('jest/bin/jest'));
  const flags = ['--json', '--runInBand', '--testMatch=**/runner/careless/*.ts'];
  const { stdout } = await promisify(execFile)(process.execPath, [jest, ...flags], { timeout: PATIENCE });
  expect(JSON.parse(stdout)).toMatchObject({ numPassedTestSuites: 2, numPassedTests: 2 });
});
