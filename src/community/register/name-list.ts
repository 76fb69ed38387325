// A list of names that a steward has typed or pasted, one on each line.
import { nonEmptyLinesOf } from '#validation';
import { cleanCellText } from './card-number.ts';
import { buildNameForms } from './names.ts';

/** A longer list is imported as a register. */
export const MAX_NAMES = 100;

/** The number or bullet that a line brings along from a chat or a document. */
const LIST_MARK = /^(\d{1,3} ?[.)–-]|[-–•*])\s*(?=\p{L})/u;

export const splitNames = (text: string): string[] =>
  nonEmptyLinesOf(
    text
      .split(/[\n\r\v\u2028\u2029]/)
      .map((line) => cleanCellText(line).replace(LIST_MARK, ''))
      .join('\n'),
  );

/** A name that might give somebody a second vote. */
export interface DoubtfulName {
  readonly name: string;
  /** The members and applicants who may be the same person. */
  readonly persons: readonly string[];
  /** Whether an earlier line may be the same person. */
  readonly isRepeated: boolean;
}

/** @param namesakes for each name, the members and applicants who have it */
export function findDoubtfulNames(names: readonly string[], namesakes: readonly (readonly string[])[]): DoubtfulName[] {
  const forms = names.map((name) => ({ name, ...buildNameForms(name) }));
  const doubts = new Map<string, DoubtfulName>();
  for (const [at, { name, whole, parts }] of forms.entries()) {
    const persons = namesakes[at] ?? [];
    const isRepeated = forms
      .slice(0, at)
      .some((other) => other.whole === whole || other.parts.includes(whole) || parts.includes(other.whole));
    if (isRepeated || persons.length > 0) doubts.set(name, { name, persons, isRepeated });
  }
  return [...doubts.values()];
}
