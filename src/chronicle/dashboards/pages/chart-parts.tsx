// What the charts have in common: linked figures, the legend and the folds under it.
import type { ComponentChildren } from 'preact';
import type { MaterialMeasure } from '#custody';
import { maySee, type Period, type Unit } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '../index.ts';
import { entryLinks } from './links.ts';
import { percent } from './time-axis.tsx';
import { formatAmount } from './wording.ts';

export interface ChartProps {
  readonly visit: Visit;
  readonly dashboard: Dashboard;
  /** False where nothing can be clicked, or the links would lead nowhere. */
  readonly links?: boolean;
}

/** The address of a list of entries, if the reader may open it. */
export const linkEntries = ({ visit, links = true }: ChartProps, path: string): string | undefined =>
  links && maySee(visit.viewer, ['community']) ? visit.to(path) : undefined;

export const Linked = ({ to, children }: { readonly to: string | undefined; readonly children: ComponentChildren }) =>
  to === undefined ? <>{children}</> : <a href={to}>{children}</a>;

interface AmountProps extends ChartProps {
  readonly period: Period;
  readonly measure: MaterialMeasure;
  readonly amount: string;
  /** Everything that is weighed, by default. */
  readonly of?: { readonly material?: string; readonly unit: Unit };
  /** Replaces the rounded amount. */
  readonly text?: string;
}

/** An amount that opens its entries. Zero has none. */
export function Amount({ period, measure, amount, of = { unit: 'KGM' }, text, ...props }: AmountProps) {
  const to = Number(amount) === 0 ? undefined : linkEntries(props, entryLinks.movements(period, measure, of));
  return <Linked to={to}>{text ?? formatAmount(props.visit, { amount, unit: of.unit })}</Linked>;
}

interface SparkProps {
  readonly values: readonly (number | string | null)[];
  /** The class that it is drawn with. */
  readonly paint: string;
}

/** Small columns that show a figure's shape over the steps. They hang from the baseline if they are negative. */
export function Spark({ values, paint }: SparkProps) {
  const numbers = values.map(Number);
  const [top, bottom] = [Math.max(0, ...numbers), Math.min(0, ...numbers)];
  if (top === bottom || numbers.length < 2) return null;
  const scale = (value: number): number => Math.round((value / (top - bottom)) * 30);
  const column = (value: number, index: number): string =>
    value === 0 ? '' : `M${index} ${scale(top)}v${-scale(value) || -Math.sign(value)}`;
  return (
    <svg class={`spark ${paint}`} viewBox={`-.5 0 ${numbers.length} 31`} preserveAspectRatio="none" aria-hidden="true">
      <path class="zero" d={`M-.38 ${scale(top) + 0.5}h${numbers.length}`} />
      <path d={numbers.map(column).join('')} />
    </svg>
  );
}

/** Each entry is the class that a shape is drawn with, and its meaning. */
export const Legend = ({ of }: { readonly of: readonly (readonly [string, string] | false)[] }) => (
  <p class="legend" aria-hidden="true">
    {of.map((entry) => entry && <span class={entry[0]}>{entry[1]}</span>)}
  </p>
);

/** Dots over a shape, so that colour is not all that tells it apart. */
export const Dots = ({ from, to, y }: { readonly from: number; readonly to: number; readonly y: string }) => (
  <line class="dots" x1={percent(from)} x2={percent(to)} y1={y} y2={y} />
);

interface TableProps {
  readonly visit: Visit;
  readonly id: string;
  readonly children: ComponentChildren;
}

/** A chart's text alternative. */
export const AsTable = ({ visit, id, children }: TableProps) => (
  <details class="as-table" id={id}>
    <summary>{visit.words.dashboards.charts.asTable}</summary>
    <table>{children}</table>
  </details>
);

/** Further figures, which are printed too. The table scrolls sideways if it must. */
export const FoldedTable = ({ id, title, children }: Omit<TableProps, 'visit'> & { readonly title: string }) => (
  <details class="folded-table" id={id}>
    <summary>{title}</summary>
    <div class="wide" role="group" aria-label={title} tabindex={0}>
      <table>{children}</table>
    </div>
  </details>
);
