// Turns a workbook's cell into text, with dates and numbers written so that they can be read in only one way.
import { unescapeText, WorkbookRefused } from './parts.ts';

const DAY = 86_400_000;

export interface CellContext {
  readonly countsFrom1904: boolean;
  readonly sharedTexts: readonly string[];
  readonly dateStyles: readonly boolean[];
}

export interface StoredCell {
  readonly type: string;
  readonly style: number;
  readonly value: string;
}

/** The ranges of built-in number formats that show dates and times, including the East Asian and Thai ones. */
const BUILT_IN_DATES = [
  [14, 22],
  [27, 36],
  [45, 47],
  [50, 58],
  [71, 81],
] as const;
/** What a format shows besides the value: quoted and escaped text, padding, colours, conditions and locales. */
const DECORATION = /"[^"]*"|[\\_*].|\[(?![hms]+\])[^[\]]*\]/gi;
const DATE_TOKEN = /^(?:[dmyhsn]+|e+|a+|am|pm|p)$/i;

export function isDateFormat(id: number, code = ''): boolean {
  if (code === '') return BUILT_IN_DATES.some(([first, last]) => id >= first && id <= last);
  const [section = ''] = code.replace(DECORATION, ' ').split(';');
  const tokens = section.replace(/(s\]?)[.,]0+/gi, '$1').match(/[a-z0#?%]+/gi);
  // The T is that of an ISO timestamp, which some programs do not escape.
  return tokens?.flatMap((token) => token.split(/(?<=d)T(?=h)/i)).every((token) => DATE_TOKEN.test(token)) ?? false;
}

/** A workbook's dates have no zone. They are worked out in UTC only because it never changes its clocks. */
function formatSerialDate(serial: number, countsFrom1904: boolean): string {
  const start = countsFrom1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30);
  const date = new Date(start + Math.round((serial * DAY) / 1000) * 1000);
  if (Number.isNaN(date.getTime())) return '#VALUE!';
  const [day = '', time = ''] = date.toISOString().split(/[T.]/);
  return formatDate(day, time);
}

function formatDate(day: string, time: string): string {
  // A time without a date is stored as a time on the first day of the calendar.
  if (day < '1904-01-02') return time;
  return time === '00:00:00' || time === '' ? day : `${day} ${time}`;
}

/** Keeps the time as written. A spreadsheet shows it that way too, even if a `Z` or an offset follows. */
function formatIsoDate(value: string): string {
  const [, day = '', time = ''] = /^(\d{4}-\d\d-\d\d)?T?(\d\d:\d\d(?::\d\d)?)?/.exec(value) ?? [];
  return formatDate(day, time) || value;
}

function formatNumber(number: number): string {
  // Excel keeps only fifteen significant digits. Write a longer number with an exponent, so that it is recognised as
  // damaged.
  if (Math.abs(number) >= 1e15) return number.toExponential().toUpperCase();
  // Add a fourth decimal, so that the point in 1.125 is not read as a thousands separator.
  return String(Number(number.toPrecision(15))).replace(/\.\d{3}$/, '$&0');
}

export const tidyText = (text: string): string => unescapeText(text).replace(/\s+/g, ' ').trim();

/** A cell with an error such as `#N/A` is empty. */
export function formatCell({ type, style, value }: StoredCell, context: CellContext): string {
  if (value === '' || type === 'e') return '';
  if (type === 'str' || type === 'inlineStr') return tidyText(value);
  if (type === 'd') return formatIsoDate(value.trim());
  if (type === 'b') return String(value === '1' || value === 'true');
  const number = Number(value);
  const shared = type === 's' ? context.sharedTexts[number] : undefined;
  if (shared !== undefined) return shared;
  if (type !== 'n' || Number.isNaN(number)) throw new WorkbookRefused('unreadable');
  return context.dateStyles[style] ? formatSerialDate(number, context.countsFrom1904) : formatNumber(number);
}
