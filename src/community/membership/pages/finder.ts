// Finds people by name.
import { listAppointments } from '#community';
import type { Role } from '#kernel';
import { describeRoles } from '#web/kit/roles.ts';
import type { Candidate, Finder, Wanted } from '#web/search/finder.ts';
import type { Visit } from '#web/visit.ts';
import type { MembershipState } from '../membership.ts';

/** The people whose names the reader may see: those that contain all the words, then those that contain any. */
export async function findPeopleMatching(visit: Visit, { anyOf, limit }: Wanted): Promise<string[]> {
  if (visit.viewer.person === undefined) return [];
  const searches = new Set([anyOf.map(([first]) => first).join(' '), ...anyOf.flat()]);
  const found = await Promise.all(
    [...searches].map((search) => visit.listNamedPeople({ search, limit, keep: () => true })),
  );
  return [...new Set(found.flat().map(({ person }) => person))];
}

/** Somebody who only represents a party has no page of their own, so the party's page stands in. */
function toCandidates(visit: Visit, person: string): Candidate[] {
  const { people, viewer, now, say, words } = visit;
  const [title, member] = [visit.name(person), people.member.get(person)];
  if (!member)
    return listAppointments(people, viewer, person, now).map(({ party }) => ({
      id: `${person} ${party}`,
      href: `/parties/${party}`,
      title,
      describe: () => [words.search.represents({ party: visit.name(party) })],
    }));
  const status = member.status as MembershipState;
  const offices = (member.roles as readonly Role[]).filter((role) => role !== 'member');
  const describe = () =>
    status === 'member'
      ? [
          words.search.memberSince({ day: say.day(member.admittedAt ?? now) }),
          offices.length > 0 && describeRoles(visit, offices).roles,
        ]
      : [words.search.person[status]];
  return [{ href: `/members/${person}`, title, describe }];
}

export const finder: Finder = {
  people: async (visit, wanted) =>
    (await findPeopleMatching(visit, wanted)).flatMap((person) => toCandidates(visit, person)),
};
