// The step of an import that maps the file's columns. It decides what each column means, which lines to import and what
// to ask the user. The user's answers come first, then a remembered layout, then a guess. An uncertain guess is never
// used without asking.
import { keyedHash } from '#kernel';
import type { SurveyedColumn, ValueGroup } from './survey.ts';

/**
 * Any column can have one of two special meanings. The values in a `FILTER` column decide which lines are imported. An
 * `UNUSED` column is ignored.
 */
export const FILTER = 'filter';
export const UNUSED = '-';

export type Meaning<M extends string> = M | typeof FILTER | typeof UNUSED;

export interface Guess<M extends string> {
  readonly meaning?: M | typeof FILTER;
  /** A possible meaning that the user must confirm. */
  readonly doubt?: M;
}

/** Describes one kind of table, such as tickets or a register. */
export interface TableKind<M extends string> {
  readonly meanings: readonly M[];
  /** Meanings that several columns can have. */
  readonly repeatable?: readonly M[];
  /** The guessed meaning of each column, in column order. */
  readonly guesses: readonly Guess<M>[];
  /** Returns the required meanings that no column has. */
  readonly missing: (meanings: readonly Meaning<M>[]) => M[];
  /**
   * Whether a line with this value in a filter column should be imported. Returns undefined if the user must decide.
   */
  readonly counts?: (heading: string, cell: string) => boolean | undefined;
}

/**
 * The user's answers about a file's columns. An answer identifies a column by its heading, or by its number counted
 * from 1.
 */
export interface ColumnAnswers {
  /** What columns mean. Each entry has the form `COLUMN=MEANING`. */
  readonly column?: readonly string[] | undefined;
  /** Which lines to import. Each entry has the form `COLUMN=VALUE=take` or `COLUMN=VALUE=skip`. */
  readonly lines?: readonly string[] | undefined;
}

/**
 * A saved column mapping, reused for files with the same headings. Headings and cell values are stored only as keyed
 * hashes, because they may contain personal data.
 */
export interface ColumnLayout {
  readonly key: string;
  /**
   * Each column's meaning. It is '' if the user ignored the column while it was empty, so that it is guessed again next
   * time.
   */
  readonly meanings: readonly string[];
  /**
   * For each value in a filter column, whether lines with that value are imported. The key is a hash of the column and
   * value.
   */
  readonly values: Readonly<Record<string, boolean>>;
}

export interface LayoutMemory {
  readonly hashKey: Uint8Array;
  readonly recall: (key: string) => ColumnLayout | undefined;
}

export const NO_MEMORY: LayoutMemory = { hashKey: new Uint8Array(32), recall: () => undefined };

export interface ReadValue {
  readonly value: string;
  readonly lines: number;
  /** Whether lines with this value are imported. Null until the user decides. */
  readonly counts: boolean | null;
}

/**
 * What to ask about a column:
 * - meaning: confirm or choose its meaning
 * - twice: another column has the same meaning
 * - values: say which lines count
 */
export const COLUMN_QUESTIONS = ['meaning', 'twice', 'values'] as const;

export interface ReadColumn {
  /** The column's number, counted from 1. */
  readonly column: number;
  readonly heading: string;
  readonly samples: readonly string[];
  /** The column's chosen or suggested meaning. Null if there is no suggestion and the user must choose. */
  readonly meaning: string | null;
  readonly question?: (typeof COLUMN_QUESTIONS)[number];
  readonly values?: readonly ReadValue[];
}

/** Tells the user how a file is being read. */
export interface ColumnReport {
  readonly columns: readonly ReadColumn[];
  readonly missing: readonly string[];
  /**
   * The user's answers that could not be applied. They name an unknown column or meaning, or a value that cannot be
   * selected on its own.
   */
  readonly unmatched: readonly string[];
  readonly remembered: boolean;
}

export interface ColumnStep<M extends string> {
  readonly report: ColumnReport;
  /** True if there is nothing left to ask the user. Do not read the file's lines while it is false. */
  readonly isClear: boolean;
  readonly meanings: readonly Meaning<M>[];
  /** The layout to remember, if the user answered anything. */
  readonly layout: ColumnLayout | undefined;
  /** Returns the indexes of the filter columns that exclude a line. */
  readonly objecting: (cellAt: (index: number) => string) => number[];
}

const SAMPLES = 3;
const MAX_SAMPLE_LENGTH = 60;

const normaliseText = (text: string): string => text.normalize().toLowerCase().replace(/\s+/g, ' ').trim();
const valueKey = (index: number, value: string): string => `${index} ${normaliseText(value)}`;
const truncateSample = (text: string): string =>
  text.length > MAX_SAMPLE_LENGTH ? `${text.slice(0, MAX_SAMPLE_LENGTH).toWellFormed()}…` : text;

