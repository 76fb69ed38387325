// The periods that have a name, counted back from today.
import { addDays, lastTwelveMonths, stepAround, type Day, type Period } from '#kernel';
import { isSamePeriod } from '#chronicle/dashboards';

const PERIOD_NAMES = ['last30Days', 'lastQuarter', 'last12Months'] as const;
type PeriodName = (typeof PERIOD_NAMES)[number];

export const namePeriods = (today: Day): Readonly<Record<PeriodName, Period>> => ({
  last30Days: { from: addDays(today, -29), to: today },
  lastQuarter: stepAround(today, 'quarter', -1),
  last12Months: lastTwelveMonths(today),
});

export const findNamedPeriod = (period: Period, today: Day): PeriodName | undefined =>
  PERIOD_NAMES.find((name) => isSamePeriod(namePeriods(today)[name], period));
