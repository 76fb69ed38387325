// Who may write for the public: the chroniclers, or the stewards while there is no chronicler.
import {
  charter,
  CHARTER_STREAM,
  holdsRole,
  listActiveHolders,
  membership,
  memberStream,
  officeDecider,
  officeStream,
  publicityOf,
  type CommunityTables,
  type LoadNow,
  type Publicity,
} from '#community';
import type { Act, Viewer } from '#kernel';

/** The context that a decider needs before publishing anything. */
export interface WritingRights {
  /** If false, the decider refuses with `NotAChronicler`. */
  readonly mayWrite: boolean;
  readonly publicity: Publicity;
}

/** Loads the actor's right to publish, for a handler's context. Suspended chroniclers do not count. */
export function loadWritingRights(load: LoadNow, { actor }: Pick<Act, 'actor'>): WritingRights {
  const loadMembership = (person: string) => load(membership, memberStream(person));
  const hasChronicler = (): boolean =>
    load(officeDecider, officeStream('chronicler')).some((person) => holdsRole(loadMembership(person), 'chronicler'));
  const own = loadMembership(actor);
  const self = load(charter, CHARTER_STREAM);
  return {
    mayWrite: holdsRole(own, 'chronicler') || (holdsRole(own, 'steward') && !hasChronicler()),
    publicity: publicityOf(self.status === 'absent' ? undefined : self),
  };
}

/** The ids of everybody who may write for the public. */
export function listWriters(people: CommunityTables): string[] {
  const chroniclers = listActiveHolders(people, 'chronicler');
  return chroniclers.length > 0 ? chroniclers : listActiveHolders(people, 'steward');
}

/** Whether the viewer may write for the public. This is the rule of `loadWritingRights`, for pages and queries. */
export const mayWrite = ({ people, viewer }: { readonly people: CommunityTables; readonly viewer: Viewer }): boolean =>
  viewer.roles.includes('chronicler') ||
  (viewer.roles.includes('steward') && listActiveHolders(people, 'chronicler').length === 0);
