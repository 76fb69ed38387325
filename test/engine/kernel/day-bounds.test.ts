// A calendar day in a time zone, including the days on which clocks change.
import { expect, test } from '@jest/globals';
import { boundsOfDay } from '#kernel';

test.each([
  ['2026-03-29', 'Europe/Berlin', '2026-03-28T23:00Z', 23],
  ['2026-10-25', 'Europe/Berlin', '2026-10-24T22:00Z', 25],
  ['2024-09-08', 'America/Santiago', '2024-09-08T04:00Z', 23],
  ['2024-04-06', 'America/Santiago', '2024-04-06T03:00Z', 25],
  ['2026-01-01', 'Pacific/Kiritimati', '2025-12-31T10:00Z', 24],
  ['2026-12-31', 'Pacific/Pago_Pago', '2026-12-31T11:00Z', 24],
])('%s in %s starts at %s and has %i hours', (day, zone, start, hours) => {
  expect(boundsOfDay(day, zone)).toEqual({ start: Date.parse(start), end: Date.parse(start) + hours * 3_600_000 });
});
