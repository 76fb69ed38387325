// Tells whether a date in a cell is past or future: somebody who leaves next year is still a member today.

export const PAST_DATES = '(past)';
export const FUTURE_DATES = '(future)';

const YEAR_FIRST = /^(\d{4})[./-](\d\d?)[./-](\d\d?)(?!\d)/;
const YEAR_LAST = /^(\d\d?)([./-]) ?(\d\d?)[./-] ?(\d{4}|\d\d)(?!\d)/;
const WITH_MONTH_NAME = /^(?:\d\d?[. -]+\p{L}{3,9}|\p{L}{3,9}\.? \d\d?)[., -]+(\d{4}|\d\d)(?!\d)/u;

/** Expands a two-digit year, assuming that it is at most thirty years ahead. */
function fullYear(year: string, today: string): string {
  if (year.length === 4) return year;
  return `${Number(year) <= Number(today.slice(2, 4)) + 30 ? 20 : 19}${year}`;
}

/** Returns the date as written, then every day that it could mean. If the month is a word, only the year is read. */
function parsePossibleDates(cell: string, today: string): readonly [written: string, ...days: string[]] | undefined {
  const day = (year = '', month = '', date = ''): string =>
    `${fullYear(year, today)}-${month.padStart(2, '0')}-${date.padStart(2, '0')}`;
  const iso = YEAR_FIRST.exec(cell);
  if (iso) return [iso[0], day(iso[1], iso[2], iso[3])];
  const named = WITH_MONTH_NAME.exec(cell);
  if (named) return [named[0], day(named[1], '1', '1'), day(named[1], '12', '31')];
  const [written, first, mark, second, year] = YEAR_LAST.exec(cell) ?? [];
  if (written === undefined) return undefined;
  const dayFirst = Number(second) <= 12 ? [day(year, second, first)] : [];
  const monthFirst = Number(first) <= 12 && mark !== '.' ? [day(year, first, second)] : [];
  return dayFirst.length + monthFirst.length > 0 ? [written, ...dayFirst, ...monthFirst] : undefined;
}

/** Today counts as past. An ambiguous date is returned as written. Undefined if the cell is not a date. */
export function classifyDate(cell: string, today: string): string | undefined {
  const [written, ...days] = parsePossibleDates(cell, today) ?? [];
  if (written === undefined) return undefined;
  if (days.every((day) => day <= today)) return PAST_DATES;
  return days.every((day) => day > today) ? FUTURE_DATES : written;
}
