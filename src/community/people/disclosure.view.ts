// Who has read what, as each person finds it.
import { instantOf, maySee } from '#kernel';
import { temporal, view, type Page, type Read, type ReaderOf } from '#runtime';
import { paging, type PageOf } from '../directory/visible-page.ts';
import type { Somebody } from '../directory/viewer.ts';
import { COMMON_MATTERS, type DisclosedMatter, type DisclosureEvent } from './disclosure.ts';
import type { PersonId } from './person.ts';

const tables = {
  /** `person`: whose it is; null where it is everybody's. `at`: when it was read first on that day. */
  disclosure: temporal({ reader: 'text', matter: 'text', person: 'text?', at: 'instant' }, [
    ['reader'],
    ['matter'],
    ['person'],
  ]),
};

export const disclosuresView = view<DisclosureEvent>()({
  name: 'disclosures',
  version: 1,
  tables,
  project: {
    MatterDisclosed({ data: { reader, matter, persons }, position, time }, rows) {
      for (const person of persons.length === 0 ? [null] : persons)
        rows.disclosure.open(`${position} ${person ?? 'everybody'}`, { reader, matter, person, at: instantOf(time) });
    },
  },
});

export interface DisclosuresAsked extends PageOf {
  readonly reader?: PersonId;
  readonly person?: PersonId;
  readonly matter?: DisclosedMatter;
}

/** Newest first: all of them for auditors, for others what was their own or everybody's. */
export function disclosuresShown(
  { disclosure: rows }: ReaderOf<typeof tables>,
  viewer: Somebody,
  { after, limit, ...where }: DisclosuresAsked,
): Page<Read<typeof tables.disclosure.columns>> {
  const { person = viewer.person, matter } = where;
  const page = { ...paging({ after, limit }), order: 'newest' } as const;
  if (maySee(viewer, []) || COMMON_MATTERS.some((one) => one === matter)) return rows.find({ ...page, where });
  return person === viewer.person ? rows.find({ ...page, where: { ...where, person } }) : { rows: [] };
}