function parseColumnAnswers<M extends string>(
  columns: readonly SurveyedColumn[],
  kind: TableKind<M>,
  answers: ColumnAnswers,
) {
  const meanings = new Map<number, Meaning<M>>();
  const values = new Map<string, boolean>();
  const filters = new Set<number>();
  const unmatched: string[] = [];
  const findColumnIndex = (name: string): number => {
    if (/^[1-9]\d*$/.test(name) && Number(name) <= columns.length) return Number(name) - 1;
    const [only = -1, ...others] = columns.flatMap(({ heading }, index) =>
      normaliseText(heading) === normaliseText(name) ? [index] : [],
    );
    return others.length === 0 ? only : -1;
  };
  for (const answer of answers.column ?? []) {
    const [, name = '', said] = /^(.*)=(.*)$/s.exec(answer) ?? [];
    const meaning = [...kind.meanings, FILTER, UNUSED].find((one): one is Meaning<M> => one === said);
    if (meaning === undefined || findColumnIndex(name) < 0) unmatched.push(answer);
    else meanings.set(findColumnIndex(name), meaning);
  }
  for (const answer of answers.lines ?? []) {
    const [, name = '', value = '', verdict] = /^(.*?)=(.*)=(take|skip)$/s.exec(answer) ?? [];
    const index = findColumnIndex(name);
    if (verdict === undefined || index < 0) unmatched.push(answer);
    else if ((meanings.get(index) ?? FILTER) === FILTER) {
      if (verdict === 'skip' && columns[index]?.isLumpedWithOthers(value)) unmatched.push(answer);
      filters.add(index);
      values.set(valueKey(index, value), verdict === 'take');
    }
  }
  for (const index of filters) meanings.set(index, FILTER);
  return { meanings, values, unmatched };
}

type ResolvedColumn<M extends string> = Pick<ReadColumn, 'question'> & { readonly meaning: Meaning<M> | null };

class ColumnResolver<M extends string> {
  private readonly columns: readonly SurveyedColumn[];
  private readonly kind: TableKind<M>;
  private readonly said: ReturnType<typeof parseColumnAnswers<M>>;
  private readonly grouped: readonly ReturnType<SurveyedColumn['grouped']>[];
  private readonly hashKey: Uint8Array;
  private readonly key: string;
  private readonly memory: ColumnLayout | undefined;

  constructor(columns: readonly SurveyedColumn[], kind: TableKind<M>, answers: ColumnAnswers, layouts: LayoutMemory) {
    this.columns = columns;
    this.kind = kind;
    this.said = parseColumnAnswers(columns, kind, answers);
    this.grouped = columns.map((column) => column.grouped());
    this.hashKey = layouts.hashKey;
    this.key = this.hashForLayout(columns.map(({ heading }) => normaliseText(heading)).join('\n'));
    this.memory = layouts.recall(this.key);
  }

  resolveAllColumns(): ColumnStep<M> {
    const settled = this.columns.map((_, index) => this.resolveColumn(index));
    const meanings = settled.map(({ meaning }) => meaning ?? UNUSED);
    const read = settled.map((one, index) => this.describeColumn(index, one, meanings));
    const missing = this.kind.missing(meanings);
    const { unmatched } = this.said;
    const columns = read.filter(({ heading, samples, meaning }) => heading || samples.length > 0 || meaning !== UNUSED);
    const skipping = read.flatMap(({ values = [] }, index) => {
      const skipped = new Set(values.filter(({ counts }) => counts === false).map(({ value }) => normaliseText(value)));
      const isSkippedValue = (cell: string): boolean =>
        skipped.has(normaliseText(this.grouped[index]?.valueOf(cell) ?? ''));
      return skipped.size > 0 ? [{ index, skips: isSkippedValue }] : [];
    });
    return {
      report: { columns, missing, unmatched, remembered: this.memory !== undefined },
      isClear: missing.length + unmatched.length === 0 && read.every(({ question }) => question === undefined),
      meanings,
      layout: this.said.meanings.size > 0 ? this.buildLayout(meanings, read) : undefined,
      objecting: (cellAt) => skipping.filter(({ index, skips }) => skips(cellAt(index))).map(({ index }) => index),
    };
  }

  private resolveColumn(index: number): ResolvedColumn<M> {
    const answer = this.said.meanings.get(index);
    if (answer !== undefined) return { meaning: answer };
    const isStillAvailable = (one: Meaning<M> | undefined): one is Meaning<M> =>
      one !== undefined && !(this.allowsOnlyOneColumn(one) && [...this.said.meanings.values()].includes(one));
    const { meaning, doubt } = this.recallOrGuess(index);
    if (isStillAvailable(doubt)) return { meaning: meaning ?? null, question: 'meaning' };
    return { meaning: isStillAvailable(meaning) ? meaning : UNUSED };
  }

