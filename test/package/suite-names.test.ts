// `npm test -- a b` must not pass by running less than was asked for.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';

const SCRIPT = fileURLToPath(new URL('../../scripts/test.mjs', import.meta.url));

test.each([[[]], [['-t', 'anything']]])('a name that matches no suite fails the run, with the flags %j', (flags) => {
  const matching = ['structure/imports', 'test/structure/imports.test.ts', './test/structure/'];
  const names = [...matching, 'structure/improts', 'cli/biolithic'];
  const { status, stdout } = spawnSync(process.execPath, [SCRIPT, ...names, ...flags], { encoding: 'utf8' });
  expect(status).toBe(1);
  expect(stdout.trim().split('\n')).toEqual([
    'FAILED: no suite matches test/structure/improts',
    'FAILED: no suite matches test/cli/biolithic',
    '0 passed, 2 failed',
  ]);
});

test.each(['--shard=4/3', '--shard=0/3', '--shard half', '--shard'])('%s is refused', (flags) => {
  const { status, stdout } = spawnSync(process.execPath, [SCRIPT, ...flags.split(' ')], { encoding: 'utf8' });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^FAILED: --shard takes .*\n0 passed, 1 failed\n$/)]);
});
