import type { CustodyTables } from '#custody';
import type { Visit } from '#web/visit.ts';
import { visiblePlaces } from '../heaps/possible-changes.ts';

/** The places that the reader may see, as options for a select. Those that belong to `party` come first. */
export const placeOptions = (
  visit: Visit,
  tables: CustodyTables,
  party?: string,
): (readonly [id: string, name: string])[] =>
  visiblePlaces(visit, tables)
    .toSorted((a, b) => Number(b.party === party) - Number(a.party === party))
    .map(({ key, name }) => [key, name]);
