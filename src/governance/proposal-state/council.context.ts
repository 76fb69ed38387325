// Loads what the checks in council.ts need, and who sits on the council.
import { isExternal, loadRoleHolders, memberStream, membership, party, partyStream } from '#community';
import { isUuid, type Instant } from '#kernel';
import type { Load } from '#runtime';
import { isInOffice } from './council.ts';

/** A share can go to a purpose, which is no party. */
export const createExternalCheck =
  (load: Load) =>
  (id: string): boolean =>
    isUuid(id) && isExternal(load(party, partyStream(id)));

/** The stewards, without one whose term has run out and who only stays on until there is a successor. */
export const loadCouncillors = (load: Load, now: Instant): readonly string[] =>
  loadRoleHolders('steward', load)
    .filter((person) => isInOffice(load(membership, memberStream(person)), now))
    .toSorted();
