// Moving a simulated clock over many deadlines.
import { expect, test } from '@jest/globals';
import { instantOf, SimulatedClock } from '#kernel';
import { passTime } from '#runtime';

const day = (n: number) => `2147-01-0${n}T00:00:00.000Z`;

test('later deadlines are met on their days although something fell due while the clock was being moved', async () => {
  const clock = new SimulatedClock(day(1));
  const due = [day(1), day(3), day(5)];
  const met: string[] = [];
  let looks = 0;
  const clockMoved = async () => {
    if (looks++ === 0) return;
    for (const now = instantOf(clock.now()); due[0] !== undefined && due[0] <= now; due.shift()) met.push(now);
  };
  await passTime(clock, { clockMoved, nextDue: () => due[0] }, day(9));
  expect(met).toEqual([day(1), day(3), day(5)]);
});

test('a deadline that cannot be met does not hold the clock back', async () => {
  const clock = new SimulatedClock(day(1));
  await passTime(clock, { clockMoved: async () => {}, nextDue: () => day(2) }, day(9));
  expect(instantOf(clock.now())).toBe(day(9));
});
