// Places to choose from in a form.
import type { CustodyTables } from '../../custody/index.ts';
import type { Visit } from '../visit.ts';

/** Members see every place, and others their own. Those of `party` come first. */
export function placeOptions({ viewer, say }: Visit, { place }: CustodyTables, party?: string): (readonly [id: string, name: string])[] {
  const rows = viewer.member ? [...place.scan()] : viewer.parties.flatMap((own) => [...place.scan({ party: own })]);
  return rows
    .toSorted((a, b) => Number(b.party === party) - Number(a.party === party) || a.name.localeCompare(b.name, say.language))
    .map(({ key, name }) => [key, name]);
}
