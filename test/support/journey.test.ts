// This file is a small journey, and its last step runs the file again under Jest's flags.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from './journey.ts';

journey();

const taken: string[] = [];

describe('leaving', () => {
  beforeAll(() => void taken.push('pack'));
  test.each(['lock up', 'walk'])('%s', (step) => expect(taken.push(step)).toBeGreaterThan(1));
});

describe('arriving', () => {
  test('knock', () => expect(taken).toEqual(['pack', 'lock up', 'walk']));
  test('enter', () => expect(taken).toHaveLength(3));
});

test('-t runs the chosen step after the steps before it, in order, and skips the rest', async () => {
  const jest = fileURLToPath(import.meta.resolve('jest/bin/jest'));
  const flags = ['--json', '--randomize', '--seed=1', '-t', 'arriving knock'];
  const { stdout } = await promisify(execFile)(process.execPath, [jest, import.meta.filename, ...flags]);
  const steps: { title: string; status: string }[] = JSON.parse(stdout).testResults[0].assertionResults;
  expect(steps.filter(({ status }) => status === 'passed').map(({ title }) => title)).toEqual([
    'lock up',
    'walk',
    'knock',
  ]);
});
