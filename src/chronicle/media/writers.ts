// Who may write for the public: the chroniclers, or the stewards while there is no chronicler.
import {
  charter,
  CHARTER_STREAM,
  holdsRole,
  membership,
  memberStream,
  office,
  officeStream,
  publicityOf,
  type CommunityTables,
  type LoadNow,
  type Publicity,
} from '#community';
import type { Act, Viewer } from '#kernel';

/** What a decision about something public needs to know. */
export interface Writing {
  /** If not, refuse with `NotAChronicler`. */
  readonly mayWrite: boolean;
  readonly publicity: Publicity;
}

/** For a handler's context. A suspended chronicler does not count. */
export function writingOf(load: LoadNow, { actor }: Pick<Act, 'actor'>): Writing {
  const standingOf = (person: string) => load(membership, memberStream(person));
  const hasChronicler = (): boolean =>
    load(office, officeStream('chronicler')).some((person) => holdsRole(standingOf(person), 'chronicler'));
  const own = standingOf(actor);
  const self = load(charter, CHARTER_STREAM);
  return {
    mayWrite: holdsRole(own, 'chronicler') || (holdsRole(own, 'steward') && !hasChronicler()),
    publicity: publicityOf(self.status === 'absent' ? undefined : self),
  };
}

const holdersOf = (people: CommunityTables, role: string): string[] =>
  [...people.role.scan({ role })].filter(({ resting }) => !resting).map(({ person }) => person);

/** The PersonIds of everybody who may write. */
export function writersIn(people: CommunityTables): string[] {
  const chroniclers = holdersOf(people, 'chronicler');
  return chroniclers.length > 0 ? chroniclers : holdersOf(people, 'steward');
}

/** For pages and reads: `mayWrite(visit)`. */
export const mayWrite = ({ people, viewer }: { readonly people: CommunityTables; readonly viewer: Viewer }): boolean =>
  viewer.roles.includes('chronicler') ||
  (viewer.roles.includes('steward') && holdersOf(people, 'chronicler').length === 0);
