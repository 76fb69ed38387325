// The row of periods to choose from, and the form for any other.
import { stepAround, type Period, type Rejection } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { Field } from '#web/kit/form.tsx';
import type { ChartProps } from './chart-parts.tsx';
import { dashboardPath } from './links.ts';
import { findNamedPeriod, isSamePeriod, namePeriods, PERIOD_NAMES } from './named-periods.ts';
import { formatPeriod } from './time-axis.tsx';

export interface PeriodChoiceProps extends ChartProps {
  /** Why the dates that were asked for cannot be shown. */
  readonly wrongDates: Rejection | undefined;
}

const Label = ({ long, short }: { readonly long: string; readonly short: string }) => (
  <>
    <span class="long">{long}</span>
    <span class="short">{short}</span>
  </>
);

function DatesForm({ visit, dashboard, wrongDates }: PeriodChoiceProps) {
  const { periods } = visit.words.dashboards;
  return (
    <form action="/dashboard">
      {visit.isPast && <input type="hidden" name="asOf" value={visit.position} />}
      {['material', 'compare'].map(
        (name) => visit.query[name] && <input type="hidden" name={name} value={visit.query[name]} />,
      )}
      {(['from', 'to'] as const).map((end) => (
        <Field
          visit={visit}
          name={end}
          label={periods[end]}
          type="date"
          value={wrongDates ? visit.query[end] : dashboard[end]}
          required
        />
      ))}
      <button class="btn">{periods.show}</button>
      {wrongDates && (
        <p class="wrong" role="alert" id="mend" tabindex={-1}>
          {refusalText(visit, wrongDates)}
        </p>
      )}
    </form>
  );
}

export function PeriodChoice(props: PeriodChoiceProps) {
  const { visit, dashboard, wrongDates } = props;
  const { title, names, shortNames } = visit.words.dashboards.periods;
  const { last30Days, lastQuarter } = namePeriods(dashboard.today);
  const year = stepAround(dashboard.today, 'year', -1);
  const lastYear = dashboard.recordsFrom <= year.to ? year : undefined;
  const pathOf = (period?: Period): string => dashboardPath(visit, { from: period?.from, to: period?.to });
  const paths = { last30Days: pathOf(last30Days), lastQuarter: pathOf(lastQuarter), last12Months: pathOf() };
  const chosen = findNamedPeriod(dashboard, dashboard.today);
  const isLastYear = lastYear !== undefined && isSamePeriod(lastYear, dashboard);
  const isOther = !chosen && !isLastYear;
  return (
    <nav class="periods no-print" aria-label={title}>
      {PERIOD_NAMES.map((name) => (
        <a href={visit.to(paths[name])} aria-current={name === chosen || undefined}>
          <Label long={names[name]} short={shortNames[name]} />
        </a>
      ))}
      {lastYear && (
        <a href={visit.to(pathOf(lastYear))} aria-current={isLastYear || undefined}>
          {formatPeriod(visit, lastYear)}
        </a>
      )}
      <details id="other-dates" open={wrongDates !== undefined}>
        <summary aria-current={isOther || undefined}>
          <Label long={names.other} short={shortNames.other} />
        </summary>
        <DatesForm {...props} />
      </details>
    </nav>
  );
}
