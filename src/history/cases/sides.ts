// Who may open a case, and who speaks for a party in it. Members speak for themselves, and representatives for their
// party. Keepers and stewards speak for the community and its facilities.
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
import type { TransferEnds } from '#custody';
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

/** Who has an interest in a handover, a lot or a refusal. */
export interface Stakes {
  /** The giver, receiver, owner, holder or refused party. */
  readonly entitled: readonly PartyId[];
  /** For a handover, the lot's owners before and after it. */
  readonly owners?: readonly PartyId[];
  /** For a load, the member who brought it. */
  readonly bringer?: string | null | undefined;
}

/** The party that brings a complaint, and all parties to the case. */
export interface Standing {
  readonly party: PartyId;
  readonly parties: readonly PartyId[];
  readonly isLoad?: true;
  /** Set if the judges wait only for this party's answer. */
  readonly answeredBy?: PartyId;
}

/** Returns undefined if the viewer may not open a case. The community answers if nobody else would. */
export function findStanding(
  viewer: Viewer,
  { entitled, owners = [], bringer }: Stakes,
  community: PartyId,
  isOurs: IsOurs,
): Standing | undefined {
  const side = findPartySpokenFor(viewer, entitled, isOurs);
  const member = viewer.member ? viewer.person : undefined;
  const hasOpponent = side !== undefined && !entitled.every(isOurs);
  if (member !== undefined && member === bringer && !hasOpponent)
    return { party: member, parties: [member, community], isLoad: true };
  if (side !== undefined)
    return { party: side, parties: entitled.length > 1 ? entitled : [...new Set([...entitled, community])] };
  const answeredBy = owners.some(isOurs) ? entitled.find(isOurs) : undefined;
  if (member === undefined || answeredBy === undefined) return undefined;
  return { party: member, parties: [...entitled, member], answeredBy };
}

export const stakesInHandover = ({
  from,
  owner,
  to,
  passes,
}: Pick<TransferEnds, 'from' | 'owner' | 'to' | 'passes'>): Stakes => ({
  entitled: [...new Set([from, owner, to])],
  owners: passes === 'custody' ? [owner] : [owner, to],
});

/** Everybody who speaks for a party. Empty for an outside party that has no representative with an account. */
export function listSpeakersForParty(id: PartyId, people: CommunityTables, now: Instant): string[] {
  if (people.person.get(id)) return [id];
  const appointed = [...people.representative.scan({ party: id })].filter(({ until }) => until > now);
  const officers = isOurPartyInView(people)(id) ? OFFICERS.flatMap((role) => listActiveHolders(people, role)) : [];
  return [...appointed.map(({ person }) => person), ...officers];
}
