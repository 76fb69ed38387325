// What the charts have in common: linked figures, the legend and the folds under it.
import type { ComponentChildren } from 'preact';
import type { MaterialMeasure } from '#custody';
import { maySee, type Period, type Quantity, type Unit } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '#chronicle/dashboards';
import { entryLinks } from './links.ts';
import { countAxisSteps, isPartial, percent } from './time-axis.tsx';
import { formatAmount } from './wording.ts';

export interface ChartProps {
  readonly visit: Visit;
  readonly dashboard: Dashboard;
  /** False where nothing can be clicked, or the links would lead nowhere. */
  readonly links?: boolean;
  /** A report from before 1.1 keeps its figures: trade with outsiders is net, and only siphon attempts are counted. */
  readonly isOlderReport?: boolean;
}

/** The address of a list of entries, if the reader may open it. */
export const linkEntries = ({ visit, links = true }: Omit<ChartProps, 'dashboard'>, path: string): string | undefined =>
  links && maySee(visit.viewer, ['community']) ? visit.to(path) : undefined;

export const Linked = ({ to, children }: { readonly to: string | undefined; readonly children: ComponentChildren }) =>
  to === undefined ? <>{children}</> : <a href={to}>{children}</a>;

interface AmountProps extends ChartProps {
  readonly period: Period;
  readonly measure: MaterialMeasure;
  readonly amount: string;
  /** By default, the dashboard's material and unit. */
  readonly of?: { readonly material?: string; readonly unit: Unit };
  /** Replaces the rounded amount. */
  readonly text?: string | undefined;
}

const unitOf = ({ of, dashboard }: AmountProps): Unit => of?.unit ?? dashboard.custody?.unit ?? 'KGM';

/** The address of an amount's entries. Zero has none. */
export function linkAmount(props: AmountProps): string | undefined {
  const { period, measure, amount, of, dashboard } = props;
  const filter = { material: of?.material ?? dashboard.material ?? undefined, unit: unitOf(props) };
  return Number(amount) === 0 ? undefined : linkEntries(props, entryLinks.movements(period, measure, filter));
}

export const Amount = (props: AmountProps) => (
  <Linked to={linkAmount(props)}>
    {props.text ?? formatAmount(props.visit, { amount: props.amount, unit: unitOf(props) })}
  </Linked>
);

interface AmountsProps extends ChartProps {
  readonly measure: MaterialMeasure;
  readonly amounts: readonly Quantity[];
  readonly format?: (one: Quantity) => string;
}

/** One of the period's figures in each of its units: `650 kg, 1 piece`. */
export const Amounts = ({ amounts, format, ...props }: AmountsProps) => (
  <>
    {amounts.map((one, index) => [
      index > 0 && ', ',
      <span class="unbroken">
        <Amount {...props} period={props.dashboard} amount={one.amount} of={one} text={format?.(one)} />
      </span>,
    ])}
  </>
);

interface SparkProps {
  readonly dashboard: Dashboard;
  readonly values: readonly (number | string | null)[];
  /** The class that it is drawn with. */
  readonly paint: string;
  /** A stock is measured on one day, so no step of it is partial. */
  readonly isStock?: boolean;
  /** The rows of a table share one, so that they can be compared. By default, that of its own values. */
  readonly range?: ReturnType<typeof findRange> | undefined;
}

export function findRange(values: SparkProps['values']) {
  const numbers = values.map(Number);
  return { top: Math.max(0, ...numbers), bottom: Math.min(0, ...numbers) };
}

/** Out of 30. That is at least a pixel in the smallest spark. */
const SHORTEST_COLUMN = 2;

/** Small columns that show a figure's shape over the steps. They hang from the baseline if they are negative. */
export function Spark({ dashboard, values, paint, isStock, range = findRange(values) }: SparkProps) {
  const numbers = values.map(Number);
  const { top, bottom } = range;
  const length = countAxisSteps(dashboard);
  if (!numbers.some(Boolean) || length < 2) return null;
  const scale = (value: number): number => Math.round((value / (top - bottom)) * 30);
  const heightOf = (value: number): number => Math.sign(value) * Math.max(scale(Math.abs(value)), SHORTEST_COLUMN);
  const { whole = [], partial } = Object.groupBy(
    dashboard.steps.flatMap((step, index) => (numbers[index] ? { step, index, value: numbers[index] } : [])),
    ({ step }) => (!isStock && isPartial(dashboard, step) ? 'partial' : 'whole'),
  );
  const draw = (columns: typeof whole): string =>
    columns.map(({ index, value }) => `M${index} ${scale(top)}v${-heightOf(value)}`).join('');
  return (
    <svg class={`spark ${paint}`} viewBox={`-.5 0 ${length} 31`} preserveAspectRatio="none" aria-hidden="true">
      <path class="zero" d={`M-.38 ${scale(top) + 0.5}h${numbers.length}`} />
      <path d={draw(whole)} />
      {partial && <path class="partial" d={draw(partial)} />}
    </svg>
  );
}

interface BarProps {
  /** Each part's class, and its positive amount. */
  readonly parts: readonly { readonly paint: string; readonly amount: string }[];
  /** What a screen reader says. Without it, the figures must stand beside the bar. */
  readonly title?: string;
}

/** These parts are dotted, so that they differ from their neighbours by more than colour. */
const DOTTED = new Set(['members', 'destroyed']);

export function StackedBar({ parts, title }: BarProps) {
  const sumFirst = (count: number): number => parts.slice(0, count).reduce((sum, one) => sum + Number(one.amount), 0);
  return (
    <svg class="stacked" {...(title ? { role: 'img' } : { 'aria-hidden': true })}>
      {title && <title>{title}</title>}
      {parts.map(({ paint }, index) => {
        const from = sumFirst(index) / sumFirst(parts.length);
        const to = sumFirst(index + 1) / sumFirst(parts.length);
        return [
          <rect class={paint} x={percent(from)} width={percent(to - from)} height="100%" />,
          DOTTED.has(paint) && ['30%', '70%'].map((y) => <Dots from={from} to={to} y={y} />),
        ];
      })}
    </svg>
  );
}

interface BreakdownProps extends Pick<BarProps, 'parts'> {
  /** A line with a `paint` gets the colour of that part of the bar. */
  readonly lines: readonly { readonly name: string; readonly paint?: string; readonly figure: ComponentChildren }[];
}

/** A bar, and under it each part's label and figure. It belongs inside a `.chart`. */
export const Breakdown = ({ parts, lines }: BreakdownProps) => (
  <div class="breakdown">
    {parts.length > 0 && <StackedBar parts={parts} />}
    <ul class="outflows">
      {lines.map(({ name, paint, figure }) => (
        <li>
          <span class={paint}>{name}</span>
          <span>{figure}</span>
        </li>
      ))}
    </ul>
  </div>
);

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

/** Scrolls sideways if it must. */
export const WideTable = ({ title, children }: Pick<TableProps, 'children'> & { readonly title: string }) => (
  <div class="wide" role="group" aria-label={title} tabindex={0}>
    <table>{children}</table>
  </div>
);

type FoldProps = Omit<TableProps, 'visit'> & { readonly title: string; readonly open?: boolean };

/** Further figures, which are printed too. */
export const FoldedTable = ({ id, title, open = false, children }: FoldProps) => (
  <details class="folded-table" id={id} open={open}>
    <summary>{title}</summary>
    <WideTable title={title}>{children}</WideTable>
  </details>
);
