// Summarises a column's values line by line. It uses little memory, because a register may have half a million lines.
import { classifyDate } from './past-or-future.ts';

/** If a column has more distinct values than this, the user chooses among groups of them. */
const MAX_VALUES = 20;
/** Matches dates, amounts and long texts. They differ from file to file, so the user is not asked about each value. */
const ONE_OFF = /\d{3}|\d[./-]\d+[./-]\d|.{40}/;
/**
 * Matches values that may be codes, such as 101 for a receipt and 601 for a delivery. They are treated as codes, not
 * amounts, only if the column has few of them or they repeat.
 */
const CODE = /^[\p{L} -]{0,20}\d{3,4}[\p{L} -]{0,20}$/u;
const FEW_CODES = 3;

const FLAG = /^([^2-9]|-1|yes|no|true|false|ja|nein|wahr|falsch|sim|não|oui|non)$/iu;

/** The name of the catch-all group, for non-empty cells that fit no other group. */
export const OTHER_VALUES = '(other)';

export interface ValueGroup {
  readonly value: string;
  readonly lines: number;
  /** Sample cells from the group. */
  readonly cells: readonly string[];
}

export class SurveyedColumn {
  readonly heading: string;
  filled = 0;
  private empty = 0;
  /** The first distinct values, and how often each occurs. */
  private readonly counts = new Map<string, number>();
  /** Cells that contain a warning word, grouped by that word. */
  private readonly warnings = new Map<string, string[]>();
  /** How many cells hold a past date and how many a future date, keyed by the result of `classifyDate`. */
  private readonly dates = new Map<string, number>();
  private readonly warningWords: RegExp;
  private readonly today: string | undefined;

  /**
   * @param warningWords words such as "void" or "deceased", which suggest that a line should not count
   * @param today the date as `2026-05-20`, if past and future dates should be told apart
   */
  constructor(heading: string, warningWords: RegExp, today?: string) {
    this.today = today;
    this.heading = heading;
    this.warningWords = warningWords;
  }

  addCell(cell: string): void {
    if (cell === '') {
      this.empty += 1;
      return;
    }
    this.filled += 1;
    const count = this.counts.get(cell);
    if (count !== undefined || this.counts.size <= MAX_VALUES) this.counts.set(cell, (count ?? 0) + 1);
    const word = this.findWarningWord(cell);
    if (word !== undefined && !this.warnings.get(word)?.push(cell)) this.warnings.set(word, [cell]);
    const when = word === undefined ? this.dateGroupOf(cell) : undefined;
    if (when !== undefined) this.dates.set(when, (this.dates.get(when) ?? 0) + 1);
  }

  get samples(): string[] {
    return [...this.counts.keys()];
  }

  get hasWarnings(): boolean {
    return this.warnings.size > 0;
  }

  /** Whether the column has more than one value, counting empty as a value. */
  get varies(): boolean {
    return this.counts.size + Math.sign(this.empty) > 1;
  }

  get hasGaps(): boolean {
    return this.empty > 0 && this.filled > 0;
  }

  /** Whether the column holds flags such as a letter, a mark or yes/no. Only a person can say what they mean. */
  get holdsFlags(): boolean {
    return this.varies && this.filled > 0 && this.counts.size <= 4 && this.samples.every((cell) => FLAG.test(cell));
  }

  /** Whether no sample occurs twice. */
  get isDistinct(): boolean {
    return [...this.counts.values()].every((count) => count === 1);
  }

  /** Whether the values are many, or occur at most twice on average. */
  get mostlyDiffers(): boolean {
    return this.counts.size > MAX_VALUES || this.counts.size * 2 >= this.filled;
  }

  /** Whether at least three quarters of the sample values pass the test. The margin allows for a few typing errors. */
  mostSamplesMatch(fits: (cell: string) => unknown): boolean {
    return this.filled > 0 && this.samples.filter((cell) => fits(cell)).length >= this.counts.size * 0.75;
  }

  /**
   * Whether at least half of the sample values pass the test, or half of their cells. Use it where a few stray words
   * must not get a column overlooked.
   */
  halfMatch(fits: (cell: string) => unknown): boolean {
    const fitting = this.samples.filter((cell) => fits(cell));
    const isHalfOfCells = this.countCells(fitting) * 2 >= this.countCells(this.samples);
    return fitting.length > 0 && (fitting.length * 2 >= this.counts.size || isHalfOfCells);
  }

  private countCells(values: readonly string[]): number {
    return values.reduce((sum, value) => sum + (this.counts.get(value) ?? 0), 0);
  }

  /**
   * The groups of values that the user can filter by, and a function that finds a cell's group. Call it after the last
   * line.
   */
  grouped(): { readonly groups: readonly ValueGroup[]; readonly valueOf: (cell: string) => string } {
    const empty = { value: '', lines: this.empty, cells: [''] };
    const addEmptyGroupAndDropUnused = (groups: readonly ValueGroup[]) =>
      [...groups, empty].filter(({ lines }) => lines > 0);
    if (this.listsEachValue) {
      const groups = [...Map.groupBy(this.samples, (cell) => cell.toLowerCase()).values()].map((cells) => ({
        value: cells[0] ?? '',
        lines: this.countCells(cells),
        cells,
      }));
      return { groups: addEmptyGroupAndDropUnused(groups), valueOf: (cell) => cell };
    }
    const named = [
      ...[...this.warnings].map(([value, cells]) => ({ value, lines: cells.length, cells })),
      ...[...this.dates].map(([value, lines]) => ({ value, lines, cells: [] })),
    ];
    const valueOf = (cell: string): string =>
      cell && (this.findWarningWord(cell) ?? this.dateGroupOf(cell) ?? OTHER_VALUES);
    const other = {
      value: OTHER_VALUES,
      lines: named.reduce((rest, { lines }) => rest - lines, this.filled),
      cells: this.samples.filter((cell) => valueOf(cell) === OTHER_VALUES),
    };
    return { groups: addEmptyGroupAndDropUnused([...named, other]), valueOf };
  }

  private dateGroupOf(cell: string): string | undefined {
    return this.today === undefined ? undefined : classifyDate(cell, this.today);
  }

  /** True if this value falls into the `(other)` group, and so cannot be selected on its own. */
  isLumpedWithOthers(value: string): boolean {
    const namesGroup = /^(\(.+\))?$/.test(value) || this.dates.has(value) || this.findWarningWord(value) !== undefined;
    return !this.listsEachValue && !namesGroup;
  }

  private get listsEachValue(): boolean {
    const mayBeCodes = this.counts.size <= FEW_CODES || !this.isDistinct;
    const isListed = (cell: string): boolean => !ONE_OFF.test(cell) || (mayBeCodes && CODE.test(cell));
    return this.counts.size <= MAX_VALUES && this.dates.size === 0 && this.samples.every(isListed);
  }

  private findWarningWord(cell: string): string | undefined {
    return this.warningWords.exec(cell)?.[0].toLowerCase();
  }
}

const toRegexAlternatives = (words: string): string => words.trim().split(/\s+/).join('|');

/**
 * Builds the pattern of warning words. `anywhere` lists prefixes that match anywhere in a cell. `alone` lists words
 * that must be the whole cell.
 */
export const buildWarningWordsPattern = ({
  anywhere,
  alone,
}: {
  readonly anywhere: string;
  readonly alone: string;
}): RegExp =>
  new RegExp(
    String.raw`(?<!\p{L})(?:${toRegexAlternatives(anywhere)})\p{L}{0,12}|^(?:${toRegexAlternatives(alone)})(?=[.!]?$)`,
    'iu',
  );
