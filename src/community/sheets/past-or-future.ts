// Classifies a date in a cell as past or future. This matters for filters: somebody who leaves next year is still a
// member today.

export const PAST_DATES = '(past)';
export const FUTURE_DATES = '(future)';

const YEAR_FIRST = /^(\d{4})[./-](\d\d?)[./-](\d\d?)(?!\d)/;
const YEAR_LAST = /^(\d\d?)([./-]) ?(\d\d?)[./-] ?(\d{4}|\d\d)(?!\d)/;
const WITH_MONTH_NAME = /^(?:\d\d?[. -]+\p{L}{3,9}|\p{L}{3,9}\.? \d\d?)[., -]+(\d{4}|\d\d)(?!\d)/u;

/** Expands a two-digit year, assuming that it is at most thirty years ahead. */
function expandYear(year: string, today: string): string {
  if (year.length === 4) return year;
  return `${Number(year) <= Number(today.slice(2, 4)) + 30 ? 20 : 19}${year}`;
}

/**
 * Parses a date that may be ambiguous, such as 3/4/2026. Returns the matched text, followed by each ISO date that it
 * could mean. If the month is a word, the candidates are the first and last day of that year.
 */
function parsePossibleDates(cell: string, today: string): readonly [written: string, ...days: string[]] | undefined {
  const toIsoDate = (year = '', month = '', date = ''): string =>
    `${expandYear(year, today)}-${month.padStart(2, '0')}-${date.padStart(2, '0')}`;
  const iso = YEAR_FIRST.exec(cell);
  if (iso) return [iso[0], toIsoDate(iso[1], iso[2], iso[3])];
  const named = WITH_MONTH_NAME.exec(cell);
  if (named) return [named[0], toIsoDate(named[1], '1', '1'), toIsoDate(named[1], '12', '31')];
  const [written, first, mark, second, year] = YEAR_LAST.exec(cell) ?? [];
  if (written === undefined) return undefined;
  const dayFirst = Number(second) <= 12 ? [toIsoDate(year, second, first)] : [];
  const monthFirst = Number(first) <= 12 && mark !== '.' ? [toIsoDate(year, first, second)] : [];
  return dayFirst.length + monthFirst.length > 0 ? [written, ...dayFirst, ...monthFirst] : undefined;
}

/**
 * Returns `PAST_DATES` (which includes today) or `FUTURE_DATES`. If the date could be either, returns the date's own
 * text. Returns undefined if the cell is not a date.
 */
export function classifyDate(cell: string, today: string): string | undefined {
  const [written, ...days] = parsePossibleDates(cell, today) ?? [];
  if (written === undefined) return undefined;
  if (days.every((day) => day <= today)) return PAST_DATES;
  return days.every((day) => day > today) ? FUTURE_DATES : written;
}
