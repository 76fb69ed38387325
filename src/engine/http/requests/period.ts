// The query parameters `from` and `to`, which every route reads as the same days.
import { isISO8601, IsString } from 'class-validator';
import { dayOf, FIRST_DAY, INSTANT, LAST_DAY, msOf, type AskedPeriod, type Day } from '#kernel';
import { Doc, Optional } from '#validation';
import { edgeRejections } from '../problems/rejections.ts';
import { DAY, mendTimestamp } from './reading.ts';

/** Add to a list's query with `IntersectionType`, and read with `parsePeriod`. */
export class PeriodQuery {
  @Doc('The first day, in the community’s time zone, such as `2147-01-01`. If you send a timestamp, its day is used.')
  @Optional()
  @IsString()
  readonly from?: string | undefined;

  @Doc('The last day, which is included. If you send a timestamp, its day is used.')
  @Optional()
  @IsString()
  readonly to?: string | undefined;
}

/** @throws Rejection InvalidDay */
export function parseDay(property: string, text: string | undefined, timeZone: string): Day | undefined {
  if (!text) return undefined;
  const time = mendTimestamp(text);
  const isTime = (DAY.test(time) || INSTANT.test(time)) && isISO8601(time, { strict: true });
  const day = isTime && !DAY.test(time) ? dayOf(msOf(time), timeZone) : time;
  if (!isTime || !DAY.test(day)) throw edgeRejections.InvalidDay({ property });
  return day;
}

/**
 * Returns undefined if the query gives neither end. An end that is left out is open.
 * @throws Rejection InvalidDay, PeriodEndsBeforeStart
 */
export function parsePeriod(query: PeriodQuery, timeZone: string): AskedPeriod | undefined {
  const from = parseDay('from', query.from, timeZone);
  const to = parseDay('to', query.to, timeZone);
  if (from === undefined) return to === undefined ? undefined : { from: FIRST_DAY, to, leftOut: 'from' };
  if (to === undefined) return { from, to: LAST_DAY, leftOut: 'to' };
  if (to < from) throw edgeRejections.PeriodEndsBeforeStart({ from, to });
  return { from, to };
}
