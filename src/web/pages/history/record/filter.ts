// Parses the record page's filter from the query string.
import { boundsOfDay, isUuid } from '#kernel';
import { SUBJECT_PATTERN } from '#history/record';
import { parseLocalTime } from '#web/formats.ts';
import type { Visit } from '#web/visit.ts';

export type Filter = {
  readonly [Name in 'about' | 'by' | 'from' | 'to' | 'after' | 'before' | 'ballots']?: string | undefined;
};

const isPosition = (text: string): boolean => /^\d{1,15}$/.test(text);

const isDay = (text: string): boolean =>
  parseLocalTime(`${text}T12:00`, 'UTC') !== undefined && new Date(text).toISOString().startsWith(text);

const CHECKS: Readonly<Record<keyof Filter, (text: string) => boolean>> = {
  about: (text) => SUBJECT_PATTERN.test(text),
  by: isUuid,
  from: isDay,
  to: isDay,
  after: isPosition,
  before: isPosition,
  ballots: (text) => text === 'each',
};

/** Invalid values are left out of the filter, and `fault` then holds the error message. */
export function parseFilter({ query, words }: Visit): { readonly filter: Filter; readonly fault: string | undefined } {
  const given = Object.entries(CHECKS).flatMap(([name, isValid]) => {
    const text = query[name];
    return text ? [{ name, text, isValid: isValid(text) }] : [];
  });
  const filter: Filter = Object.fromEntries(
    given.flatMap(({ name, text, isValid }) => (isValid ? [[name, text]] : [])),
  );
  const wrong = given.find(({ isValid }) => !isValid)?.name;
  const { faults } = words.record;
  if (wrong !== undefined) return { filter, fault: wrong === 'from' || wrong === 'to' ? faults.day : faults.address };
  const { from, to } = filter;
  return { filter, fault: from !== undefined && to !== undefined && from > to ? faults.order : undefined };
}

/** The range of log positions that a filter covers. Days are in the community's time zone. */
export function positionRangeOf({ say, position }: Visit, filter: Filter, positionAt: (ms: number) => number) {
  const { from, to, after = 0, before = Infinity } = filter;
  const start = from === undefined ? 0 : positionAt(boundsOfDay(from, say.timeZone).start - 1);
  const end = to === undefined ? position : positionAt(boundsOfDay(to, say.timeZone).end - 1);
  return { after: Math.max(start, Number(after)), upTo: Math.max(0, Math.min(end, Number(before) - 1)) };
}
