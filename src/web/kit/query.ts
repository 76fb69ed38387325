// Reads a page's query parameters.
import { malformedField } from '#http';
import type { Visit } from '../visit.ts';

/** @throws Rejection MalformedRequest */
export function parseChoice<T extends string>(
  { query }: Visit,
  property: string,
  choices: readonly T[],
): T | undefined {
  const chosen = choices.find((choice) => choice === query[property]);
  if (chosen !== undefined || !query[property]) return chosen;
  const problem = `${property} must be one of the following values: ${choices.join(', ')}`;
  throw malformedField(property, problem);
}

/** Parses a comma-separated query value, as in `materials=glass,copper`. */
export const parseQueryList = (text = ''): string[] => [...new Set(text.split(',').filter(Boolean))];
