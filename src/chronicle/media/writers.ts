// Who may write for the public: the chroniclers, or the stewards while there is no chronicler.
import {
  charter,
  CHARTER_STREAM,
  holdsRole,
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
  const standingOf = (person: string) => load(membership, memberStream(person));
  const hasChronicler = (): boolean =>
    load(officeDecider, officeStream('chronicler')).some((person) => holdsRole(standingOf(person), 'chronicler'));
  const own = standingOf(actor);
  const self = load(charter, CHARTER_STREAM);
  return {
    mayWrite: holdsRole(own, 'chronicler') || (holdsRole(own, 'steward') && !hasChronicler()),
    publicity: publicityOf(self.status === 'absent' ? undefined : self),
  };
}

const holdersOf = (people: CommunityTables, role: string): string[] =>
  [...people.role.scan({ role })].filter(({ resting }) => !resting).map(({ person }) => person);

/** The ids of everybody who may write for the public. */
export function listWriters(people: CommunityTables): string[] {
  const chroniclers = holdersOf(people, 'chronicler');
  return chroniclers.length > 0 ? chroniclers : holdersOf(people, 'steward');
}

/** The same check for pages and queries, using the community view. Pages call it as `mayWrite(visit)`. */
export const mayWrite = ({ people, viewer }: { readonly people: CommunityTables; readonly viewer: Viewer }): boolean =>
  viewer.roles.includes('chronicler') ||
  (viewer.roles.includes('steward') && holdersOf(people, 'chronicler').length === 0);
