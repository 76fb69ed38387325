// Who speaks for a party in a case. Members speak for themselves, and representatives for their party. Keepers and
// stewards speak for the community and its facilities.
import {
  charter,
  CHARTER_STREAM,
  listActiveHolders,
  isOurPartyInView,
  isKnownParty,
  party,
  partyStream,
  type CommunityTables,
  type LoadNow,
  type PartyId,
} from '#community';
import type { Instant, Viewer } from '#kernel';

const OFFICERS = ['keeper', 'steward'] as const;

/** Whether a party is the community or one of its facilities. */
type IsOurs = (party: PartyId) => boolean;

export const isOurPartyInLog =
  (load: LoadNow): IsOurs =>
  (id) => {
    const self = load(charter, CHARTER_STREAM);
    const known = load(party, partyStream(id));
    return isKnownParty(known) ? known.kind === 'facility' : self.status !== 'absent' && self.community === id;
  };

/**
 * The party that the viewer speaks for in a case. Keepers and stewards speak for the community, unless they are a party
 * themselves or represent one.
 */
export function findPartySpokenFor(viewer: Viewer, parties: readonly PartyId[], isOurs: IsOurs): PartyId | undefined {
  const own = parties.filter((one) => one === viewer.person || viewer.parties.includes(one));
  const isOfficer = OFFICERS.some((role) => viewer.roles.includes(role));
  return own.find((one) => !isOurs(one)) ?? own[0] ?? (isOfficer ? parties.find(isOurs) : undefined);
}

/** Everybody who speaks for a party. Empty for an outside party that has no representative with an account. */
export function listSpeakersForParty(id: PartyId, people: CommunityTables, now: Instant): string[] {
  if (people.person.get(id)) return [id];
  const appointed = [...people.representative.scan({ party: id })].filter(({ until }) => until > now);
  const officers = isOurPartyInView(people)(id) ? OFFICERS.flatMap((role) => listActiveHolders(people, role)) : [];
  return [...appointed.map(({ person }) => person), ...officers];
}
