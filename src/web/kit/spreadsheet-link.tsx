import type { Visit } from '../visit.ts';

interface Props {
  readonly visit: Visit;
  /** The list's address in the API. */
  readonly list: string;
  /** Names in the page's query that narrow the list. */
  readonly filters?: readonly string[];
}

/** Downloads every page of a list, with the filters and the moment that the reader has chosen. */
export function SpreadsheetLink({ visit, list, filters = [] }: Props) {
  const chosen = filters
    .map((name): [string, string] => [name, visit.query[name]?.trim() ?? ''])
    .filter(([, value]) => value !== '');
  const query = chosen.length === 0 ? '' : `?${new URLSearchParams(chosen).toString()}`;
  return (
    <p class="foot no-print">
      <a href={visit.to(`${list}.xlsx${query}`)}>{visit.words.readable.spreadsheet}</a>
    </p>
  );
}
