// Jest's usual habits work, or say what to do instead.
import { expect, jest, test } from '@jest/globals';
import * as kernel from '#kernel';

test('a mock function records its calls, and returns what it is told to', () => {
  const weigh = jest.fn<(material: string) => number>(() => 1).mockReturnValueOnce(120);
  expect([weigh('copper'), weigh('glass')]).toEqual([120, 1]);
  expect(weigh).toHaveBeenNthCalledWith(1, 'copper');
});

test('a spy replaces a method of the product until it is restored', () => {
  const clock = new kernel.SimulatedClock(5);
  jest.spyOn(kernel.SimulatedClock.prototype, 'now').mockReturnValue(7);
  expect(clock.now()).toBe(7);
  jest.restoreAllMocks();
  expect(clock.now()).toBe(5);
});

test('a suite need not import Jest’s globals', () => {
  expect(Reflect.get(globalThis, 'test')).toBe(test);
  expect(Reflect.get(globalThis, 'jest')).toBe(jest);
});

test.each([
  ['mocking a module', () => jest.mock('#kernel'), /no jest\.mock\..*jest\.spyOn/],
  ['spying on a module', () => jest.spyOn(kernel, 'after'), /given a module.*prototype/],
  ['fake timers', () => jest.useFakeTimers(), /no jest\.useFakeTimers\..*town\.passes/],
  ['a timeout for the suite', () => jest.setTimeout(1), /third argument/],
  ['retries', () => jest.retryTimes(2), /It has fn, spyOn/],
])('asking for %s says what to do instead', (_, attempt, advice) => {
  expect(attempt).toThrow(advice);
});
