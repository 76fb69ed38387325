import { readCommunity, relinkingOf, type CommunityTables } from '#community';
import type { AddressedNotice } from '../../notices/index.ts';
import type { AlertOwed } from '../alert.ts';

/** Warns a person's old devices that a new one will replace them. Undefined once that was stopped or has happened. */
export function addressRelinking({ subject, facts }: AlertOwed, tables: CommunityTables): AddressedNotice | undefined {
  const at = relinkingOf(tables, subject)?.effectiveAt;
  if (!at || at !== facts?.['until']) return undefined;
  return { persons: [subject], facts: { title: readCommunity(tables)?.name ?? '', path: '/', at } };
}
