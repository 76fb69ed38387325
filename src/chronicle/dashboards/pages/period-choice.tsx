// The periods that the dashboard offers.
import { stepAround, type Period, type Rejection } from '#kernel';
import type { ChartProps } from './chart-parts.tsx';
import { dashboardPath } from './links.ts';
import { isSamePeriod } from '../index.ts';
import { findNamedPeriod, namePeriods, PERIOD_NAMES } from './named-periods.ts';
import { formatPeriod } from './time-axis.tsx';
import { PeriodPicker, type PeriodOption } from '#web/kit/period-picker.tsx';

export interface PeriodChoiceProps extends ChartProps {
  /** Why the dates that were asked for cannot be shown. */
  readonly wrongDates: Rejection | undefined;
}

export function PeriodChoice({ visit, dashboard, wrongDates }: PeriodChoiceProps) {
  const { names, shortNames } = visit.words.dashboards.periods;
  const { last30Days, lastQuarter } = namePeriods(dashboard.today);
  const year = stepAround(dashboard.today, 'year', -1);
  const pathOf = (period?: Period): string => dashboardPath(visit, { from: period?.from, to: period?.to });
  const paths = { last30Days: pathOf(last30Days), lastQuarter: pathOf(lastQuarter), last12Months: pathOf() };
  const chosen = findNamedPeriod(dashboard, dashboard.today);
  const options = PERIOD_NAMES.map((one): PeriodOption => ({
    name: names[one],
    short: shortNames[one],
    path: paths[one],
    isChosen: one === chosen,
  }));
  if (dashboard.recordsFrom <= year.to)
    options.push({ name: formatPeriod(visit, year), path: pathOf(year), isChosen: isSamePeriod(year, dashboard) });
  return <PeriodPicker {...{ visit, wrongDates, options }} period={dashboard} keeps={['material', 'compare']} />;
}
