// Wraps the governance tables for one reader, so that queries return generated titles with the names filled in.
import type { Language } from '#messages';
import { mapPage } from '#runtime';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';
import { regenerateTitles, type NameOf } from '../proposal-state/generated-titles.ts';

export function withNamesInTitles(tables: GovernanceTables, nameOf: NameOf, language?: Language): GovernanceTables {
  const { proposal } = tables;
  const withNamedTitle = (row: ProposalRow): ProposalRow => regenerateTitles(row, nameOf, language);
  return {
    ...tables,
    proposal: {
      get(key) {
        const row = proposal.get(key);
        return row && withNamedTitle(row);
      },
      getAt(key, position) {
        const row = proposal.getAt(key, position);
        return row && withNamedTitle(row);
      },
      require: (key) => withNamedTitle(proposal.require(key)),
      list: (options) => mapPage(proposal.list(options), withNamedTitle),
      find: (options) => mapPage(proposal.find(options), withNamedTitle),
      first: (...asked) => proposal.first(...asked).map(withNamedTitle),
      laterThan: (...asked) => proposal.laterThan(...asked).map(withNamedTitle),
      changedAfter: (position) => Iterator.from(proposal.changedAfter(position)).map(withNamedTitle),
      count: (where) => proposal.count(where),
      *scan(where, after) {
        for (const row of proposal.scan(where, after)) yield withNamedTitle(row);
      },
    },
  };
}
