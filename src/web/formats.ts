// Formats numbers, dates and lists in the reader's language and the community's time zone.
import { LRUCache } from 'lru-cache';
import { dayEndedBy, msOf, msOfLocalTime, offsetIfAmbiguous, type Instant, type Day } from '#kernel';
import { LOCALES, message, translatable, type Language, isolate } from '#messages';

const DAY = 86_400_000;
const HOUR = 3_600_000;
const MINUTE = 60_000;

type Style = Intl.DateTimeFormatOptions;

const STYLES = {
  full: { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' },
  date: { weekday: 'long', day: 'numeric', month: 'long' },
  day: { day: 'numeric', month: 'long' },
  short: { day: 'numeric', month: 'short' },
  month: { month: 'short' },
  monthInitial: { month: 'narrow' },
  monthAndYear: { month: 'long', year: 'numeric' },
  dayAndYear: { day: 'numeric', month: 'long', year: 'numeric' },
  dayOfMonth: { day: 'numeric' },
  year: { year: 'numeric' },
  time: { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' },
  key: { year: 'numeric', month: '2-digit', day: '2-digit' },
} as const satisfies Readonly<Record<string, Style>>;

/** Dates that a language may write in its own way. `standard` is Intl's form, which for Portugal is `29/09`. */
const datesIn = translatable('dates', {
  short: message<{ standard: string; day: string; month: string }>('{standard}'),
  withYear: message<{ date: string; year: string }>('{date} {year}'),
});

// Cached because creating a formatter is much slower than using one.
const dateFormatCache = new LRUCache<string, Intl.DateTimeFormat>({ max: 500 });

function dateFormatOf(locale: string, timeZone: string, style: keyof typeof STYLES): Intl.DateTimeFormat {
  const key = `${locale} ${timeZone} ${style}`;
  const format = dateFormatCache.get(key) ?? new Intl.DateTimeFormat(locale, { ...STYLES[style], timeZone });
  dateFormatCache.set(key, format);
  return format;
}

const numberFormatCache = new Map<string, Intl.NumberFormat>();

/** `digits` is the maximum number of significant digits. Without it, Intl's default applies. */
function numberFormatOf(locale: string, digits?: number): Intl.NumberFormat {
  const key = `${locale} ${digits}`;
  const format =
    numberFormatCache.get(key) ??
    new Intl.NumberFormat(locale, digits === undefined ? {} : { maximumSignificantDigits: digits });
  numberFormatCache.set(key, format);
  return format;
}

/** The time remaining, in days, hours and minutes. */
interface TimeLeft {
  readonly days: number;
  readonly hours: number;
  readonly minutes: number;
}

export function toTimeLeft(ms: number): TimeLeft {
  const left = Math.max(0, ms);
  return {
    days: Math.floor(left / DAY),
    hours: Math.floor((left % DAY) / HOUR),
    minutes: Math.floor((left % HOUR) / MINUTE),
  };
}

export class Formats {
  readonly language: Language;
  readonly timeZone: string;
  /** The server's time, or the past moment being viewed, in epoch ms. */
  readonly now: number;
  readonly locale: string;
  private thisYear: string | undefined;

  constructor(language: Language, timeZone: string, now: number) {
    this.language = language;
    this.timeZone = timeZone;
    this.now = now;
    this.locale = LOCALES[language];
  }

  number(n: number): string {
    return numberFormatOf(this.locale).format(n);
  }

  /** Formats a decimal, rounded to at most `digits` significant digits. */
  decimal(amount: string | number, digits = 3): string {
    const n = Number(amount);
    // Never round the integer part. 21 is the most significant digits that Intl allows.
    return numberFormatOf(this.locale, Math.min(21, Math.max(digits, String(Math.trunc(n)).length))).format(n);
  }

  /** `Sunday 24 September 2147`. */
  full = (at: Instant | number): string => this.format(at, 'full');
  /** `Friday 29 September`, with the year unless it is the current one. */
  date = (at: Instant | number): string => this.format(at, this.isThisYear(at) ? 'date' : 'full');
  /** `29 September`. */
  day = (at: Instant | number): string => {
    const date = this.format(at, 'day');
    return this.isThisYear(at) ? date : datesIn(this.language).withYear({ date, year: this.year(at) });
  };
  /** `29 Sep`. */
  short = (at: Instant | number): string => {
    const format = (style: keyof typeof STYLES) => this.format(at, style);
    // Getters, so that only the parts that this language uses are formatted.
    return datesIn(this.language).short({
      get standard() {
        return format('short');
      },
      get day() {
        return format('dayOfMonth');
      },
      get month() {
        return format('month');
      },
    });
  };
  month = (at: Instant | number): string => this.format(at, 'month');
  monthInitial = (at: Instant | number): string => this.format(at, 'monthInitial');
  /** `September 2147`. */
  monthAndYear = (at: Instant | number): string => this.format(at, 'monthAndYear');
  /** `29 September`, also in another year. */
  dayAndMonth = (at: Instant | number): string => this.format(at, 'day');
  /** `29 September 2147`, also in the current year. */
  dayAndYear = (at: Instant | number): string => this.format(at, 'dayAndYear');
  /** `29`, for places where the month is shown separately. */
  dayOfMonth = (at: Instant | number): string => this.format(at, 'dayOfMonth');
  year = (at: Instant | number): string => this.format(at, 'year');
  /** `14:00`, or `02:30 UTC+02:00` in the hour that repeats when the clocks go back. */
  time = (at: Instant | number): string => this.format(at, 'time') + offsetIfAmbiguous(toEpochMs(at), this.timeZone);
  /** `Friday 29 September, 14:00`. */
  moment = (at: Instant | number): string => `${this.date(at)}, ${this.time(at)}`;
  /** `29 September, 14:00`. */
  dayAndTime = (at: Instant | number): string => `${this.day(at)}, ${this.time(at)}`;

  /** Formats for deadlines. Midnight is shown as 24:00 of the day before, so that nobody comes a day late. */
  readonly end = {
    day: (at: Instant | number): string => this.day(this.lastDayOfDeadline(at)),
    dayAndYear: (at: Instant | number): string => this.dayAndYear(this.lastDayOfDeadline(at)),
    date: (at: Instant | number): string => this.date(this.lastDayOfDeadline(at)),
    time: (at: Instant | number): string => (this.lastDayOfDeadline(at) === at ? this.time(at) : '24:00'),
    moment: (at: Instant | number): string => `${this.end.date(at)}, ${this.end.time(at)}`,
    dayAndTime: (at: Instant | number): string => `${this.end.day(at)}, ${this.end.time(at)}`,
    daysFromNow: (at: Instant | number): number => this.daysFromNow(this.lastDayOfDeadline(at)),
  };

  /** The end of a period: the time alone if it ends on the day it starts, and otherwise with its date. */
  endOfPeriod = (start: Instant, end: Instant): string =>
    this.daysFromNow(start) === this.end.daysFromNow(end) ? this.end.time(end) : this.end.moment(end);

  /** `2147-09-24T13:00`, the format of `datetime-local` inputs. */
  local = (at: Instant | number): string =>
    `${this.format(at, 'key', 'en-GB').split('/').toReversed().join('-')}T${this.format(at, 'time')}`;

  /** A moment within a calendar day, so that the formats above can show that day. */
  noonOn = (day: Day): number => msOfLocalTime(`${day}T12:00`, this.timeZone);

  /** The number of calendar days from now: 0 for today, 1 for tomorrow, −1 for yesterday. */
  daysFromNow(at: Instant | number): number {
    const localDateAsUtcMs = (ms: number): number => {
      const [day, month, year] = dateFormatOf('en-GB', this.timeZone, 'key').format(ms).split('/');
      return Date.UTC(Number(year), Number(month) - 1, Number(day));
    };
    return Math.round((localDateAsUtcMs(toEpochMs(at)) - localDateAsUtcMs(this.now)) / DAY);
  }

  /** `a, b and c`. */
  list(items: readonly string[], type: 'conjunction' | 'disjunction' = 'conjunction'): string {
    const isolated = items.map(isolate);
    // Creating a formatter is slow, and in a table most lists have one item.
    return isolated.length > 1 ? new Intl.ListFormat(this.locale, { type }).format(isolated) : isolated.join('');
  }

  private format(at: Instant | number, style: keyof typeof STYLES, locale = this.locale): string {
    const text = dateFormatOf(locale, this.timeZone, style).format(toEpochMs(at));
    // Tidy up Intl's British English, which writes `Sept` and sometimes puts a comma after the weekday.
    return this.language === 'en' ? text.replace(/Sept\b/, 'Sep').replace(/^(\p{L}+), /u, '$1 ') : text;
  }

  private lastDayOfDeadline = (at: Instant | number): Instant | number =>
    dayEndedBy(toEpochMs(at), this.timeZone) ?? at;
  private isThisYear = (at: Instant | number): boolean => this.year(at) === (this.thisYear ??= this.year(this.now));
}

const toEpochMs = (at: Instant | number): number => (typeof at === 'number' ? at : msOf(at));

/**
 * Converts a local time such as `2147-09-24T13:00` to epoch ms, or returns undefined if it is invalid. A date alone
 * means 23:59 on that day. In the hour that repeats when the clocks go back, it picks the first instant.
 */
export function parseLocalTime(text: string, timeZone: string): number | undefined {
  const [, day, time = '23:59'] = /^([12]\d{3}-\d{2}-\d{2})(?:[T ](\d{2}:\d{2})(?::\d{2})?)?$/.exec(text) ?? [];
  const at = day === undefined ? Number.NaN : msOfLocalTime(`${day}T${time}`, timeZone);
  return Number.isNaN(at) ? undefined : at;
}
