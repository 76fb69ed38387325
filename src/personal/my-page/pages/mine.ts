// Loads the data for My page: the reader's membership, parties, delegations, devices and recent actions.
import {
  actsOf,
  memberShown,
  ownSuspension,
  relinkingOf,
  type ActShown,
  type ActsTables,
  type CommunityTables,
  type Device,
  type MemberShown,
  type Open,
  type OwnSuspension,
  type RelinkingShown,
  type Somebody,
} from '#community';
import { delegationsOf, type DelegationShown, type DelegationTables } from '#governance';
import { myParties, type MyParty } from '../index.ts';

/** How many recent actions My page shows. The rest are on a separate page. */
const LAST = 8;

export interface Mine {
  readonly member: MemberShown | undefined;
  readonly suspension: OwnSuspension | null;
  readonly relinking: RelinkingShown | null;
  readonly parties: readonly MyParty[];
  readonly delegations: readonly DelegationShown[];
  readonly acts: readonly ActShown[];
}

export interface MineTables {
  readonly community: CommunityTables;
  readonly acts: ActsTables;
  readonly delegations: DelegationTables;
}

/**
 * `hasWords` says whether an event type has a label. Events that follow automatically from others have none, and are
 * left out.
 */
export function mineIn(tables: MineTables, viewer: Somebody, open: Open, hasWords: (what: string) => boolean): Mine {
  const { person } = viewer;
  return {
    member: memberShown(tables.community, viewer, open, person),
    suspension: ownSuspension(tables.community, person),
    relinking: relinkingOf(tables.community, person),
    parties: myParties(tables, viewer),
    delegations: delegationsOf(tables.delegations, person, { limit: 100 }).rows,
    acts: actsOf(tables.acts, person, { limit: 5 * LAST })
      .rows.filter(({ what }) => hasWords(what))
      .slice(0, LAST),
  };
}

export interface DeviceSeen extends Device {
  /** True for the browser that made this request. */
  readonly isThis: boolean;
}

/** Sorts the current device first, then the others from newest to oldest. */
export const devicesSeen = (devices: readonly Device[], here: string | undefined): DeviceSeen[] =>
  devices
    .map((one) => ({ ...one, isThis: one.signIn === here }))
    .toReversed()
    .toSorted((a, b) => Number(b.isThis) - Number(a.isThis));
