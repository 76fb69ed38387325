// Times that readers mistake, as letters, calendars and pages give them.
import { describe, expect, test } from '@jest/globals';
import { toCalendarEntries, type Deadline } from '#governance/calendar/deadline.words.ts';
import { renderCalendar } from '#http';
import type { Instant } from '#kernel';
import { composeNoticeEmail } from '#personal/notices/letters.ts';
import type { NoticeKind } from '#personal/notices/notice.ts';
import { Formats } from '#web/formats.ts';
import { reader } from '../../web/reader.ts';

const town = {
  community: 'mossgate',
  name: 'Mossgate',
  timeZone: 'Europe/Berlin',
  language: 'de',
  url: 'https://mossgate.example',
};
const say = (timeZone = town.timeZone) => new Formats('en', timeZone, Date.UTC(2026, 5));
const letter = (kind: NoticeKind, at: Instant) =>
  composeNoticeEmail(kind, { title: 'Moss', at, path: '/' }, 'de', town).text;

async function calendar(what: Deadline['what'], at: Instant): Promise<string> {
  const entries = toCalendarEntries([{ id: 'moss', at, what, title: 'Moss', path: '/', since: 1 }], town, town.url);
  return (await renderCalendar({ ...town, entries, timeOf: () => 0 })).replaceAll(/\r\n |\\/g, '');
}

describe('when clocks go back', () => {
  test.each<[Instant, string]>([
    ['2026-10-24T23:59:00.000Z', '01:59'],
    ['2026-10-25T00:00:00.000Z', '02:00 UTC+02:00'],
    ['2026-10-25T01:00:00.000Z', '02:00 UTC+01:00'],
    ['2026-10-25T01:59:00.000Z', '02:59 UTC+01:00'],
    ['2026-10-25T02:00:00.000Z', '03:00'],
  ])('%s is %s in Berlin', async (at, time) => {
    expect([say().time(at), say().end.time(at), say().local(at)]).toEqual([
      time,
      time,
      `2026-10-25T${time.slice(0, 5)}`,
    ]);
    for (const text of [letter('vote-opens', at), letter('session', at), await calendar('closes', at)])
      expect(text).toContain(`${time} (Europe/Berlin)`);
  });

  test('the offset is also given west of Greenwich and for half-hour shifts, but not when clocks go forward', () => {
    expect(say('America/New_York').time('2026-11-01T06:30:00.000Z')).toBe('01:30 UTC-05:00');
    expect(say('Australia/Lord_Howe').time('2026-04-04T15:15:00.000Z')).toBe('01:45 UTC+10:30');
    expect(say().time('2026-03-29T01:00:00.000Z')).toBe('03:00');
  });
});

describe('at midnight', () => {
  const at = '2026-03-06T23:00:00.000Z';

  test('a vote closes at the end of the day before', async () => {
    for (const text of [letter('vote-closes', at), await calendar('closes', at)])
      expect(text).toContain('Freitag, 6. März 2026 um 24:00');
    expect(composeNoticeEmail('vote-opens', { title: 'Moss', at, path: '/' }, 'en', town).text).toContain(
      'until Friday, March 6, 2026 at 24:00 (',
    );
    expect(say().end.moment(at)).toBe('Friday 6 March, 24:00');
    expect(reader({ now: '2026-03-06T12:00:00.000Z' }).formatDeadline('2026-03-07T00:00:00.000Z')).toBe('today, 24:00');
    expect(say().end.moment('2026-03-06T23:01:00.000Z')).toBe('Saturday 7 March, 00:01');
  });

  test('a session begins on the new day', async () => {
    for (const text of [letter('session', at), await calendar('session', at)])
      expect(text).toContain('Samstag, 7. März 2026 um 00:00');
    expect(say().moment(at)).toBe('Saturday 7 March, 00:00');
  });
});
