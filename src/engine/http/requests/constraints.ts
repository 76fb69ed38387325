// What a failed check demands, as data, so that a form can say it in the reader's language.
import { getMetadataStorage, maxLength, type ValidationError } from 'class-validator';
import { NOT_BLANK } from '#validation';

export type Constraint =
  | { readonly kind: 'notBlank' }
  | { readonly kind: 'min' | 'max' | 'maxLength'; readonly limit: number };

/** The key of a problem's constraint. JSON leaves symbols out, so the API's responses do not include it. */
export const CONSTRAINT = Symbol('constraint');

/** The constraint for a code that goes with a limit. Other codes have none. */
export function limitConstraint(code: string, limit: unknown): Constraint | undefined {
  const hasLimit = code === 'min' || code === 'max' || code === 'maxLength';
  return hasLimit && typeof limit === 'number' ? { kind: code, limit } : undefined;
}

const CODES_WITH_CONSTRAINT = ['matches', 'isLength', 'min', 'max', 'maxLength'];

/** Looks up the arguments of the decorator whose check `code` failed. */
export function findConstraint({ target, property, value }: ValidationError, code: string): Constraint | undefined {
  if (code === 'isVisible') return { kind: 'notBlank' };
  if (!target || !CODES_WITH_CONSTRAINT.includes(code)) return undefined;
  const declared = getMetadataStorage()
    .getTargetValidationMetadatas(target.constructor, '', false, false)
    .filter(({ propertyName, name }) => propertyName === property && name === code)
    .map(({ constraints = [] }): readonly unknown[] => constraints);
  if (code === 'matches') {
    const isBlank = typeof value === 'string' && !NOT_BLANK.test(value);
    return isBlank && declared.some(([pattern]) => pattern === NOT_BLANK) ? { kind: 'notBlank' } : undefined;
  }
  const [first, second] = declared.at(-1) ?? [];
  if (code !== 'isLength') return limitConstraint(code, first);
  // `Length(min, max)` also fails for text that is too short.
  return typeof second === 'number' && !maxLength(value, second) ? limitConstraint('maxLength', second) : undefined;
}
