// What the pages of lists by day share: the period that they show, and the way back to the whole list.
import { parsePeriod } from '#http';
import type { Period } from '#kernel';
import type { ComponentChildren } from 'preact';
import type { Visit } from '#web/visit.ts';

export const PERIOD_FILTERS = ['from', 'to'] as const;

export const requestedPeriod = ({ query, say }: Visit): Period | undefined =>
  parsePeriod({ from: query['from'], to: query['to'] }, say.timeZone);

/** The filters that the reader gave, to carry over to the next page. */
export const givenFilters = ({ query }: Visit, names: readonly string[]) =>
  Object.fromEntries(names.flatMap((name) => (query[name] ? [[name, query[name]]] : [])));

/** A headline's second line: what the list is about and, if it is filtered, a link to all of it. */
export function AboutList(props: {
  readonly visit: Visit;
  readonly filters: readonly string[];
  readonly children?: ComponentChildren;
}) {
  const { visit, filters, children } = props;
  const isFiltered = filters.some((name) => visit.query[name]);
  return (
    <>
      {children} {isFiltered && <a href={visit.to(visit.path)}>{visit.words.defence.wholeList}</a>}
    </>
  );
}
