// A row on Today, and the rule that one thing gets one row.
import type { Instant } from '#kernel';
import type { Sentence } from '#messages';

export interface Entry {
  /** The path of the thing that it is about. */
  readonly subject: string;
  /** A sentence has its own link. */
  readonly title: string | Sentence;
  readonly href: string;
  readonly detail?: string | undefined;
}

export interface DatedEntry extends Entry {
  readonly at: Instant;
}

/** Keeps the first entry about each subject, unless that subject is already `shown` further up the page. */
export function withoutRepeats<E extends Entry>(entries: readonly E[], shown: readonly Pick<Entry, 'subject'>[]): E[] {
  const seen = new Set(shown.map(({ subject }) => subject));
  return entries.filter(({ subject }) => !seen.has(subject) && seen.add(subject));
}
