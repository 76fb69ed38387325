import type { Visit } from '../visit.ts';

interface Props {
  readonly visit: Visit;
  /** The list's address in the API. */
  readonly list: string;
  /** The names of the page's query parameters that filter the list. */
  readonly filters?: readonly string[];
  /** Filters that the page applies by itself. */
  readonly always?: Readonly<Record<string, string>>;
}

/** Links to the whole list as a spreadsheet, keeping the reader's filters and chosen point in time. */
export function SpreadsheetLink({ visit, list, filters = [], always = {} }: Props) {
  if (visit.phone?.active) return null;
  const chosen = filters
    .map((name): [string, string] => [name, visit.query[name]?.trim() ?? ''])
    .filter(([, value]) => value !== '')
    .concat(Object.entries(always));
  const query = chosen.length === 0 ? '' : `?${new URLSearchParams(chosen).toString()}`;
  return (
    <p class="foot no-print">
      <a href={visit.to(`${list}.xlsx${query}`)}>{visit.words.readable.spreadsheet}</a>
    </p>
  );
}