  private recallOrGuess(index: number): Guess<M> {
    const guess = this.kind.guesses[index] ?? {};
    const meaning = this.memory?.meanings[index] as Meaning<M> | '' | undefined;
    if (!meaning) return guess;
    if (meaning === FILTER) return { meaning };
    // A file without headings matches a saved layout by its number of columns alone. That is weak evidence, so ask the
    // user to confirm the saved meaning.
    const hasHeadings = this.columns.filter(({ heading }) => heading !== '').length > 1;
    if (meaning !== UNUSED) return hasHeadings ? { meaning } : { meaning, doubt: meaning };
    // Ask again if an ignored column now has new values, such as "void".
    const hasNews =
      guess.meaning === FILTER &&
      this.valueGroupsOf(index).some(({ value }) => !this.recallWhetherLineCounts(index, value));
    return hasNews ? guess : {};
  }

  private describeColumn(index: number, settled: ResolvedColumn<M>, meanings: readonly Meaning<M>[]): ReadColumn {
    const { heading, samples } = this.columns[index] as SurveyedColumn;
    const shown = {
      column: index + 1,
      heading: truncateSample(heading),
      samples: samples.slice(0, SAMPLES).map(truncateSample),
      ...settled,
    };
    const meaning = settled.meaning ?? UNUSED;
    if (this.allowsOnlyOneColumn(meaning) && meanings.indexOf(meaning) !== meanings.lastIndexOf(meaning))
      return { question: 'twice', ...shown };
    if (meaning !== FILTER) return shown;
    const values = this.valueGroupsOf(index).map(({ value, lines, cells }): ReadValue => {
      const [obvious, ...others] = new Set(cells.map((cell) => this.kind.counts?.(heading, cell)));
      const counts = this.said.values.get(valueKey(index, value)) ?? this.recallWhetherLineCounts(index, value);
      return { value, lines, counts: counts ?? (others.length === 0 ? obvious : undefined) ?? null };
    });
    return values.some(({ counts }) => counts === null)
      ? { ...shown, values, question: 'values' }
      : { ...shown, values };
  }

  /**
   * Builds the layout to save. If an ignored column is empty, that choice is not saved, because a later file may have
   * data in it.
   */
  private buildLayout(meanings: readonly Meaning<M>[], read: readonly ReadColumn[]): ColumnLayout {
    const isEmptyAndNew = (index: number): boolean =>
      this.columns[index]?.filled === 0 && this.memory?.meanings[index] !== UNUSED;
    return {
      key: this.key,
      meanings: meanings.map((meaning, index) => (meaning === UNUSED && isEmptyAndNew(index) ? '' : meaning)),
      values: this.valuesToRemember(read),
    };
  }

  /**
   * The take-or-skip choices to save. If the user ignores a column that looks like a filter, all its current values are
   * saved as "take", so that only a new value raises the question again.
   */
  private valuesToRemember(read: readonly ReadColumn[]): ColumnLayout['values'] {
    const verdicts = read.flatMap(({ meaning, values = [] }, index) => {
      const isDismissed = meaning === UNUSED && this.kind.guesses[index]?.meaning === FILTER;
      const known = isDismissed ? this.valueGroupsOf(index).map(({ value }) => ({ value, counts: true })) : values;
      return known.map(({ value, counts }) => [this.hashForLayout(valueKey(index, value)), counts === true] as const);
    });
    return { ...this.memory?.values, ...Object.fromEntries(verdicts) };
  }

  private allowsOnlyOneColumn(meaning: Meaning<M>): boolean {
    return meaning !== FILTER && meaning !== UNUSED && !this.kind.repeatable?.includes(meaning);
  }

  private valueGroupsOf(index: number): readonly ValueGroup[] {
    return this.grouped[index]?.groups ?? [];
  }

  private recallWhetherLineCounts(index: number, value: string): boolean | undefined {
    return this.memory?.values[this.hashForLayout(valueKey(index, value))];
  }

  private hashForLayout(text: string): string {
    return keyedHash(this.hashKey, text).slice(0, 22);
  }
}

export const resolveColumns = <M extends string>(
  columns: readonly SurveyedColumn[],
  kind: TableKind<M>,
  answers: ColumnAnswers = {},
  layouts: LayoutMemory = NO_MEMORY,
): ColumnStep<M> => new ColumnResolver(columns, kind, answers, layouts).resolveAllColumns();
