// Chooses a sheet's column widths, in characters. Text wraps, so that a wide table is still legible on one page.
import type { Column } from './columns.ts';

/** Text has some slack, because its letters can be wider than the digits that widths are counted in. */
const WIDTH = { least: 6, date: 16, day: 10, share: 7, margin: 2, slack: 2, separatorsAndDecimals: 6 };
/** What fits across a page that lies on its side, in slightly smaller type. */
const PAGE_WIDTH = 160;
/** Text gets between these widths, depending on the room. */
const TEXT = { narrowest: 12, widest: 90 };

export function measureCell({ kind }: Column, value: string, isFormatted: boolean): number {
  if (value === '') return 0;
  if (kind === 'text') return value.length;
  if (kind !== 'number') return WIDTH[kind];
  return isFormatted ? value.replace(/\..*/, '').length + WIDTH.separatorsAndDecimals : value.length;
}

/** A heading wraps between its words, on about three lines at most. It is bold, which takes one more character. */
const measureHeading = (heading: string): number =>
  Math.max(WIDTH.least, Math.ceil(heading.length / 3), ...heading.split(' ').map((word) => word.length + 1));

/** @param longest The width of each column's longest cell. */
export function fitWidths(columns: readonly Column[], longest: readonly number[]): number[] {
  const widthsWith = (textWidth: number): number[] =>
    columns.map(({ heading, kind }, index) => {
      const needed = Math.min(longest[index] ?? 0, kind === 'text' ? textWidth : Infinity);
      return Math.max(measureHeading(heading), needed) + WIDTH.margin + (kind === 'text' ? WIDTH.slack : 0);
    });
  const fits = (widths: readonly number[]): boolean => widths.reduce((sum, width) => sum + width, 0) <= PAGE_WIDTH;
  let textWidth = TEXT.widest;
  while (textWidth > TEXT.narrowest && !fits(widthsWith(textWidth))) textWidth -= 1;
  return widthsWith(textWidth);
}
