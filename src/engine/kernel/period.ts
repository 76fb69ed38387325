// Calendar days, periods of whole days, and the steps into which a chart divides them.
import { localDayNumber } from './time-in-words.ts';

/** A day in the community's time zone, such as `2147-03-02`. Days sort as text. */
export type Day = string;

/** Whole days. Both ends are included. */
export interface Period {
  readonly from: Day;
  readonly to: Day;
}

export const FIRST_DAY: Day = '1000-01-01';
export const LAST_DAY: Day = '9999-12-31';
export const ALL_TIME: Period = { from: FIRST_DAY, to: LAST_DAY };

/** A period as somebody asked for it. An end that they left out is that of `ALL_TIME`. */
export interface AskedPeriod extends Period {
  readonly leftOut?: keyof Period;
}

/** From the shortest to the longest. Weeks begin on Monday. */
export const STEPS = ['day', 'week', 'month', 'quarter', 'year'] as const;
export type Step = (typeof STEPS)[number];

const DAY = 86_400_000;
const MONTHS = { month: 1, quarter: 3, year: 12 } as const;

const dayAt = (utc: number): Day => new Date(utc).toISOString().slice(0, 10);

export const dayOf = (ms: number, timeZone: string): Day => dayAt(localDayNumber(ms, timeZone) * DAY);

/** The day on which an entry counts. One that is dated before `FIRST_DAY` counts then, so that no figure misses it. */
export function countingDayOf(ms: number, timeZone: string): Day {
  const day = dayOf(ms, timeZone);
  return day < FIRST_DAY ? FIRST_DAY : day;
}

export const addDays = (day: Day, days: number): Day => dayAt(Date.parse(day) + days * DAY);

export const countDays = ({ from, to }: Period): number => (Date.parse(to) - Date.parse(from)) / DAY + 1;

export const isInPeriod = (day: Day, { from, to }: Period): boolean => from <= day && day <= to;

/** When the step that contains the day starts, or the one that comes `later` steps after it, as midnight in UTC. */
function stepStart(day: Day, step: Step, later: number): number {
  const date = new Date(day);
  if (step === 'day') return date.getTime() + later * DAY;
  if (step === 'week') return date.getTime() + (later * 7 - ((date.getUTCDay() + 6) % 7)) * DAY;
  return Date.UTC(date.getUTCFullYear(), (Math.floor(date.getUTCMonth() / MONTHS[step]) + later) * MONTHS[step]);
}

/** The whole week, month, quarter or year that contains the day, or the one that comes `later` steps after it. */
export const stepAround = (day: Day, step: Step, later = 0): Period => ({
  from: dayAt(stepStart(day, step, later)),
  to: dayAt(Math.min(stepStart(day, step, later + 1) - DAY, Date.parse(LAST_DAY))),
});

/** How many steps `divideIntoSteps` would return, without making them. */
export function countSteps({ from, to }: Period, step: Step): number {
  const first = new Date(stepStart(from, step, 0));
  const last = new Date(stepStart(to, step, 0));
  if (step === 'day' || step === 'week') return (last.getTime() - first.getTime()) / DAY / (step === 'day' ? 1 : 7) + 1;
  const months = (last.getUTCFullYear() - first.getUTCFullYear()) * 12 + last.getUTCMonth() - first.getUTCMonth();
  return months / MONTHS[step] + 1;
}

/** The first and the last step are cut to the period, so the steps add up to it. */
export const divideIntoSteps = (period: Period, step: Step): Period[] =>
  Array.from({ length: countSteps(period, step) }, (_, index) => {
    const { from, to } = stepAround(period.from, step, index);
    return { from: from < period.from ? period.from : from, to: to > period.to ? period.to : to };
  });

/** The month of `today` so far, and the eleven before it. */
export const lastTwelveMonths = (today: Day): Period => ({ from: stepAround(today, 'month', -11).from, to: today });
