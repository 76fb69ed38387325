// The period that a dashboard shows, its steps, and the period that it is compared with.
import {
  addDays,
  countDays,
  countSteps,
  lastTwelveMonths,
  stepAround,
  type AskedPeriod,
  type Day,
  type Period,
  type Step,
} from '#kernel';
import type { ComparisonKind, Dashboard } from './dashboard.ts';
import { dashboardRejections, MAX_YEARS } from './rejections.ts';

/** Without an end, the period lasts until today. Without a start, it has twelve months. */
export function closePeriod(asked: AskedPeriod | undefined, today: Day): Period {
  if (!asked) return lastTwelveMonths(today);
  const { from, to, leftOut } = asked;
  if (leftOut === 'from') return lastTwelveMonths(to);
  return leftOut === 'to' ? { from, to: from > today ? from : today } : { from, to };
}

/** The time since the first entry, if that is less than twelve months. Pages open on it. */
export const findTimeSoFar = ({ recordsFrom, today }: Pick<Dashboard, 'recordsFrom' | 'today'>): Period | undefined =>
  recordsFrom > lastTwelveMonths(today).from && recordsFrom <= today ? { from: recordsFrom, to: today } : undefined;

export const isSamePeriod = (a: Period, b: Period | null | undefined): boolean => a.from === b?.from && a.to === b.to;

export const isOver = ({ to, today }: Pick<Dashboard, 'to' | 'today'>): boolean => to < today;

export const hasBegun = ({ from, today }: Pick<Dashboard, 'from' | 'today'>): boolean => from <= today;

/** The period without the days that are still to come. Undefined if it has not begun. */
export const cutAtToday = ({ from, to }: Period, today: Day): Period | undefined =>
  hasBegun({ from, today }) ? { from, to: to < today ? to : today } : undefined;

const MAX_COLUMNS: readonly (readonly [Step, number])[] = [
  ['day', 31],
  ['week', 27],
  ['month', 25],
  ['quarter', 25],
  ['year', MAX_YEARS],
];

/**
 * The shortest step at which a chart is still readable.
 * @throws Rejection TooManyYears
 */
export function chooseStep(period: Period): Step {
  const [step] = MAX_COLUMNS.find(([one, most]) => countSteps(period, one) <= most) ?? [];
  if (!step) throw dashboardRejections.TooManyYears({ ...period });
  return step;
}

/** As many months before, if the period is whole months, and otherwise as many days. */
export function periodBefore(period: Period): Period {
  const { from, to } = period;
  const isWholeMonths = stepAround(from, 'month').from === from && stepAround(to, 'month').to === to;
  return {
    from: isWholeMonths
      ? stepAround(from, 'month', -countSteps(period, 'month')).from
      : addDays(from, -countDays(period)),
    to: addDays(from, -1),
  };
}

/** The same date a year earlier. The 29th of February becomes the 28th. */
const yearBefore = (day: Day): Day =>
  stepAround(day, 'month', -12).from.slice(0, 8) + (day.endsWith('02-29') ? '28' : day.slice(8));

/** Less than a month meets as many days. Anything longer meets the same dates, and February's end stays its end. */
function periodLastYear(period: Period): Period {
  const from = yearBefore(period.from);
  const days = countDays(period);
  const month = stepAround(period.to, 'month');
  const endsWithWholeMonth = period.from <= month.from && period.to === month.to;
  if (endsWithWholeMonth) return { from, to: stepAround(period.to, 'month', -12).to };
  return { from, to: days < 31 ? addDays(from, days - 1) : yearBefore(period.to) };
}

/**
 * The period to compare with. Undefined if the records do not reach back into it, if the two would overlap, or while
 * days of the later one are still to come.
 */
export function findEarlierPeriod(
  { from, to, today, recordsFrom }: Pick<Dashboard, 'from' | 'to' | 'today' | 'recordsFrom'>,
  kind: ComparisonKind,
): Period | undefined {
  if (to > today || from <= recordsFrom) return undefined;
  const earlier = kind === 'previous' ? periodBefore({ from, to }) : periodLastYear({ from, to });
  return recordsFrom <= earlier.to && earlier.to < from ? earlier : undefined;
}
