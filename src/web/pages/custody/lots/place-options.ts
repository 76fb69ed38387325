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

/** The place is part of the handover's signed entry, which its giver and owner can read. Says so if they are outsiders. */
export function describeWhoSeesPlace(
  visit: Visit,
  { from, owner, to }: { readonly from: string; readonly owner: string; readonly to?: string },
): string | undefined {
  const outsiders = [...new Set([from, owner])].flatMap((id) => {
    const party = visit.people.party.get(id);
    return party && party.kind !== 'facility' && id !== to ? party.name : [];
  });
  if (outsiders.length === 0) return undefined;
  return visit.words.materials.answer.placeIsShown({ outsiders: visit.say.list(outsiders) });
}
