// The dates of a repeating session.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { followingSession, RHYTHMS, startSeries, type Rhythm } from '#governance/sessions/series.ts';
import { instantOf, localTimeOf, msOf, msOfLocalTime } from '#kernel';
import { lasting } from './meetings.ts';

/** The local starts of the sessions that follow the first. */
function following(rhythm: Rhythm, first: string, count: number, zone = 'Europe/Berlin'): string[] {
  const beginsAt = instantOf(msOfLocalTime(first, zone));
  let series = startSeries(rhythm, { ...lasting(beginsAt), place: 'Hall' }, zone);
  return Array.from({ length: count }, () => {
    const next = followingSession(series, beginsAt, zone);
    series = next.series;
    return localTimeOf(msOf(next.beginsAt), zone);
  });
}

test('a weekly session keeps its local time when the clocks change', () => {
  expect(following('weekly', '2027-03-23T19:00', 2)).toEqual(['2027-03-30T19:00', '2027-04-06T19:00']);
  expect(following('fortnightly', '2027-10-26T19:00', 1)).toEqual(['2027-11-09T19:00']);
});

test('a time that the clocks skip moves forward, but only that once', () => {
  expect(following('weekly', '2027-03-21T02:30', 2)).toEqual(['2027-03-28T03:30', '2027-04-04T02:30']);
});

test('a monthly session stays on its weekday, such as the second Tuesday', () => {
  expect(following('monthly', '2026-12-08T19:00', 2)).toEqual(['2027-01-12T19:00', '2027-02-09T19:00']);
});

test('a fifth Tuesday means the last one, also after months that have only four', () => {
  expect(following('monthly', '2026-12-29T19:00', 3).map((start) => start.slice(0, 10))).toEqual([
    '2027-01-26',
    '2027-02-23',
    '2027-03-30',
  ]);
});

test('dates that passed during an outage are skipped', () => {
  const series = startSeries('weekly', { ...lasting('2027-01-05T19:00:00.000Z'), place: 'Hall' }, 'UTC');
  expect(followingSession(series, '2027-01-20T00:00:00.000Z', 'UTC')).toMatchObject({
    beginsAt: '2027-01-26T19:00:00.000Z',
    endsAt: '2027-01-26T21:00:00.000Z',
  });
});

test('in any zone, every session has the first one’s weekday and time, and no week or month is missed', async () => {
  const zones = [
    'UTC',
    'Europe/Lisbon',
    'America/Sao_Paulo',
    'America/New_York',
    'Australia/Lord_Howe',
    'Asia/Kolkata',
  ];
  const DAY = 86_400_000;
  const dayOf = (start: string) => new Date(start.slice(0, 10));
  const monthOf = (start: string) => dayOf(start).getUTCFullYear() * 12 + dayOf(start).getUTCMonth();
  await fc.assert(
    fc.property(fc.constantFrom(...RHYTHMS), fc.constantFrom(...zones), fc.nat(3_000), (rhythm, zone, days) => {
      const first = `${instantOf(msOf('2026-01-01T00:00:00Z') + days * DAY).slice(0, 10)}T19:30`;
      following(rhythm, first, 14, zone).forEach((start, index) => {
        expect([dayOf(start).getUTCDay(), start.slice(11)]).toEqual([dayOf(first).getUTCDay(), '19:30']);
        const weeks = (dayOf(start).getTime() - dayOf(first).getTime()) / DAY / 7;
        const steps = { weekly: weeks, fortnightly: weeks / 2, monthly: monthOf(start) - monthOf(first) };
        expect(steps[rhythm]).toBe(index + 1);
      });
    }),
  );
});
