// Reads the question about a near name from a page.
import type { PageSeen } from './plain-browser.ts';

/** The field that gives this answer: an entry's id, or `:new`. The page need not offer it. */
export function answerOn({ html }: Pick<PageSeen, 'html'>, value: string): Record<string, string> {
  const field = /type="radio" name="(name-means-\w+)"/.exec(html)?.[1];
  if (field === undefined) throw new Error('the page asks about no name');
  return { [field]: value };
}

export const answersOfferedOn = ({ html }: Pick<PageSeen, 'html'>): string[] =>
  [...html.matchAll(/type="radio" name="name-means-\w+" value="([^"]*)"/g)].map(([, value]) => value!);
