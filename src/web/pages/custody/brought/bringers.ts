// The members who bring loads, as the yard and the tables name them.
import { findLotUnchecked, followMerges, type CustodyTables } from '#custody';
import { findPeople } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { broughtView } from '#custody/brought/brought.view.ts';

/** Any other member can be named on the load's page, and is then among the recent ones. */
const MAX_IN_YARD = 500;

export const nameBringer = (visit: Visit, id: string): string => visit.nameNotingIfLeft(id, visit.capitalisedName(id));

/** The lot that has a load's material now. */
export function findHeapOf(custody: CustodyTables, load: string) {
  const lot = findLotUnchecked(custody, load);
  return lot && followMerges(custody, lot);
}

const belongs = (row?: { readonly status: string }): boolean => row?.status === 'member' || row?.status === 'suspended';

export async function loadYardBringers(visit: Visit, custody: CustodyTables) {
  const { bringer, latest } = await visit.read(broughtView);
  const named = [...bringer.scan()].toSorted((a, b) => b.since - a.since).map(({ key }) => key);
  const recent = new Set(named.filter((id) => belongs(visit.people.member.get(id))).slice(0, MAX_IN_YARD));
  const others = await findPeople(
    visit,
    undefined,
    (row) => belongs(row) && !recent.has(row.key),
    MAX_IN_YARD - recent.size,
  );
  const isOwn = ({ by }: { readonly by: string }) => Number(by === visit.viewer.person);
  return {
    members: [...Array.from(recent, (id) => ({ id, name: visit.capitalisedName(id) })), ...others],
    memberHeaps: [...latest.scan()]
      .toSorted((a, b) => isOwn(b) - isOwn(a) || b.since - a.since)
      .flatMap(({ lot }) => findHeapOf(custody, lot)?.key ?? []),
    namesMembers: named.length > 0,
  };
}
