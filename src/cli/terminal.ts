// Terminal output. Results go to stdout, and progress goes to stderr, redrawn in place on a terminal.
import { systemClock } from '#kernel';

/** The least time between redraws of the progress line, in ms. */
const REDRAW = 100;
/** The least time between progress lines when stderr is not a terminal, in ms. */
const REPORT = 5_000;

export const isTerminal = (): boolean => process.stderr.isTTY === true;

/** Prints a line of the result to stdout. */
export const printLine = (line = ''): void => {
  clearProgress();
  process.stdout.write(`${line}\n`);
};

/** Prints a remark for the user to stderr. */
export const printNote = (line: string): void => {
  clearProgress();
  process.stderr.write(`${line}\n`);
};

/** Removes control characters, so that text from a file cannot manipulate the terminal. */
export const stripControlCharacters = (text: string): string => text.replaceAll(/\p{Cc}/gu, ' ');

let shown = false;

function clearProgress(): void {
  if (!shown) return;
  shown = false;
  process.stderr.write('\r\u001b[2K');
}

export const formatDuration = (ms: number): string => {
  const s = Math.round(ms / 1000);
  if (s < 60) return `${s} s`;
  return s < 3600
    ? `${Math.floor(s / 60)} min ${s % 60} s`
    : `${Math.floor(s / 3600)} h ${Math.floor((s % 3600) / 60)} min`;
};

export const formatNumber = (n: number): string => String(Math.round(n)).replace(/\B(?=(\d{3})+$)/g, ',');

/** Shows the progress of a task: how much is done, the rate, and the time left. */
export class Progress {
  private readonly title: string;
  private readonly unit: string;
  private readonly started = systemClock.monotonic();
  private last: number;
  private readonly from: number;

  /** `from` is the amount that was already done at the start. It does not count towards the rate. */
  constructor(title: string, unit: string, from = 0) {
    this.title = title;
    this.unit = unit;
    this.from = from;
    this.last = this.started;
  }

  update(done: number, total: number, what = ''): void {
    const now = systemClock.monotonic();
    if (now - this.last < (isTerminal() ? REDRAW : REPORT)) return;
    this.last = now;
    const perMs = (done - this.from) / (now - this.started);
    const left = perMs > 0 && total > done ? `, ${formatDuration((total - done) / perMs)} left` : '';
    const share = total > 0 ? ` ${Math.floor((100 * done) / total)} %` : '';
    const line = `${this.title}${share}  ${formatNumber(done)} of ${formatNumber(total)} ${this.unit}, ${formatNumber(perMs * 1000)}/s${left}${what && `  ${what}`}`;
    if (!isTerminal()) return void process.stderr.write(`${line}\n`);
    shown = true;
    process.stderr.write(`\r\u001b[2K${line.slice(0, (process.stderr.columns || 80) - 1)}`);
  }

  /** @returns e.g. `1,200 events in 3 s (400/s)` */
  end(done: number): string {
    clearProgress();
    const ms = systemClock.monotonic() - this.started;
    return `${formatNumber(done)} ${this.unit} in ${(ms / 1000).toFixed(1)} s (${formatNumber(((done - this.from) * 1000) / Math.max(ms, 1))}/s)`;
  }
}

/** Formats rows as aligned columns. Columns of numbers are right-aligned. */
export function formatTable(head: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  const texts = rows.map((row) => row.map((cell) => (typeof cell === 'number' ? formatNumber(cell) : cell)));
  const widths = head.map((title, i) => Math.max(title.length, ...texts.map((row) => row[i]?.length ?? 0)));
  const formatRow = (cells: readonly string[], right: (i: number) => boolean): string =>
    cells
      .map((cell, i) => (right(i) ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)))
      .join('  ')
      .trimEnd();
  const isNumericColumn = (i: number): boolean => rows.length > 0 && rows.every((row) => typeof row[i] === 'number');
  return [formatRow(head, isNumericColumn), ...texts.map((row) => formatRow(row, isNumericColumn))].join('\n');
}
