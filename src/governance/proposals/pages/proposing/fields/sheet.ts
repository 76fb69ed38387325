// A proposal's form during one request: what is typed in it, what it offers, and what is wrong with it.
import type { ComponentChildren } from 'preact';
import { edgeRejections } from '#http';
import type { Visit } from '#web/visit.ts';
import type { Choices } from './choices.ts';

export type Entry = readonly [name: string, text: string];

/** One value of a proposal as form fields. `at` is the field's name, or the start of their names. */
export interface Input<T> {
  fill(value: T, at: string): readonly Entry[];
  /** Undefined if it is empty or wrong. `before` is its value in the text that is being rewritten. */
  read(at: string, before?: T): T | undefined;
  show(at: string, before?: T): ComponentChildren;
}

export interface Problem {
  readonly property: string;
  readonly problem: string;
  /** Its key in `words.faults`. */
  readonly code?: string;
  readonly label?: string;
}

export const join = (at: string, name: string | number): string => (at === '' ? String(name) : `${at}.${name}`);

const isUnder = (name: string, at: string): boolean => name === at || name.startsWith(`${at}.`);

/**
 * The name of every button that changes the form instead of sending it, so that no script is needed. Its value is a query string:
 * `remove=clauses.1` takes fields out, and any other pair sets a field, as in `clauses.2.kind=dwell`.
 */
export const EDIT = 'edit';

export function edited(typed: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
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

  /** The same form, filled in otherwise. */
  with(entries: readonly Entry[]): Sheet {
    return new Sheet(this.visit, this.choices, new Map(entries));
  }

  /** Whether a button asked for the form again. */
  get isEdit(): boolean {
    return this.typed.has(EDIT);
  }

  /** Whether that button added something here. */
  isJustAdded(at: string): boolean {
    return [...new URLSearchParams(this.typed.get(EDIT)).keys()].some((name) => isUnder(name, at));
  }

  /** The charter's revision when the form was shown, as commands state it. */
  get writtenAgainst(): { readonly writtenAgainst?: number } {
    return this.isBlank('writtenAgainst') ? {} : { writtenAgainst: Number(this.get('writtenAgainst')) };
  }

  /** Browsers send line ends as CRLF. */
  get(name: string): string {
    return (this.typed.get(name) ?? '').replaceAll('\r\n', '\n');
  }

  /** `0` and `2` for the fields `clauses.0.kind`, `clauses.0.days` and `clauses.2.kind`. */
  keysUnder(at: string): string[] {
    const names = [...this.typed.keys()].filter((name) => name.startsWith(`${at}.`));
    return [...new Set(names.map((name) => name.slice(at.length + 1).split('.', 1)[0] as string))];
  }

  /** Whether the fields under a name hold these entries and nothing else. */
  holds(at: string, entries: readonly Entry[]): boolean {
    const filled = [...this.typed].filter(([name, text]) => isUnder(name, at) && text !== '');
    return filled.length === entries.length && entries.every(([name, text]) => this.get(name) === text);
  }

  /** Whether nothing is filled in under a name. A unit is always chosen, so it does not count. */
  isBlank(at: string): boolean {
    return [...this.typed].every(([name, text]) => !isUnder(name, at) || name.endsWith('.unit') || text.trim() === '');
  }

  /** Notes what is wrong with a field. A `limit` is for the codes `min`, `max` and `maxLength`. */
  fault(property: string, label: string, code: string, limit?: number): undefined {
    this.problems.push({ property, label, code, problem: `${code} ${limit ?? ''}`.trim() });
    return undefined;
  }

  get isSound(): boolean {
    return this.problems.length === 0;
  }

  /** @throws Rejection with every fault that reading has found */
  assertSound(): void {
    if (!this.isSound) throw edgeRejections.MalformedRequest({ problems: this.problems });
  }
}
