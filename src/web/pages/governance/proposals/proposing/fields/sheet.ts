// A sheet is the state of a proposal's form during one request: the typed values, the available choices and the
// validation errors.
import type { ComponentChildren } from 'preact';
import { CONSTRAINT, edgeRejections, limitConstraint, type PropertyProblem } from '#http';
import type { Visit } from '#web/visit.ts';
import type { Choices } from './choices.ts';

export type Entry = readonly [name: string, text: string];

/**
 * Converts one value of a proposal to and from form fields. `at` is the field's name, or the prefix of several fields'
 * names.
 */
export interface Input<T> {
  fill(value: T, at: string): readonly Entry[];
  /** Returns undefined if the input is empty or invalid. `before` is the value in the text being rewritten. */
  read(at: string, before?: T): T | undefined;
  show(at: string, before?: T): ComponentChildren;
}

export interface Problem extends PropertyProblem {
  readonly label?: string;
}

export const fieldPath = (at: string, name: string | number): string => (at === '' ? String(name) : `${at}.${name}`);

const isUnder = (name: string, at: string): boolean => name === at || name.startsWith(`${at}.`);

/**
 * The name of every button that edits the form instead of submitting it, so that no JavaScript is needed. The button's
 * value is a query string: `remove=clauses.1` removes fields, and any other pair sets a field, as in
 * `clauses.2.kind=dwell`.
 */
export const EDIT = 'edit';

export function applyEdit(typed: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const edit = new URLSearchParams(typed.get(EDIT));
  const removed = edit.get('remove');
  const kept = [...typed].filter(([name]) => removed === null || !isUnder(name, removed));
  return new Map([...kept, ...edit]);
}

export class Sheet {
  readonly visit: Visit;
  readonly choices: Choices;
  readonly words: Visit['words']['decisions']['proposing'];
  private readonly typed: ReadonlyMap<string, string>;
  private readonly problems: Problem[] = [];

  constructor(visit: Visit, choices: Choices, typed: ReadonlyMap<string, string>) {
    this.visit = visit;
    this.choices = choices;
    this.words = visit.words.decisions.proposing;
    this.typed = typed;
  }

  /** A copy of this sheet with different values. */
  with(entries: readonly Entry[]): Sheet {
    return new Sheet(this.visit, this.choices, new Map(entries));
  }

  /** A copy of this sheet, as if an edit button had set these fields. */
  edited(entries: readonly Entry[]): Sheet {
    if (entries.length === 0) return this;
    const edit = String(new URLSearchParams(Object.fromEntries(entries)));
    return new Sheet(this.visit, this.choices, applyEdit(new Map([...this.typed, [EDIT, edit]])));
  }

  /** Whether the request came from an edit button, so the form should only be shown again. */
  get isEdit(): boolean {
    return this.typed.has(EDIT);
  }

  /** Whether the edit button has just added a field under `at`. */
  isJustAdded(at: string): boolean {
    return [...new URLSearchParams(this.typed.get(EDIT)).keys()].some((name) => isUnder(name, at));
  }

  /** The charter revision that was current when the form was shown, as an object to spread into a command. */
  get writtenAgainst(): { readonly writtenAgainst?: number } {
    return this.isBlank('writtenAgainst') ? {} : { writtenAgainst: Number(this.get('writtenAgainst')) };
  }

  /** Returns a field's value, with the browser's CRLF line endings converted to LF. */
  get(name: string): string {
    return (this.typed.get(name) ?? '').replaceAll('\r\n', '\n');
  }

  /**
   * The distinct keys directly under `at`. For the fields `clauses.0.kind`, `clauses.0.days` and `clauses.2.kind`, they
   * are `0` and `2`.
   */
  keysUnder(at: string): string[] {
    const names = [...this.typed.keys()].filter((name) => name.startsWith(`${at}.`));
    return [...new Set(names.flatMap((name) => name.slice(at.length + 1).split('.', 1)))];
  }

  /** Whether the fields under `at` contain exactly these entries. */
  hasExactly(at: string, entries: readonly Entry[]): boolean {
    const filled = [...this.typed].filter(([name, text]) => isUnder(name, at) && text !== '');
    return filled.length === entries.length && entries.every(([name, text]) => this.get(name) === text);
  }

  /** Whether all fields under `at` are empty. Unit fields are ignored, because they always have a value. */
  isBlank(at: string): boolean {
    return [...this.typed].every(([name, text]) => !isUnder(name, at) || name.endsWith('.unit') || text.trim() === '');
  }

  /** Records a validation error for a field. `limit` goes with the codes `min`, `max` and `maxLength`. */
  addError(property: string, label: string, code: string, limit?: number): undefined {
    const problem = `${code} ${limit ?? ''}`.trim();
    return this.addProblem({ property, label, code, problem, [CONSTRAINT]: limitConstraint(code, limit) });
  }

  addProblem(problem: Problem): undefined {
    this.problems.push(problem);
    return undefined;
  }

  get isSound(): boolean {
    return this.problems.length === 0;
  }

  /** Checks that reading the form recorded no errors. @throws Rejection listing all the errors */
  assertValid(): void {
    if (!this.isSound) throw edgeRejections.MalformedRequest({ problems: this.problems });
  }
}
