// The periods that the dashboard offers.
import { stepAround, type Period, type Rejection } from '#kernel';
import type { ChartProps } from './chart-parts.tsx';
import { dashboardPath } from './links.ts';
import { isSamePeriod, findTimeSoFar } from '#chronicle/dashboards';
import { namePeriods } from './named-periods.ts';
import { formatPeriod } from './time-axis.tsx';
import { PeriodPicker, type PeriodOption } from '#web/kit/period-picker.tsx';

export interface PeriodChoiceProps extends ChartProps {
  /** Why the dates that were asked for cannot be shown. */
  readonly wrongDates: Rejection | undefined;
}

export function PeriodChoice({ visit, dashboard, wrongDates }: PeriodChoiceProps) {
  const { names, shortNames } = visit.words.dashboards.periods;
  const { last30Days, lastQuarter, last12Months } = namePeriods(dashboard.today);
  const year = stepAround(dashboard.today, 'year', -1);
  const pathOf = (period?: Period): string => dashboardPath(visit, { from: period?.from, to: period?.to });
  const soFar = findTimeSoFar(dashboard);
  const toOption = (name: keyof typeof names, period: Period, path = pathOf(period)): PeriodOption => ({
    name: names[name],
    short: shortNames[name],
    path,
    isChosen: isSamePeriod(period, dashboard),
  });
  const options = [
    ...(dashboard.recordsFrom < last30Days.from ? [toOption('last30Days', last30Days)] : []),
    ...(dashboard.recordsFrom <= lastQuarter.to ? [toOption('lastQuarter', lastQuarter)] : []),
    toOption(soFar ? 'soFar' : 'last12Months', soFar ?? last12Months, pathOf()),
  ];
  if (dashboard.recordsFrom <= year.to)
    options.push({ name: formatPeriod(visit, year), path: pathOf(year), isChosen: isSamePeriod(year, dashboard) });
  return <PeriodPicker {...{ visit, wrongDates, options }} period={dashboard} keeps={['material', 'compare']} />;
}
