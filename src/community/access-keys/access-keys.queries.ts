// Lists the community's screen links and read keys.
import type { AccessKeyKind, Instant } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { accessKeysView } from './access-keys.view.ts';

export interface ListedAccessKey {
  readonly accessKey: string;
  readonly kind: AccessKeyKind;
  readonly name: string;
  readonly createdBy: string;
  readonly createdAt: Instant;
  readonly lastUsedAt: Instant | null;
}

/**
 * Oldest first.
 * @param recentUses when this replica last saw each key, which the log knows only to the day; omitted for the past
 */
export const listAccessKeys = (
  tables: ReaderOf<typeof accessKeysView.tables>,
  recentUses?: ReadonlyMap<string, Instant>,
): ListedAccessKey[] =>
  Array.from(tables.credential.scan(), ({ key: accessKey, kind, name, createdBy, createdAt, lastUsedAt: logged }) => {
    const seen = recentUses?.get(accessKey);
    const lastUsedAt = seen !== undefined && seen > (logged ?? '') ? seen : logged;
    return { accessKey, kind, name, createdBy, createdAt, lastUsedAt };
  });
