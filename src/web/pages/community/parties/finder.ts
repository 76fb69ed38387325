// Finds parties by the present and former names that the reader may see.
import type { Finder } from '#web/finder.ts';

export const finder: Finder = {
  parties: ({ people, say, words: { search } }, wanted) =>
    people.party.find(wanted).rows.map(({ key, name, kind, standing, formerNames }) => ({
      href: `/parties/${key}`,
      title: name,
      keywords: formerNames.join(', '),
      describe: () => [
        search.party[kind],
        standing !== 'registered' && search.standing[standing],
        formerNames.length > 0 && search.formerly({ names: say.list(formerNames) }),
      ],
    })),
};
