// Finds parties by their present and former names, which are public.
import type { Finder } from '#web/search/finder.ts';
import type { PartyKind, PartyStanding } from '../../directory/party.ts';

export const finder: Finder = {
  parties: ({ people, say, words: { search } }, wanted) =>
    people.party.find(wanted).rows.map((row) => {
      const [formerNames, standing] = [row.formerNames as readonly string[], row.standing as PartyStanding];
      return {
        href: `/parties/${row.key}`,
        title: row.name,
        keywords: formerNames.join(', '),
        describe: () => [
          search.party[row.kind as PartyKind],
          standing !== 'registered' && search.standing[standing],
          formerNames.length > 0 && search.formerly({ names: say.list(formerNames) }),
        ],
      };
    }),
};
