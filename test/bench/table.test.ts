import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import { compared, stated, worstOf } from './harness.ts';
import { formatTable } from './table.ts';

test('the table shows the headline figures, and counts the missed targets among the others', () => {
  const rates = { unit: 'requests/s', ours: [1_536], theirs: [4_800], against: 'a bare route' };
  const table = formatTable('votes', [
    { figure: compared({ name: 'rate', ...rates, bound: ['at least', 0.5] }), headline: 'Votes, against none' },
    { figure: stated('p50', 'ms', 41.26, 1, ['at most', 50]), headline: 'The wait' },
    { figure: stated('size', 'MB', 470, 1), headline: 'Disk' },
    { figure: stated('p99', 'ms', 90, 1, ['at most', 50]), headline: undefined },
    { figure: stated('cpu', 'cores', 1, 1), headline: undefined },
  ]);
  expect(table.split('\n')).toEqual([
    'votes                Measured          Against  Ratio  Target',
    'Votes, against none  1,540 requests/s  4,800    0.32   at least 0.5 ×  MISSED',
    'The wait             41.3 ms                           at most 50 ms   met',
    'Disk                 470 MB',
    '2 more with --detail (1 MISSED)',
  ]);
});

test('the worst of several comparisons is the one with the highest ratio, not the slowest', () => {
  const timed = (ours: number, theirs: number) =>
    compared({ name: 'one', unit: 'ms', ours: [ours], theirs: [theirs], against: 'a short log' });
  expect(worstOf('worst', [timed(10, 10), timed(4, 2), timed(3, 2)])).toMatchObject({ name: 'worst', value: 4 });
});

test.each([
  [['--details'], "unknown option '--details'"],
  [['vote'], "no benchmark is named 'vote'"],
  [['--baseline', 'nowhere'], 'It must be a checkout'],
])('%j is refused before anything runs', (args, cause) => {
  const run = fileURLToPath(new URL('./run.ts', import.meta.url));
  const { status, stdout, stderr } = spawnSync(process.execPath, [run, ...args], { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
  expect(stderr).toContain(cause);
  expect(stderr).toContain('Usage: npm run bench --');
});
