// Says which days a list covers.
import { FIRST_DAY, LAST_DAY, stepAround, type Day, type Period } from '#kernel';
import type { Visit } from '../visit.ts';

/** `in March 2147` or `between 1 March and 31 May`, for the end of a sentence. Undefined for all time. */
export function describePeriod({ words, say }: Visit, period: Period | undefined): string | undefined {
  if (!period) return undefined;
  const { days } = words.time;
  const { from, to } = period;
  const format = (day: Day) => say.day(say.noonOn(day));
  const isWhole = (step: 'month' | 'year') => {
    const whole = stepAround(from, step);
    return whole.from === from && whole.to === to;
  };
  if (from === FIRST_DAY) return to === LAST_DAY ? undefined : days.until({ to: format(to) });
  if (to === LAST_DAY) return days.since({ from: format(from) });
  if (isWhole('year')) return days.inYear({ year: say.year(say.noonOn(from)) });
  if (isWhole('month')) return days.inMonth({ month: say.monthAndYear(say.noonOn(from)) });
  return from === to ? days.on({ day: format(from) }) : days.between({ from: format(from), to: format(to) });
}
