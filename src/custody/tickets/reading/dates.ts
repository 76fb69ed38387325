// Parses dates and times as they appear in files: `4.5.26`, `05/04/2026 2:30 PM`, `20 mai 2026`, `2026-05-20T07:55`,
// `46077.5`.
import { defined } from '#kernel';
import { normaliseName } from './vocabulary.ts';

export interface WrittenDate {
  /** The date as `2026-05-20`, for each order of day and month that gives a valid reading. */
  readonly readings: { readonly 'day-first'?: string; readonly 'month-first'?: string };
  /** `07:55`, followed by the offset if the file has one. Empty if there is no time. */
  readonly time: string;
}

const TIME =
  /(?:^|[T ,]+)(\d{1,2})[:h]([0-5]\d)(?::\d\d(?:[.,]\d+)?)? ?(?:([ap])\.?m\.?|uhr)? ?(Z|UTC|[+-][01]\d:?[0-5]\d)?$/i;

const MONTHS = [
  'january januar janner janeiro janvier',
  'february februar fevereiro fevrier',
  'march marz mrz marco mars',
  'april abril avril',
  'may maio',
  'june juni junho juin',
  'july juli julho juillet',
  'august agosto aout',
  'september setembro septembre',
  'october oktober outubro octobre',
  'november novembro novembre',
  'december dezember dezembro decembre',
];

function parseMonthName(word: string): number {
  const hasNameStartingWithWord = (names: string): boolean => ` ${names}`.includes(` ${word}`);
  return MONTHS.filter(hasNameStartingWithWord).length === 1 ? MONTHS.findIndex(hasNameStartingWithWord) + 1 : 0;
}

const twoDigits = (value: string | number): string => String(value).padStart(2, '0');

function toIsoDate(year = '', month: string | number = '', day = ''): string | undefined {
  const text = `${year.length === 2 ? '20' : ''}${year}-${twoDigits(month)}-${twoDigits(day)}`;
  return /^(199|2\d\d)\d-\d\d-\d\d$/.test(text) && new Date(text).getUTCDate() === Number(day) ? text : undefined;
}

function parseUnambiguousDate(text: string): string | undefined {
  const yearFirst = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$/.exec(text) ?? /^(\d{4})(\d\d)(\d\d)$/.exec(text);
  if (yearFirst) return toIsoDate(yearFirst[1], yearFirst[2], yearFirst[3]);
  const dotted = /^(\d\d?)\. ?(\d\d?)\. ?(\d+)$/.exec(text);
  if (dotted) return toIsoDate(dotted[3], dotted[2], dotted[1]);
  const words = normaliseName(text)
    .replace(/ de\b|(?<=\d)(st|nd|rd|th|er)\b/g, '')
    .replace(/^(\d\d?)([a-z]{3})(\d+)$/, '$1 $2 $3')
    .replace(/^([a-z]+) (\d+)/, '$2 $1');
  const [, day, month, year] = /^(\d\d?) ([a-z]{3,}) (\d+)$/.exec(words) ?? [];
  return month === undefined ? undefined : toIsoDate(year, parseMonthName(month), day);
}

function possibleDatesOf(text: string): WrittenDate['readings'] {
  const [, first, second, year] =
    /^(\d\d?)\/(\d\d?)\/(\d+)$/.exec(text) ?? /^(\d\d?)-(\d\d?)-(\d{4})$/.exec(text) ?? [];
  if (year !== undefined)
    return defined({ 'day-first': toIsoDate(year, second, first), 'month-first': toIsoDate(year, first, second) });
  const day = parseUnambiguousDate(text);
  return defined({ 'day-first': day, 'month-first': day });
}

function parseTime(text: string): string | undefined {
  const [, hours, minutes, half, offset = ''] = TIME.exec(text) ?? [];
  if (hours === undefined || Number(hours) > 23) return undefined;
  const hour = half === undefined ? hours : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0);
  return `${twoDigits(hour)}:${minutes}${offset.replace(/utc|z/i, 'Z')}`;
}

/**
 * Spreadsheets count days from 30 December 1899. Only numbers that fall in the years 2009 to 2064 are read as dates.
 */
const SERIAL_DAY = /^[45]\d{4}(?:[.,]\d+)?$/;
const PART_OF_DAY = /^0[.,]\d{3,}$/;
const WEEKDAY = /^[\p{L}.-]+, |^\p{L}{2,3}\.? (?=\d+[./-])/u;

/** Converts a spreadsheet's serial number to a date or time, and strips the `#` that databases put around dates. */
function normaliseDateCell(cell: string): string {
  if (!SERIAL_DAY.test(cell) && !PART_OF_DAY.test(cell)) return cell.replace(/^#(.+)#$/, '$1');
  const seconds = Math.round(Number(cell.replace(',', '.')) * 86_400);
  const instant = new Date(Date.UTC(1899, 11, 30) + seconds * 1000).toISOString();
  return instant.slice(PART_OF_DAY.test(cell) ? 11 : 0, 16);
}

/** Either cell may hold both the date and the time. */
export function parseDateCells(writtenDay: string, writtenTime: string): WrittenDate | undefined {
  if (writtenDay.length + writtenTime.length > 100) return undefined;
  const [dateCell, timeCell] = [normaliseDateCell(writtenDay), normaliseDateCell(writtenTime)];
  const readings = possibleDatesOf((dateCell || timeCell).replace(TIME, '').replace(WEEKDAY, ''));
  const withColon = timeCell
    .replace(/^(\d\d?)\.(\d\d)(?:\.\d\d)?$/, '$1:$2')
    .replace(/^(\d\d)(\d\d)(?:\d\d)?$/, '$1:$2');
  const clock = (dateCell && withColon) || TIME.exec(dateCell || timeCell)?.[0];
  const time = clock ? parseTime(clock) : '';
  if (time === undefined || Object.keys(readings).length === 0) return undefined;
  // Spreadsheets add midnight to dates that had no time.
  return { readings, time: time === '00:00' && timeCell === '' ? '' : time };
}

export const isTimeOfDay = (cell: string): boolean => TIME.exec(cell)?.index === 0;

/** Returns a function that converts a local date and time to epoch milliseconds. A missing time counts as noon. */
export function localTimeConverter(timeZone: string): (day: string, time: string) => number {
  const format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  const offsetAt = (ms: number): string => format.format(ms).split('GMT')[1] || 'Z';
  return (day, time) => {
    const local = `${day}T${time || '12:00'}`;
    if (/[Z+-]/.test(time)) return Date.parse(local);
    // Look up the offset twice, because the first estimate may fall on the wrong side of a daylight saving change.
    const estimate = Date.parse(local + offsetAt(Date.parse(`${local}Z`)));
    return Date.parse(local + offsetAt(estimate));
  };
}
