// A field that searches the list on the same page.
import type { Visit } from '../visit.ts';
import { AsOfField } from './as-of-field.tsx';

interface Props {
  readonly visit: Visit;
  readonly label: string;
  /** The list's URL, if it can differ from the current page's. */
  readonly path?: string;
  /** The query parameters to pass on. */
  readonly keeps?: readonly string[];
}

export const searchQueryOf = ({ query }: Visit): string => query['search']?.trim() ?? '';

export function SearchForm({ visit, label, path = visit.path, keeps = [] }: Props) {
  return (
    <form class="find" action={path} role="search">
      <AsOfField visit={visit} />
      {keeps.map((name) => visit.query[name] && <input type="hidden" name={name} value={visit.query[name]} />)}
      <input
        class="f"
        type="search"
        name="search"
        aria-label={label}
        placeholder={label}
        value={searchQueryOf(visit)}
      />
      <button class="btn line">{visit.words.decisions.find}</button>
    </form>
  );
}
