// Reads and formats times, taking care over two cases that are easy to misread: the hour that occurs twice when the clocks go
// back, and a deadline at midnight.
import { instantOf, msOf, type Instant } from './clock.ts';
import { formatLocalTime } from './local-time.ts';

const MINUTE = 60_000;
const DAY = 86_400_000;

const formats = new Map<string, Intl.DateTimeFormat>();

/** How far a zone is ahead of UTC, as `+02:00` and in ms. */
function offsetAt(ms: number, timeZone: string): { readonly text: string; readonly ms: number } {
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  formats.set(timeZone, format);
  const [text = '+00:00', sign, hours = 0, minutes = 0] = /([+-])(\d\d):(\d\d)/.exec(format.format(ms)) ?? [];
  return { text, ms: (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * MINUTE };
}

/**
 * Converts a local time such as `2026-10-25T02:30` to epoch ms, or NaN if it is invalid. As in calendars, a time that
 * occurs twice means the first, and one that the clocks skip is moved forward.
 */
export function msOfLocalTime(local: string, timeZone: string): number {
  const wallClock = Date.parse(`${local}Z`);
  if (Number.isNaN(wallClock)) return wallClock;
  const before = offsetAt(wallClock - DAY, timeZone).ms;
  const after = offsetAt(wallClock + DAY, timeZone).ms;
  const offset = [before, after].find((one) => offsetAt(wallClock - one, timeZone).ms === one);
  return wallClock - (offset ?? before);
}

/** The local time to the minute, such as `2026-10-25T02:30`. */
export const localTimeOf = (ms: number, timeZone: string): string =>
  new Date(ms + offsetAt(ms, timeZone).ms).toISOString().slice(0, 16);

/** Returns a suffix such as ` UTC+02:00` for a local time that occurs twice, and '' for any other time. */
export function offsetIfAmbiguous(ms: number, timeZone: string): string {
  const setBack = offsetAt(ms - DAY, timeZone).ms - offsetAt(ms + DAY, timeZone).ms;
  if (setBack <= 0 || offsetAt(ms - setBack, timeZone).ms === offsetAt(ms + setBack, timeZone).ms) return '';
  return ` UTC${offsetAt(ms, timeZone).text}`;
}

/** ISO 8601 in the zone's local time, to the second: `2026-10-25T02:40:00+02:00`. */
export function formatWithOffset(ms: number, timeZone: string): string {
  const offset = offsetAt(ms, timeZone);
  return new Date(ms + offset.ms).toISOString().replace(/\.\d+Z$/, offset.text);
}

/** Numbers the calendar days of a zone, counting from 1 January 1970. */
export const localDayNumber = (ms: number, timeZone: string): number =>
  Math.floor((ms + offsetAt(ms, timeZone).ms) / DAY);

/** If a deadline is exactly at local midnight, returns 23:59 on the day before, in ms. Otherwise returns undefined. */
export function dayEndedBy(ms: number, timeZone: string): number | undefined {
  return localDayNumber(ms - MINUTE, timeZone) < localDayNumber(ms, timeZone) ? ms - MINUTE : undefined;
}

/** Formats the date and time at which something happens or begins. */
export const formatTimeInWords = (at: Instant, timeZone: string, language: string): string =>
  formatLocalTime(at, timeZone, language) + offsetIfAmbiguous(msOf(at), timeZone);

/** Formats a deadline. Midnight is shown as 24:00 on the day before, so that nobody comes a day late. */
export function formatDeadlineInWords(at: Instant, timeZone: string, language: string): string {
  const lastDay = dayEndedBy(msOf(at), timeZone);
  if (lastDay === undefined) return formatTimeInWords(at, timeZone, language);
  // Intl cannot format 24:00, so replace `23:59` or `11:59 PM` with it.
  return formatLocalTime(instantOf(lastDay), timeZone, language).replace(/\d\d[:.]59\D*$/, '24:00');
}
