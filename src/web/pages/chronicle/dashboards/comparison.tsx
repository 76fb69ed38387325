// The choice of an earlier period, and the line that puts its figure beside a present one.
import type { Visit } from '#web/visit.ts';
import { COMPARISONS, findEarlierPeriod, isOver, isSamePeriod, type Dashboard } from '#chronicle/dashboards';
import { Linked, type ChartProps } from './chart-parts.tsx';
import { dashboardPath } from './links.ts';
import { formatDay, formatPeriod } from './time-axis.tsx';
import { formatShare } from './wording.ts';

/** A percentage needs a base of at least this many kilograms, litres or pieces, and a fifth of the present figure. */
const SMALLEST_BASE = 10;
const MAX_GROWTH = 5;

interface EarlierProps extends ChartProps {
  /** Undefined if the earlier period has no such figure. */
  readonly text: string | undefined;
  readonly to?: string | undefined;
  /** For an amount: both figures, so that the change can be given as a percentage. */
  readonly amounts?: readonly [now: string, then: string];
}

/** `18% more. Last year: 120 t`, or only `Last year: 120 t`. Nothing without a comparison. */
export function Earlier({ visit, dashboard: { comparison, recordsFrom }, text, to, amounts }: EarlierProps) {
  if (!comparison) return null;
  const words = visit.words.dashboards.comparison;
  const [now = 0, then = 0] = amounts?.map(Number) ?? [];
  const hasBase = recordsFrom <= comparison.from && then >= SMALLEST_BASE && now <= then * MAX_GROWTH;
  const percent = hasBase ? Math.round((now / then - 1) * 100) : 0;
  return (
    <div class="earlier">
      {percent !== 0 && `${words.change({ isMore: percent > 0, share: formatShare(visit, Math.abs(percent) / 100) })} `}
      <span>
        {words.when[comparison.kind]}: {text === undefined ? words.none : <Linked to={to}>{text}</Linked>}
      </span>
    </div>
  );
}

/** What the earlier figures may lack, if their period began before the founding. */
export function explainEarlierRecords(visit: Visit, { comparison, foundedOn, recordsFrom }: Dashboard): string[] {
  const { partly, entered } = visit.words.dashboards.comparison;
  if (!comparison || comparison.from >= foundedOn) return [];
  return [
    ...(comparison.from < recordsFrom ? [partly({ day: formatDay(visit, recordsFrom) })] : []),
    ...(recordsFrom < foundedOn ? [entered({ day: formatDay(visit, foundedOn) })] : []),
  ];
}

export function ComparisonChoice({ visit, dashboard }: ChartProps) {
  const words = visit.words.dashboards.comparison;
  const { comparison, recordsFrom } = dashboard;
  const [previous, lastYear] = COMPARISONS.map((kind) => ({ kind, period: findEarlierPeriod(dashboard, kind) }));
  const others = [previous, lastYear].flatMap((one) => {
    const period = one?.period;
    // Only somebody who reports on a period that is over has a use for a part of the earlier one.
    if (!period || (period.from < recordsFrom && !isOver(dashboard))) return [];
    const isShown = comparison && isSamePeriod(comparison, period);
    const isLastYearToo = one === previous && lastYear?.period && isSamePeriod(lastYear.period, period);
    return isShown || isLastYearToo ? [] : one.kind;
  });
  const isInVain = !comparison && visit.query['compare'] !== undefined;
  if (!comparison && !isInVain && others.length === 0) return null;
  return (
    <p class="comparison">
      {comparison && words.with({ period: formatPeriod(visit, dashboard), earlier: formatPeriod(visit, comparison) })}
      {explainEarlierRecords(visit, dashboard).map((note) => ` ${note}`)}
      {isInVain && <span class="no-print">{words.impossible}</span>}
      {others.map((kind) => [
        ' ',
        <a class="no-print" href={visit.to(dashboardPath(visit, { compare: kind }))}>
          {words.choose[kind]}
        </a>,
      ])}
    </p>
  );
}
