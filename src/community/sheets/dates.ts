// Parses dates and times as they appear in files: `4.5.26`, `05/04/2026 2:30 PM`, `20 mai 2026`, `2026-05-20T07:55`,
// `46077.5`.
import { defined } from '#kernel';
import { toNormalisedWords } from './words.ts';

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

const WEEKDAYS = `monday tuesday wednesday thursday friday saturday sunday montag dienstag mittwoch donnerstag freitag
  samstag sonnabend sonntag segunda terca quarta quinta sexta sabado domingo lundi mardi mercredi jeudi vendredi samedi
  dimanche`.split(/\s+/);

function parseMonthName(word: string): number {
  const hasNameStartingWithWord = (names: string): boolean => ` ${names}`.includes(` ${word}`);
  return MONTHS.filter(hasNameStartingWithWord).length === 1 ? MONTHS.findIndex(hasNameStartingWithWord) + 1 : 0;
}

const twoDigits = (value: string | number): string => String(value).padStart(2, '0');

function toIsoDate(year = '', month: string | number = '', day = ''): string | undefined {
  const text = `${year.length === 2 ? '20' : ''}${year}-${twoDigits(month)}-${twoDigits(day)}`;
  return /^(19\d\d|2\d{3}|9999)-\d\d-\d\d$/.test(text) && new Date(text).getUTCDate() === Number(day)
    ? text
    : undefined;
}

function parseUnambiguousDate(text: string): string | undefined {
  const yearFirst = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$/.exec(text) ?? /^(\d{4})(\d\d)(\d\d)$/.exec(text);
  if (yearFirst) return toIsoDate(yearFirst[1], yearFirst[2], yearFirst[3]);
  const dotted = /^(\d\d?)\. ?(\d\d?)\. ?(\d+)$/.exec(text);
  if (dotted) return toIsoDate(dotted[3], dotted[2], dotted[1]);
  const words = toNormalisedWords(text)
    .join(' ')
    .replace(/\b(de|of|the|den|le) |(?<=\d)(st|nd|rd|th|er)\b/g, '')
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
/** Matches what can only be a weekday, in any language: a word before a comma, or a short one before a date in figures. */
const WEEKDAY = /^[\p{L}.-]+, |^\p{L}{2,3}\.? (?=\d+[./-])/u;

/** Converts a spreadsheet's serial number to a date or time, and strips the `#` that databases put around dates. */
function normaliseDateCell(cell: string): string {
  if (!SERIAL_DAY.test(cell) && !PART_OF_DAY.test(cell)) return cell.replace(/^#(.+)#$/, '$1');
  const seconds = Math.round(Number(cell.replace(',', '.')) * 86_400);
  const instant = new Date(Date.UTC(1899, 11, 30) + seconds * 1000).toISOString();
  return instant.slice(PART_OF_DAY.test(cell) ? 11 : 0, 16);
}

/** `Thursday 26 February 2026` and `qui. 26/02/2026` lose their first word. */
function withoutWeekday(text: string): string {
  const [written = '', word = ''] = /^(\p{L}{2,})(?:-feira)?[., ]+(?:den )?/iu.exec(text) ?? [];
  const isWeekday = word !== '' && WEEKDAYS.some((name) => name.startsWith(toNormalisedWords(word).join(' ')));
  return isWeekday ? text.slice(written.length) : text.replace(WEEKDAY, '');
}

/** Whether a cell names a week or a month, as the label of a sum does: `Week 9`, `KW 9/2026`, `February 2026`. */
export function namesPeriod(cell: string): boolean {
  const text = cell.length > 30 ? '' : toNormalisedWords(cell).join(' ');
  const [, month] = /^([a-z]{3,})(?: \d{4})?$/.exec(text) ?? [];
  return /^(\d\d? )?(week|wk|woche|kw|semana|semaine)(?![a-z])/.test(text) || (!!month && parseMonthName(month) > 0);
}

function readDateCells(writtenDay: string, writtenTime: string): WrittenDate | undefined {
  if (writtenDay.length + writtenTime.length > 100) return undefined;
  const dateCell = normaliseDateCell(writtenDay);
  const timeCell = normaliseDateCell(writtenTime);
  const day = (dateCell || timeCell).replace(TIME, '');
  // Try the whole text first, because "Mar" is a month in English and a weekday in French.
  const whole = possibleDatesOf(day);
  const readings = Object.keys(whole).length > 0 ? whole : possibleDatesOf(withoutWeekday(day));
  const withColon = timeCell
    .replace(/^(\d\d?)\.(\d\d)(?:\.\d\d)?$/, '$1:$2')
    .replace(/^(\d\d)(\d\d)(?:\d\d)?$/, '$1:$2');
  const clock = (dateCell && withColon) || TIME.exec(dateCell || timeCell)?.[0];
  const time = clock ? parseTime(clock) : '';
  if (time === undefined || Object.keys(readings).length === 0) return undefined;
  // Spreadsheets add midnight to dates that had no time.
  return { readings, time: time === '00:00' && timeCell === '' ? '' : time };
}

/** When a load came. Either cell may hold both the date and the time. An older date is a slip, or some other number. */
export function parseDateCells(writtenDay: string, writtenTime: string): WrittenDate | undefined {
  const date = readDateCells(writtenDay, writtenTime);
  return date && Object.values(date.readings).every((day) => day >= '1990' && day < '3000') ? date : undefined;
}

/** Three figures, or a year of four digits after a month. A bare number is somebody's number. */
const DATE_SHAPE =
  /(?<!\d)(?:\d{1,4}[./-] ?\d\d?[./-] ?\d{1,4}|\d\d?\.?[ -]?\p{L}{3,}\.?[ -]?\d{2,4}|\d\d?\/\d{4}|\p{L}{3,} (?:19|20)\d\d)(?!\d)/u;

/** The days that a register's cell can mean, also with words around the date. */
export function listDaysIn(cell: string): string[] {
  const [found] = (cell.length <= 100 && DATE_SHAPE.exec(cell)) || [];
  const figures = found?.replace(/^(\d\d?)-(\d\d?)-(?=\d\d$)/, '$1/$2/') ?? '';
  const date = /^[\d.,]*$/.test(cell) ? undefined : readDateCells(cell, '');
  return Object.values((date ?? readDateCells(figures, ''))?.readings ?? {});
}

/** Also true for a date that cannot be read: a slip, a month alone, or a month in a language that we lack. */
export const looksLikeDate = (cell: string): boolean =>
  cell.length <= 100 && (DATE_SHAPE.test(cell) || listDaysIn(cell).length > 0);

export const isTimeOfDay = (cell: string): boolean => TIME.exec(cell)?.index === 0;
