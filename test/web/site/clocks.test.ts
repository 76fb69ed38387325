// Today's list of what happens next.
import { expect, test } from '@jest/globals';
import { describeDeadline } from '#web/pages/personal/my-page/deadline.ts';
import { reader } from '../reader.ts';

test.each([
  ['vote-opens', 'Tuesday 3 March, 00:00'],
  ['vote-closes', 'Monday 2 March, 24:00'],
] as const)('at midnight, %s is shown as %s', (what, shown) => {
  const visit = reader({ now: '2026-03-01T12:00:00.000Z' });
  const deadline = { what, at: '2026-03-03T00:00:00.000Z', about: 'ferry', title: 'Ferry' };
  expect(describeDeadline(visit, deadline).when).toBe(shown);
});
