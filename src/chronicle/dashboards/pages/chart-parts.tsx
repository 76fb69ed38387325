// What the charts have in common: linked figures, the legend and the folds under it.
import type { ComponentChildren } from 'preact';
import { maySee } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '../index.ts';
import { percent } from './time-axis.tsx';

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

/** Replaces the hyphen of a negative figure with a minus sign. */
export const withMinus = (figure: string): string => figure.replace('-', '−');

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
  <details class="aside-fold as-table" id={id}>
    <summary>{visit.words.dashboards.charts.asTable}</summary>
    <table>{children}</table>
  </details>
);
