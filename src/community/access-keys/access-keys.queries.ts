// Lists the community's access keys.
import type { Instant } from '#kernel';
import type { ReaderOf, Row } from '#runtime';
import type { accessKeysView } from './access-keys.view.ts';

export type ListedAccessKey = Row<typeof accessKeysView.tables.credential.columns> & { readonly accessKey: string };

/**
 * Oldest first.
 * @param recentUses when this replica last saw each key, which the log knows only to the day; omitted for the past
 */
export const listAccessKeys = (
  tables: ReaderOf<typeof accessKeysView.tables>,
  recentUses?: ReadonlyMap<string, Instant>,
): ListedAccessKey[] =>
  Array.from(tables.credential.scan(), (credential) => {
    const { key: accessKey, since: _, lastUsedAt: logged, ...row } = credential;
    const seen = recentUses?.get(accessKey);
    const lastUsedAt = seen !== undefined && seen > (logged ?? '') ? seen : logged;
    return { accessKey, ...row, lastUsedAt };
  });
