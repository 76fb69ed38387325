// A list of names that a steward has typed or pasted, one on each line.
import { isUuid } from '#kernel';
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

/** A name that might give somebody a second vote, or a second history. */
export interface DoubtfulName {
  readonly name: string;
  /** The members and applicants who may be the same person. */
  readonly persons: readonly string[];
  /** The former members who may be coming back. */
  readonly former: readonly string[];
  /** Whether an earlier line may be the same person. */
  readonly isRepeated: boolean;
}

/** @param namesakes for each name, who has it */
export function findDoubtfulNames(
  names: readonly string[],
  namesakes: readonly Pick<DoubtfulName, 'persons' | 'former'>[],
): DoubtfulName[] {
  const forms = names.map((name) => ({ name, ...buildNameForms(name) }));
  const doubts = new Map<string, DoubtfulName>();
  for (const [at, { name, whole, parts }] of forms.entries()) {
    const { persons = [], former = [] } = namesakes[at] ?? {};
    const isRepeated = forms
      .slice(0, at)
      .some((other) => other.whole === whole || other.parts.includes(whole) || parts.includes(other.whole));
    if (isRepeated || persons.length + former.length > 0) doubts.set(name, { name, persons, former, isRepeated });
  }
  return [...doubts.values()];
}

/** The answer that a name on the list is this former member. The answer that it is somebody else is the name alone. */
export const returningAnswer = (person: string, name: string): string => `${person} ${name}`;

/** The former member whom the steward has said that this name means. */
export function findReturning(name: string, answers: readonly unknown[]): string | undefined {
  const personIn = (answer: unknown): string => String(answer).replace(/ .*/s, '');
  return answers.map(personIn).find((person) => isUuid(person) && answers.includes(returningAnswer(person, name)));
}
