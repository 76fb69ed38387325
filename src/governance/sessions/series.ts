// When a repeating session is held. It keeps its local time across changes of the clocks.
import {
  addDays,
  contentHash,
  instantOf,
  localTimeOf,
  msOf,
  msOfLocalTime,
  stepAround,
  type Day,
  type Instant,
} from '#kernel';

export const RHYTHMS = ['weekly', 'fortnightly', 'monthly'] as const;
export type Rhythm = (typeof RHYTHMS)[number];

/** How a session repeats. Moving only this session does not change it. */
export interface Series {
  readonly rhythm: Rhythm;
  /** This session's regular start in local time, such as `2147-03-14T19:00`. */
  readonly regularStart: string;
  /** For a monthly session: 2 means the second of its weekday in the month, and 5 the last. */
  readonly week: number;
  /** How long each session may last, in minutes. */
  readonly minutes: number;
  /** The regular place. */
  readonly place: string;
}

const MINUTE = 60_000;

interface TimeAndPlace {
  readonly beginsAt: Instant;
  readonly endsAt: Instant;
  readonly place: string;
}

export function startSeries(rhythm: Rhythm, { beginsAt, endsAt, place }: TimeAndPlace, timeZone: string): Series {
  const regularStart = localTimeOf(msOf(beginsAt), timeZone);
  const minutes = Math.ceil((msOf(endsAt) - msOf(beginsAt)) / MINUTE);
  return { rhythm, regularStart, week: Math.ceil(Number(regularStart.slice(8, 10)) / 7), minutes, place };
}

/** While its day stays, "the last Tuesday" does not become "the fourth". */
export function moveSeries(series: Series, to: TimeAndPlace, timeZone: string): Series {
  const moved = startSeries(series.rhythm, to, timeZone);
  return moved.regularStart.slice(0, 10) === series.regularStart.slice(0, 10) ? { ...moved, week: series.week } : moved;
}

function followingDay({ rhythm, week }: Series, day: Day): Day {
  if (rhythm !== 'monthly') return addDays(day, rhythm === 'weekly' ? 7 : 14);
  const { from, to } = stepAround(day, 'month', 1);
  const sameWeekdays = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((weeks) => addDays(day, 7 * weeks));
  const inMonth = sameWeekdays.filter((one) => from <= one && one <= to);
  return inMonth.slice(0, week).reduce((_, later) => later);
}

/** The series' next session. Dates that have already passed, as after an outage, are skipped. */
export function followingSession(series: Series, now: Instant, timeZone: string): TimeAndPlace & { series: Series } {
  const regularStart = followingDay(series, series.regularStart.slice(0, 10)) + series.regularStart.slice(10);
  const next = { ...series, regularStart };
  const begins = msOfLocalTime(regularStart, timeZone);
  if (begins < msOf(now)) return followingSession(next, now, timeZone);
  const ends = begins + series.minutes * MINUTE;
  return { beginsAt: instantOf(begins), endsAt: instantOf(ends), place: series.place, series: next };
}

/**
 * The id under which calendars are told of a later date. It is the same in the file of every session of the series.
 * @param taken the id of the latest session, which may have moved away from that very date
 */
export function announcedIdOf(title: string, convener: string, date: TimeAndPlace, taken?: string | null): string {
  const id = contentHash([title, convener, date.place, date.beginsAt]).slice(0, 32);
  return id === taken ? `${id}.again` : id;
}
