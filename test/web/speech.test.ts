// Days, times and amounts as people say them, in the community's time.
import { describe, expect, test } from '@jest/globals';
import { parseLocalTime, toTimeLeft, Formats } from '#web/formats.ts';

const NOW = Date.parse('2147-09-24T13:00:00Z');
const english = new Formats('en', 'Atlantic/Azores', NOW);
const german = new Formats('de', 'Europe/Berlin', NOW);

describe('a moment', () => {
  test('is shown in the community’s time, with the year if it is not the current one', () => {
    expect(english.moment('2147-09-29T14:00:00.000Z')).toBe('Friday 29 September, 14:00');
    expect(english.date('2148-01-30T14:00:00.000Z')).toBe('Tuesday 30 January 2148');
    expect(german.moment('2147-09-29T14:00:00.000Z')).toBe('Freitag, 29. September, 16:00');
  });

  test('is as many days away as there are nights in between', () => {
    expect(english.daysFromNow('2147-09-24T23:59:00.000Z')).toBe(0);
    expect(english.daysFromNow('2147-09-25T00:01:00.000Z')).toBe(1);
    expect(english.daysFromNow('2147-09-23T12:00:00.000Z')).toBe(-1);
  });
});

describe('a picked date and time', () => {
  test('is read in the community’s time zone, in summer and winter, and round-trips unchanged', () => {
    for (const local of ['2026-07-01T13:00', '2026-12-24T00:00', '2026-03-29T12:00']) {
      const at = parseLocalTime(local, 'Europe/Berlin') ?? 0;
      expect(new Formats('en', 'Europe/Berlin', at).local(at)).toBe(local);
    }
  });

  test.each([
    ['the first of two', '2026-10-25T02:30', 'Europe/Berlin', '2026-10-25T00:30Z'],
    ['the first of two', '2026-11-01T01:30', 'America/New_York', '2026-11-01T05:30Z'],
    ['an hour later', '2026-03-29T02:30', 'Europe/Berlin', '2026-03-29T01:30Z'],
    ['an hour later', '2026-03-08T02:30', 'America/New_York', '2026-03-08T07:30Z'],
  ])('means %s when the clocks change: %s in %s', (_, local, timeZone, instant) => {
    expect(parseLocalTime(local, timeZone)).toBe(Date.parse(instant));
  });

  test('means the end of the day if only a date is given, and nothing if it is invalid', () => {
    expect(new Date(parseLocalTime('2026-07-01', 'UTC') ?? 0).toISOString()).toBe('2026-07-01T23:59:00.000Z');
    expect(parseLocalTime('yesterday', 'UTC')).toBeUndefined();
  });
});

test('amounts keep their significant figures', () => {
  expect(english.decimal('4312.5')).toBe('4,313');
  expect(english.decimal('4.3125')).toBe('4.31');
  expect(german.decimal('4.3125')).toBe('4,31');
});

test('the time left is never negative', () => {
  expect(toTimeLeft(-5)).toEqual({ days: 0, hours: 0, minutes: 0 });
  expect(toTimeLeft(90_061_000)).toEqual({ days: 1, hours: 1, minutes: 1 });
});

test('Portuguese readers get days and amounts as they are written in Portugal', () => {
  const portuguese = new Formats('pt', 'Europe/Lisbon', NOW);
  expect(portuguese.moment('2147-09-29T14:00:00.000Z')).toBe('sexta-feira, 29 de setembro, 15:00');
  expect(portuguese.day('2148-01-30T14:00:00.000Z')).toBe('30 de janeiro de 2148');
  expect(portuguese.short(NOW)).toBe('24 set.');
  expect(portuguese.number(12_345.5)).toBe('12\u00A0345,5');
});

test('Brazilian readers get days and amounts as they are written in Brazil', () => {
  const brazilian = new Formats('pt-BR', 'America/Sao_Paulo', NOW);
  expect(brazilian.moment('2147-09-29T14:00:00.000Z')).toBe('sexta-feira, 29 de setembro, 11:00');
  expect(brazilian.day('2148-01-30T14:00:00.000Z')).toBe('30 de janeiro de 2148');
  expect(brazilian.short(NOW)).toBe('24 de set.');
  expect(brazilian.number(1_234.5)).toBe('1.234,5');
});
