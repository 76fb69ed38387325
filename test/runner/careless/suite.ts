// A suite that expects a clean process, and then cleans up nothing. isolation.test.ts runs it twice in a row.
import { mock } from 'node:test';
import { expect, jest, test } from '@jest/globals';
import { SimulatedClock } from '#kernel';

test('nothing is left from another suite', () => {
  expect(new SimulatedClock(5).now()).toBe(5);
  expect(jest.isMockFunction(fetch)).toBe(false);
  expect(process.env['LEFT_BEHIND']).toBeUndefined();
  expect(Date.now()).toBeGreaterThan(0);

  jest.spyOn(SimulatedClock.prototype, 'now').mockReturnValue(7);
  globalThis.fetch = jest.fn<typeof fetch>();
  process.env['LEFT_BEHIND'] = 'yes';
  mock.timers.enable({ apis: ['Date', 'setTimeout', 'setImmediate'], now: 0 });
});
