// A view of who has read confidential information, with one row per person concerned.
import { instantOf, maySee } from '#kernel';
import {
  oneOf,
  temporal,
  toPageOptions,
  view,
  type Page,
  type Read,
  type ReaderOf,
  type RequestedPage,
} from '#runtime';
import type { Somebody } from '../directory/viewer.ts';
import { COMMON_MATTERS, type DisclosedMatter, type DisclosureEvent } from './disclosure.ts';
import type { PersonId } from '../directory/person.ts';

const tables = {
  /**
   * `person` is who the information is about, or null if it concerns everybody. `at` is when the reader first read it
   * that day.
   */
  disclosure: temporal({ reader: 'text', matter: oneOf<DisclosedMatter>(), person: 'text?', at: 'instant' }, [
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

export interface DisclosureQuery extends RequestedPage {
  readonly reader?: PersonId;
  readonly person?: PersonId;
  readonly matter?: DisclosedMatter;
}

/** Newest first. Auditors see all entries. Others see those about themselves or about everybody. */
export function listDisclosures(
  { disclosure: rows }: ReaderOf<typeof tables>,
  viewer: Somebody,
  { after, limit, ...where }: DisclosureQuery,
): Page<Read<typeof tables.disclosure.columns>> {
  const { person = viewer.person, matter } = where;
  const page = { ...toPageOptions({ after, limit }), order: 'newest' } as const;
  if (maySee(viewer, []) || COMMON_MATTERS.some((one) => one === matter)) return rows.find({ ...page, where });
  return person === viewer.person ? rows.find({ ...page, where: { ...where, person } }) : { rows: [] };
}
