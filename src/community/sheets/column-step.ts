// The column step of every import. It decides what each column means, which lines count and what to ask the user. The
// user's answer beats a remembered layout, which beats a guess. A doubtful guess is never used without asking.
import { keyedHash } from '#kernel';
import type { SurveyedColumn, ValueGroup } from './survey.ts';

/** Two meanings that every table supports: a filter column decides which lines count, and an unused one is ignored. */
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
  /** One for each column. */
  readonly guesses: readonly Guess<M>[];
  /** Returns the required meanings that no column has. */
  readonly missing: (meanings: readonly Meaning<M>[]) => M[];
  /** Whether a line with this cell counts. Returns undefined if that is not obvious. */
  readonly counts?: (heading: string, cell: string) => boolean | undefined;
}

/** A column is named by its heading, or by its number from 1. */
export interface ColumnAnswers {
  /** `COLUMN=MEANING` */
  readonly column?: readonly string[] | undefined;
  /** `COLUMN=VALUE=take` or `COLUMN=VALUE=skip` */
  readonly lines?: readonly string[] | undefined;
}

/**
 * The remembered way to read a file. Headings and cells are stored only as keyed hashes, because they may be personal.
 */
export interface Layout {
  readonly key: string;
  /** One per column. It is '' for a column that was ignored while it was empty. */
  readonly meanings: readonly string[];
  /** Whether lines count, by column and value. */
  readonly values: Readonly<Record<string, boolean>>;
}

export interface LayoutMemory {
  readonly hashKey: Uint8Array;
  readonly recall: (key: string) => Layout | undefined;
}

export const NO_MEMORY: LayoutMemory = { hashKey: new Uint8Array(32), recall: () => undefined };

export interface ReadValue {
  readonly value: string;
  readonly lines: number;
  /** Null until the user decides. */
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
  /** From 1. */
  readonly column: number;
  readonly heading: string;
  readonly samples: readonly string[];
  /** Null if there is not even a suggestion. */
  readonly meaning: string | null;
  readonly question?: (typeof COLUMN_QUESTIONS)[number];
  readonly values?: readonly ReadValue[];
}

/** Tells the user how a file is being read. */
export interface ColumnReport {
  readonly columns: readonly ReadColumn[];
  readonly missing: readonly string[];
  /** Answers that name an unknown column or meaning, or a value that cannot be selected on its own. */
  readonly unmatched: readonly string[];
  readonly remembered: boolean;
}

export interface ColumnStep<M extends string> {
  readonly report: ColumnReport;
  /** True if no question is open. Lines must not be read until then. */
  readonly isClear: boolean;
  readonly meanings: readonly Meaning<M>[];
  /** The layout to remember, if the user answered anything. */
  readonly layout: Layout | undefined;
  /** Returns the indexes of the filter columns that exclude a line. */
  readonly objecting: (cellAt: (index: number) => string) => number[];
}

const SAMPLES = 3;
const LONGEST_SAMPLE = 60;

const normaliseText = (text: string): string => text.normalize().toLowerCase().replace(/\s+/g, ' ').trim();
const valueKey = (index: number, value: string): string => `${index} ${normaliseText(value)}`;
const truncateSample = (text: string): string =>
  text.length > LONGEST_SAMPLE ? `${text.slice(0, LONGEST_SAMPLE).toWellFormed()}…` : text;

