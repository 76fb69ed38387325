// Formats times in a local time zone and language.
import { LRUCache } from 'lru-cache';
import { msOf, type Instant } from './clock.ts';

/** Formats a date and time for an IANA zone and a BCP 47 language. Falls back to English if the language is invalid. */
export function formatLocalTime(at: Instant, timeZone: string, language: string): string {
  const key = `${timeZone} ${language}`;
  const format = formats.get(key) ?? createFormatter(timeZone, language);
  formats.set(key, format);
  return format.format(msOf(at));
}

/** Formatters are cached because they are slow to create, and announcing a vote formats a time for every voter. */
const formats = new LRUCache<string, Intl.DateTimeFormat>({ max: 100 });

function createFormatter(timeZone: string, language: string): Intl.DateTimeFormat {
  const options = { timeZone, dateStyle: 'full', timeStyle: 'short' } as const;
  try {
    return new Intl.DateTimeFormat(language, options);
  } catch {
    return new Intl.DateTimeFormat('en', options);
  }
}

const DAY = 86_400_000;

/** When a calendar day (`2026-03-02`) starts in a zone, and when the next one does, in ms. */
export function boundsOfDay(day: string, timeZone: string): { readonly start: number; readonly end: number } {
  const format = new Intl.DateTimeFormat('en', { timeZone, day: 'numeric' });
  // Find the start of the day by binary search. Some time zones change their clocks at midnight, so midnight may occur
  // twice or not at all.
  const findStartOfDay = (utcMidnight: number): number => {
    const dayOfMonth = new Date(utcMidnight).getUTCDate();
    let before = utcMidnight - DAY;
    let within = utcMidnight + DAY;
    while (within - before > 1) {
      const middle = Math.floor((before + within) / 2);
      if (Number(format.format(middle)) === dayOfMonth) within = middle;
      else before = middle;
    }
    return within;
  };
  return { start: findStartOfDay(Date.parse(day)), end: findStartOfDay(Date.parse(day) + DAY) };
}
