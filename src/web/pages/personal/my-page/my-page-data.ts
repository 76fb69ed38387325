// Loads the data for My page: the reader's membership, parties, delegations, devices and recent actions.
import {
  listActsOfPerson,
  readMember,
  readOwnSuspension,
  type ActShown,
  type ActsTables,
  type CommunityTables,
  type Device,
  type MemberShown,
  type DecryptText,
  type OwnSuspension,
  type Somebody,
} from '#community';
import { listCurrentDelegations, type DelegationShown, type DelegationTables, type SessionTables } from '#governance';
import { listRepresentedParties, type MyParty } from '#personal/my-page';

/** How many recent actions My page shows. The rest are on a separate page. */
const RECENT_ACTS_SHOWN = 3;

export interface MyPageData {
  readonly member: MemberShown | undefined;
  readonly suspension: OwnSuspension | null;
  readonly parties: readonly MyParty[];
  readonly delegations: readonly DelegationShown[];
  readonly acts: readonly ActShown[];
}

export interface MyPageDataTables {
  readonly community: CommunityTables;
  readonly acts: ActsTables;
  readonly delegations: DelegationTables;
  readonly sessions: SessionTables;
}

/**
 * Loads the data for My page. `hasWords` says whether an event type has a label. Events without one are side effects of
 * other actions, and are left out of the recent actions.
 */
export function loadMyPageData(
  tables: MyPageDataTables,
  viewer: Somebody,
  open: DecryptText,
  hasWords: (what: string) => boolean,
): MyPageData {
  const { person } = viewer;
  return {
    member: readMember(tables.community, viewer, open, person),
    suspension: readOwnSuspension(tables.community, person),
    parties: listRepresentedParties(tables, viewer),
    delegations: listCurrentDelegations(tables, person),
    acts: listActsOfPerson(tables.acts, person, { limit: 10 * RECENT_ACTS_SHOWN })
      .rows.filter(({ what }) => hasWords(what))
      .slice(0, RECENT_ACTS_SHOWN),
  };
}

export interface ListedDevice extends Device {
  /** True for the browser that made this request. */
  readonly isThis: boolean;
}

/** Sorts the current device first, then the others from newest to oldest. */
export const listOwnDevices = (devices: readonly Device[], here: string | undefined): ListedDevice[] =>
  devices
    .map((one) => ({ ...one, isThis: one.signIn === here }))
    .toReversed()
    .toSorted((a, b) => Number(b.isThis) - Number(a.isThis));
