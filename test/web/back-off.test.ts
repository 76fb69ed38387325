// A page that updates itself asks less often when the service is slow or away, and not in step with other phones.
import { expect, jest, test } from '@jest/globals';
import { backOff } from '#web/browser/back-off.ts';

test.each([
  ['a quick answer', { tookMs: 50 }, 5_000],
  ['a slow answer', { tookMs: 12_000 }, 12_000],
  ['two failures', { failures: 2 }, 20_000],
  ['a long outage', { failures: 2_000 }, 30_000],
])('after %s, it waits between half and all of its pause', (_, last, pause) => {
  jest.spyOn(Math, 'random').mockReturnValueOnce(0).mockReturnValueOnce(1);
  expect([backOff(5_000, last), backOff(5_000, last)]).toEqual([pause, pause / 2]);
});
