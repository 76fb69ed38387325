// Who can be named as having brought a load.
import { loadImportEntry, membership, memberStream, isMemberOrSuspended } from '#community';
import type { Load } from '#runtime';

/** Former members count, because an entry or a correction can arrive after they have left. */
export async function wasEverMember(person: string | undefined, load: Load): Promise<boolean> {
  if (person === undefined) return false;
  const standing = load(membership, memberStream(person));
  return (
    isMemberOrSuspended(standing) ||
    standing.endedAt !== undefined ||
    (await loadImportEntry(person, load)) !== undefined
  );
}
