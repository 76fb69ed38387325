// The short table that a benchmark prints when it ends.
import type { Figure } from './harness.ts';

export interface Emitted {
  readonly figure: Figure;
  readonly headline: string | undefined;
}

const DIGITS = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });

const toRow = (headline: string, { unit, value, against, ratio, toReach = '', reached }: Figure): string[] => [
  headline,
  `${DIGITS.format(value)} ${unit}`,
  against ? DIGITS.format(against.value) : '',
  ratio === null ? '' : DIGITS.format(ratio),
  toReach,
  reached === undefined ? '' : reached ? 'met' : 'MISSED',
];

function align(rows: readonly (readonly string[])[]): string[] {
  const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join('  ')
      .trimEnd(),
  );
}

/** Has a row for each figure with a headline. The others are counted, so that no missed target goes unmentioned. */
export function formatTable(title: string, emitted: readonly Emitted[]): string {
  const rows = emitted.flatMap(({ figure, headline }) => (headline === undefined ? [] : [toRow(headline, figure)]));
  const lines = align([[title, 'Measured', 'Against', 'Ratio', 'Target'], ...rows]);
  const others = emitted.filter(({ headline }) => headline === undefined);
  const missed = others.filter(({ figure }) => figure.reached === false).length;
  if (others.length > 0) lines.push(`${others.length} more with --detail${missed > 0 ? ` (${missed} MISSED)` : ''}`);
  return lines.join('\n');
}
