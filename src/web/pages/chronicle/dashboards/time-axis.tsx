// The time axis that the charts share. Every step has the same width, and those that have not begun stay empty.
import {
  countDays,
  countSteps,
  dayOf,
  divideIntoSteps,
  msOf,
  stepAround,
  type Day,
  type Instant,
  type Period,
} from '#kernel';
import { Formats } from '#web/formats.ts';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '#chronicle/dashboards';

/** How many labels fit on a wide axis, and on a narrow one. */
const ROOM = { wide: 13, narrow: 4 };

/** A share from 0 to 1, as a length in SVG. */
export const percent = (share: number): string => `${Number((share * 100).toFixed(2))}%`;

/** Formats days that were parsed with `Date.parse`, which puts them at midnight in UTC. */
const calendarOf = ({ say }: Visit): Formats => new Formats(say.language, 'UTC', say.now);

export const dayIn = ({ timeZone }: Dashboard, at: Instant): Day => dayOf(msOf(at), timeZone);

/** How many steps the axis has room for. */
export const countAxisSteps = (dashboard: Dashboard): number => countSteps(dashboard, dashboard.step);

/** Where a day starts on the axis, from 0 to 1. A day outside the steps that have begun is at their nearer end. */
export function placeOf(dashboard: Dashboard, day: Day): number {
  const { steps, from } = dashboard;
  const length = countAxisSteps(dashboard);
  const index = steps.findIndex(({ to }) => day <= to);
  const step = steps[index];
  if (!step) return steps.length / length;
  return day < from ? 0 : (index + (countDays({ from: step.from, to: day }) - 1) / countDays(step)) / length;
}

export function isWhole({ from, to }: Period, step: 'month' | 'year'): boolean {
  const whole = stepAround(from, step);
  return whole.from === from && whole.to === to;
}

/** `2147`, `March 2147`, `2 March 2147` or `2 March to 9 April 2147`. */
export function formatPeriod(visit: Visit, period: Period): string {
  const calendar = calendarOf(visit);
  const from = Date.parse(period.from);
  const to = Date.parse(period.to);
  if (isWhole(period, 'year')) return calendar.year(from);
  if (isWhole(period, 'month')) return calendar.monthAndYear(from);
  if (from === to) return calendar.dayAndYear(from);
  // Seen from the last day, the first one needs its year only if that is another.
  const start = new Formats(visit.say.language, 'UTC', to).day(from);
  return visit.words.dashboards.charts.period({ from: start, to: calendar.dayAndYear(to) });
}

export const formatDay = (visit: Visit, day: Day): string => formatPeriod(visit, { from: day, to: day });

/** Whether a step is cut short by the period, or is still running. */
export function isPartial({ step, today }: Dashboard, { from, to }: Period): boolean {
  const whole = stepAround(from, step);
  return from > whole.from || to < whole.to || today < whole.to;
}

/** The labels for a wide or a narrow axis, by the index of their step. */
function labelSteps(visit: Visit, dashboard: Dashboard, width: keyof typeof ROOM): [number, string][] {
  const { step } = dashboard;
  const steps = divideIntoSteps(dashboard, step);
  const calendar = calendarOf(visit);
  const starts = steps.map(({ from }, index): [number, number] => [index, Date.parse(from)]);
  if (step === 'month' && steps.length <= ROOM.wide) {
    const format = width === 'narrow' && steps.length > 6 ? calendar.monthInitial : calendar.month;
    return starts.map(([index, at]) => [index, format(at)]);
  }
  const isShort = step === 'day' || step === 'week';
  const monthAndYear = (at: number): string => `${calendar.month(at)} ${calendar.year(at)}`;
  const format = step === 'year' ? calendar.year : isShort ? calendar.short : monthAndYear;
  const every = Math.ceil(steps.length / (width === 'wide' ? 7 : ROOM.narrow));
  // The labels keep away from both ends, where they would stick out.
  const first = Math.floor(((steps.length - 1) % every) / 2 + (steps.length % every === 1 ? every / 2 : 0));
  return starts.filter(([index]) => index % every === first).map(([index, at]) => [index, format(at)]);
}

export const TimeAxis = ({ visit, dashboard }: { readonly visit: Visit; readonly dashboard: Dashboard }) => (
  <svg class="time-axis" aria-hidden="true">
    {(['wide', 'narrow'] as const).map((width) => (
      <g class={`if-${width}`}>
        {labelSteps(visit, dashboard, width).map(([index, label]) => (
          <text x={percent((index + 0.5) / countAxisSteps(dashboard))} y="70%">
            {label}
          </text>
        ))}
      </g>
    ))}
  </svg>
);
