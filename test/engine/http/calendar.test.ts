// Calendars as iCalendar: what others' programs make of our deadlines.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { renderCalendar, type CalendarEntry } from '#http';
import { instantOf } from '#kernel';

const MARCH = '2147-03-01T09:00:00.000Z';
const entry: CalendarEntry = {
  uid: 'p.closes@mossgate',
  at: MARCH,
  summary: 'Vote closes: Moss',
  description: 'Ballots are taken until then.',
  url: 'https://mossgate.example/proposals/p',
  since: 7,
};
const calendar = (entries: readonly CalendarEntry[], rest: object = {}) =>
  renderCalendar({
    name: 'Mossgate',
    timeZone: 'Europe/Lisbon',
    language: 'pt',
    entries,
    timeOf: (position) => position * 1000,
    ...rest,
  });
/** Content lines, unfolded as RFC 5545 says. */
const linesOf = (text: string): string[] => text.replaceAll('\r\n ', '').split('\r\n');

describe('a calendar', () => {
  test('keeps the direction of typed text within it', async () => {
    const lines = linesOf(await calendar([{ ...entry, summary: 'Moss\u202e stays', location: 'אולם 2' }]));
    expect(lines).toEqual(expect.arrayContaining(['SUMMARY:Moss stays', 'LOCATION:\u2068אולם 2\u2069']));
  });

  test('is published, and has its deadlines in UTC, with the local time in words', async () => {
    const lines = linesOf(await calendar([entry]));
    expect(lines).toEqual(
      expect.arrayContaining([
        'METHOD:PUBLISH',
        'X-WR-TIMEZONE:Europe/Lisbon',
        'UID:p.closes@mossgate',
        'DTSTART:21470301T090000Z',
        'SEQUENCE:7',
        'LAST-MODIFIED:19700101T000007Z',
        'DTSTAMP:19700101T000007Z',
        'TRANSP:TRANSPARENT',
        'URL;VALUE=URI:https://mossgate.example/proposals/p',
      ]),
    );
    expect(lines.find((line) => line.startsWith('DESCRIPTION:'))).toContain('março de 2147 às 09:00 (Europe/Lisbon)');
  });

  test('is the same for the same deadlines, and keeps the UID of one that was moved', async () => {
    expect(await calendar([entry])).toBe(await calendar([entry]));
    const moved = linesOf(await calendar([{ ...entry, at: instantOf(Date.parse(MARCH) + 3_600_000), since: 9 }]));
    expect(moved).toEqual(expect.arrayContaining(['UID:p.closes@mossgate', 'DTSTART:21470301T100000Z', 'SEQUENCE:9']));
  });

  test('escapes its name, and ends its last line', async () => {
    const text = await calendar([], { name: 'Moss, Gate; A\\B\nEND:VCALENDAR' });
    for (const property of ['NAME', 'X-WR-CALNAME'])
      expect(linesOf(text)).toContain(String.raw`${property}:Moss\, Gate\; A\\B\nEND:VCALENDAR`);
    expect(text).toMatch(/\r\nEND:VCALENDAR\r\n$/);
  });

  test('has each of many entries once, in order, between one head and one end', async () => {
    const uids = Array.from({ length: 120 }, (_, n) => `${n}@mossgate`);
    const lines = linesOf(await calendar(uids.map((uid) => ({ ...entry, uid }))));
    expect(lines.filter((line) => /^(UID|METHOD|\w+:VCALENDAR)/.test(line))).toEqual([
      'BEGIN:VCALENDAR',
      'METHOD:PUBLISH',
      ...uids.map((uid) => `UID:${uid}`),
      'END:VCALENDAR',
    ]);
  });

  test('falls back to English for an unknown language', async () => {
    expect(await calendar([entry], { language: 'no_such' })).toContain('Wednesday');
  });

  test('escapes every title, so there is always one event per deadline', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string({ unit: 'binary' }), { minLength: 1, maxLength: 3 }), async (titles) => {
        const text = await calendar(
          titles.map((title, n) => ({
            ...entry,
            uid: `${n}@mossgate`,
            summary: `${title}\r\nEND:VEVENT`,
            description: title,
          })),
        );
        const lines = linesOf(text);
        expect(lines.filter((line) => line === 'BEGIN:VEVENT')).toHaveLength(titles.length);
        expect(lines.filter((line) => line === 'END:VEVENT')).toHaveLength(titles.length);
        expect(text.split('\r\n').every((line) => Buffer.byteLength(line) <= 75)).toBe(true);
      }),
    );
  });
});
