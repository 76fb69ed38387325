// My page in the browser, as plain data: who I am here, how I am reached, what I am signed in with, who acts for me, and what I did last.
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

/** Acts on the page; the list behind it has the rest. */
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

/** `hasWords`: of an act: what follows from others by itself has none. */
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
  /** The browser that asks. */
  readonly isThis: boolean;
}

/** The one that asks first, then the newest. */
export const devicesSeen = (devices: readonly Device[], here: string | undefined): DeviceSeen[] =>
  devices
    .map((one) => ({ ...one, isThis: one.signIn === here }))
    .toReversed()
    .toSorted((a, b) => Number(b.isThis) - Number(a.isThis));
