// Classifies a date in a cell as past or future. This matters for filters: somebody who leaves next year is still a
// member today.
import { listDaysIn } from './dates.ts';

export const PAST_DATES = '(past)';
export const FUTURE_DATES = '(future)';

/** A year of two digits is read as 20xx, but nobody's last day is more than thirty years ahead. */
const inNearestCentury = (day: string, cell: string, today: string): string =>
  Number(day.slice(0, 4)) > Number(today.slice(0, 4)) + 30 && !cell.includes(day.slice(0, 4))
    ? `19${day.slice(2)}`
    : day;

/**
 * Returns `PAST_DATES` (which includes today) or `FUTURE_DATES`. If the date could be either, returns the cell's own
 * text. Returns undefined if the cell is not a date.
 */
export function classifyDate(cell: string, today: string): string | undefined {
  const days = listDaysIn(cell).map((day) => inNearestCentury(day, cell, today));
  if (days.length === 0) return undefined;
  if (days.every((day) => day <= today)) return PAST_DATES;
  return days.every((day) => day > today) ? FUTURE_DATES : cell;
}