function parseColumnAnswers<M extends string>(
  columns: readonly SurveyedColumn[],
  kind: TableKind<M>,
  answers: ColumnAnswers,
) {
  const meanings = new Map<number, Meaning<M>>();
  const values = new Map<string, boolean>();
  const filters = new Set<number>();
  const unmatched: string[] = [];
  const indexOf = (name: string): number => {
    if (/^[1-9]\d*$/.test(name) && Number(name) <= columns.length) return Number(name) - 1;
    const named = columns.flatMap(({ heading }, index) =>
      normaliseText(heading) === normaliseText(name) ? [index] : [],
    );
    return named.length === 1 ? (named[0] as number) : -1;
  };
  for (const answer of answers.column ?? []) {
    const [, name = '', said] = /^(.*)=(.*)$/s.exec(answer) ?? [];
    const meaning = [...kind.meanings, FILTER, UNUSED].find((one): one is Meaning<M> => one === said);
    if (meaning === undefined || indexOf(name) < 0) unmatched.push(answer);
    else meanings.set(indexOf(name), meaning);
  }
  for (const answer of answers.lines ?? []) {
    const [, name = '', value = '', verdict] = /^(.*?)=(.*)=(take|skip)$/s.exec(answer) ?? [];
    const index = indexOf(name);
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
  private readonly memory: Layout | undefined;

  constructor(columns: readonly SurveyedColumn[], kind: TableKind<M>, answers: ColumnAnswers, layouts: LayoutMemory) {
    this.columns = columns;
    this.kind = kind;
    this.said = parseColumnAnswers(columns, kind, answers);
    this.grouped = columns.map((column) => column.grouped());
    this.hashKey = layouts.hashKey;
    this.key = this.hash(columns.map(({ heading }) => normaliseText(heading)).join('\n'));
    this.memory = layouts.recall(this.key);
  }

  step(): ColumnStep<M> {
    const settled = this.columns.map((_, index) => this.resolveColumn(index));
    const meanings = settled.map(({ meaning }) => meaning ?? UNUSED);
    const read = settled.map((one, index) => this.describeColumn(index, one, meanings));
    const missing = this.kind.missing(meanings);
    const { unmatched } = this.said;
    const columns = read.filter(({ heading, samples, meaning }) => heading || samples.length > 0 || meaning !== UNUSED);
    const skipping = read.flatMap(({ values = [] }, index) => {
      const skipped = new Set(values.filter(({ counts }) => counts === false).map(({ value }) => normaliseText(value)));
      const skips = (cell: string): boolean => skipped.has(normaliseText(this.grouped[index]?.valueOf(cell) ?? ''));
      return skipped.size > 0 ? [{ index, skips }] : [];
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
    const isOpen = (one: Meaning<M> | undefined): one is Meaning<M> =>
      one !== undefined && !(this.isSingle(one) && [...this.said.meanings.values()].includes(one));
    const { meaning, doubt } = this.recallOrGuess(index);
    if (isOpen(doubt)) return { meaning: meaning ?? null, question: 'meaning' };
    return { meaning: isOpen(meaning) ? meaning : UNUSED };
  }

  private recallOrGuess(index: number): Guess<M> {
    const guess = this.kind.guesses[index] ?? {};
    const meaning = this.memory?.meanings[index] as Meaning<M> | '' | undefined;
    if (!meaning) return guess;
    if (meaning === FILTER) return { meaning };
    // Without headings, only the number of columns matches, so treat the remembered meaning as a suggestion.
    const hasHeadings = this.columns.filter(({ heading }) => heading !== '').length > 1;
    if (meaning !== UNUSED) return hasHeadings ? { meaning } : { meaning, doubt: meaning };
    // Ask again if an ignored column now has new values, such as "void".
    const hasNews =
      guess.meaning === FILTER && this.groupsOf(index).some(({ value }) => !this.recallVerdict(index, value));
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
    if (this.isSingle(meaning) && meanings.indexOf(meaning) !== meanings.lastIndexOf(meaning))
      return { question: 'twice', ...shown };
    if (meaning !== FILTER) return shown;
    const values = this.groupsOf(index).map(({ value, lines, cells }): ReadValue => {
      const [obvious, ...others] = new Set(cells.map((cell) => this.kind.counts?.(heading, cell)));
      const counts = this.said.values.get(valueKey(index, value)) ?? this.recallVerdict(index, value);
      return { value, lines, counts: counts ?? (others.length === 0 ? obvious : undefined) ?? null };
    });
    return values.some(({ counts }) => counts === null)
      ? { ...shown, values, question: 'values' }
      : { ...shown, values };
  }

  /** Ignoring an empty column is not remembered, because a later file may fill it. */
  private buildLayout(meanings: readonly Meaning<M>[], read: readonly ReadColumn[]): Layout {
    const isUntried = (index: number): boolean =>
      this.columns[index]?.filled === 0 && this.memory?.meanings[index] !== UNUSED;
    return {
      key: this.key,
      meanings: meanings.map((meaning, index) => (meaning === UNUSED && isUntried(index) ? '' : meaning)),
      values: this.valuesToRemember(read),
    };
  }

  /** If the user ignores a column that looks like a filter, remember that all its current values count. */
  private valuesToRemember(read: readonly ReadColumn[]): Layout['values'] {
    const verdicts = read.flatMap(({ meaning, values = [] }, index) => {
      const isDismissed = meaning === UNUSED && this.kind.guesses[index]?.meaning === FILTER;
      const known = isDismissed ? this.groupsOf(index).map(({ value }) => ({ value, counts: true })) : values;
      return known.map(({ value, counts }) => [this.hash(valueKey(index, value)), counts === true] as const);
    });
    return { ...this.memory?.values, ...Object.fromEntries(verdicts) };
  }

  private isSingle(meaning: Meaning<M>): boolean {
    return meaning !== FILTER && meaning !== UNUSED && !this.kind.repeatable?.includes(meaning);
  }

  private groupsOf(index: number): readonly ValueGroup[] {
    return this.grouped[index]?.groups ?? [];
  }

  private recallVerdict(index: number, value: string): boolean | undefined {
    return this.memory?.values[this.hash(valueKey(index, value))];
  }

  private hash(text: string): string {
    return keyedHash(this.hashKey, text).slice(0, 22);
  }
}

export const resolveColumns = <M extends string>(
  columns: readonly SurveyedColumn[],
  kind: TableKind<M>,
  answers: ColumnAnswers = {},
  layouts: LayoutMemory = NO_MEMORY,
): ColumnStep<M> => new ColumnResolver(columns, kind, answers, layouts).step();
