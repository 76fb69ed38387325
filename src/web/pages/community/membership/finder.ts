// Finds people by name.
import { listAppointments } from '#community';
import { toSearchable, type Searchable } from '#engine/kernel/search';
import { describeRoles } from '#web/kit/roles.ts';
import { contains, oncePerSearch, type Candidate, type Finder } from '#web/finder.ts';
import type { Visit } from '#web/visit.ts';

/** The people whose names the reader may see: a list of those that contain all the words, then one for each word. */
export const findPeopleMatching = oncePerSearch(async (visit, { anyOf, limit }): Promise<string[][]> => {
  if (visit.viewer.person === undefined) return [];
  const matchers = [anyOf, ...anyOf.map((word) => [word])].map(
    (words) => (name: Searchable) => words.every((word) => contains(name, word)),
  );
  const found = await visit.listNamedPeople({ matchers, limit, keep: () => true });
  const named = found.map(({ person, name = '' }) => ({ person, terms: toSearchable(name) }));
  return matchers.map((fits) => named.filter(({ terms }) => fits(terms)).map(({ person }) => person));
});

/** Somebody who only represents a party has no page of their own, so the party's page stands in. */
function toCandidates(visit: Visit, person: string): Candidate[] {
  const { people, viewer, now, say, words } = visit;
  const title = visit.name(person);
  const member = people.member.get(person);
  if (!member)
    return listAppointments(people, viewer, person, now).map(({ party }) => ({
      id: `${person} ${party}`,
      href: `/parties/${party}`,
      title,
      describe: () => [words.search.represents({ party: visit.name(party) })],
    }));
  const { status, roles } = member;
  const offices = roles.filter((role) => role !== 'member');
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
    [...new Set((await findPeopleMatching(visit, wanted)).flat())].flatMap((person) => toCandidates(visit, person)),
};
