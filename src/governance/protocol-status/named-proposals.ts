// Wraps the governance tables for one reader, so that queries return generated titles with the names filled in.
import type { Language } from '#messages';
import { mapRows } from '#runtime';
import type { GovernanceTables } from './protocol-status.queries.ts';
import { regenerateTitles, type NameOf } from '../proposal-state/generated-titles.ts';

export function withNamesInTitles(tables: GovernanceTables, nameOf: NameOf, language?: Language): GovernanceTables {
  return { ...tables, proposal: mapRows(tables.proposal, (row) => regenerateTitles(row, nameOf, language)) };
}
