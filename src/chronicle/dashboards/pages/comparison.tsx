// The choice of an earlier period, and the line that puts its figure beside a present one.
import type { ComponentChildren } from 'preact';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { COMPARISONS, findEarlierPeriod } from '../index.ts';
import type { ChartProps } from './chart-parts.tsx';
import { dashboardPath } from './links.ts';
import { isSamePeriod } from './named-periods.ts';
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

/** `Up 18% from 120 t a year earlier`, or only `120 t a year earlier`. Nothing without a comparison. */
export function Earlier({ visit, dashboard: { comparison, recordsFrom }, text, to, amounts }: EarlierProps) {
  if (!comparison) return null;
  const { earlier, none, when } = visit.words.dashboards.comparison;
  const [now = 0, then = 0] = amounts?.map(Number) ?? [];
  const hasBase = recordsFrom <= comparison.from && then >= SMALLEST_BASE && now <= then * MAX_GROWTH;
  const percent = hasBase ? Math.round((now / then - 1) * 100) : 0;
  const sentence = (figure: string): ComponentChildren => (
    <Phrase
      of={earlier({
        change: percent > 0 ? 'up' : percent < 0 ? 'down' : 'none',
        share: formatShare(visit, Math.abs(percent) / 100),
        figure,
        link: linkTo(to),
        when: when[comparison.kind],
      })}
    />
  );
  return <div class="earlier">{text === undefined ? none({ when: when[comparison.kind] }) : sentence(text)}</div>;
}

export function ComparisonChoice({ visit, dashboard }: ChartProps) {
  const words = visit.words.dashboards.comparison;
  const { comparison, recordsFrom } = dashboard;
  // The period before a whole year is also last year, so a choice that is no different from one before it is left out.
  const periods = COMPARISONS.map((kind) => ({ kind, period: findEarlierPeriod(dashboard, kind) }));
  const others = periods.filter(
    ({ period }, index) =>
      period &&
      ![comparison, ...periods.slice(index + 1).map((one) => one.period)].some(
        (one) => one && isSamePeriod(one, period),
      ),
  );
  const isInVain = !comparison && visit.query['compare'] !== undefined;
  if (!comparison && !isInVain && others.length === 0) return null;
  return (
    <p class="comparison">
      {comparison && words.with({ period: formatPeriod(visit, comparison) })}
      {comparison && comparison.from < recordsFrom && ` ${words.partly({ day: formatDay(visit, recordsFrom) })}`}
      {isInVain && <span class="no-print">{words.impossible}</span>}
      {others.map(({ kind }) => [
        ' ',
        <a class="no-print" href={visit.to(dashboardPath(visit, { compare: kind }))}>
          {words.choose[kind]}
        </a>,
      ])}
    </p>
  );
}
