// The search box above a list of people.
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { searchQueryOf } from '#web/kit/find.tsx';
import { Field } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly label: string;
  readonly found: number;
  /** The maximum number of results that the list shows. */
  readonly most: number;
}

export function PeopleSearchForm({ visit, label, found, most }: Props) {
  const words = visit.words.polling.search;
  const search = searchQueryOf(visit);
  return (
    <>
      <form action={visit.path} role="search" class="lookup">
        <AsOfField visit={visit} />
        <Field visit={visit} name="search" type="search" label={label} value={search} autocomplete="off" />
        <button class="btn">{words.find}</button>
      </form>
      {search !== '' && found === 0 && <p role="status">{words.nobody({ typed: search })}</p>}
      {found >= most && <p role="status">{words.tooMany}</p>}
    </>
  );
}
