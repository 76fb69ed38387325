// A holder is any party that can own or hold material. This file also decides who may act for one.
import {
  holdsRole,
  isBarred,
  isExternal,
  isKnownParty,
  isMember,
  isMemberOrSuspended,
  isRegistered,
  isRepresentedBy,
  membership,
  memberStream,
  party,
  partyStream,
  representativesOf,
  type Charter,
  type Membership,
  type Party,
  type PartyId,
  type PartyKind,
  type Scope,
} from '#community';
import { defined, type Act, type Instant, type Rejection } from '#kernel';
import type { Load } from '#runtime';
import { facilityFold, facilityStream, whyFacilityCannotTake, type Facility } from './facility.ts';
import type { Passes } from './lot.events.ts';
import { custodyRejections } from './rejections.ts';

/** A party's current status, as loaded for deciding a command. */
export type Holder =
  | { readonly kind: 'community' | 'member'; readonly id: PartyId }
  | { readonly kind: PartyKind; readonly id: PartyId; readonly party: Party; readonly facility?: Facility }
  /** An expelled party may hand over what it has, but may receive nothing. */
  | { readonly kind: 'expelled'; readonly id: PartyId; readonly party: Party }
  /** A former member keeps their property, and may receive only lots that they already own. */
  | { readonly kind: 'former'; readonly id: PartyId }
  /** The id is not the community, a member or a registered party, so it can hold nothing. */
  | { readonly kind: 'unknown'; readonly id: PartyId };

/** The community and its facilities. Members act for themselves, so they do not count. */
export const isOurs = ({ kind }: Holder): boolean => kind === 'community' || kind === 'facility';

/** The person who sends a command, with their membership. */
export interface Actor {
  readonly act: Act;
  readonly membership: Membership;
}

export function classifyHolder(
  id: PartyId,
  community: Charter,
  standing: { readonly party: Party; readonly membership: Membership },
): Holder {
  if (community.status !== 'absent' && community.community === id) return { kind: 'community', id };
  if (isKnownParty(standing.party) && !isRegistered(standing.party))
    return { kind: 'expelled', id, party: standing.party };
  if (isRegistered(standing.party)) return { kind: standing.party.kind, id, party: standing.party };
  if (isMember(standing.membership)) return { kind: 'member', id };
  return isMemberOrSuspended(standing.membership) || standing.membership.endedAt === undefined
    ? { kind: 'unknown', id }
    : { kind: 'former', id };
}

export function loadHolder(id: PartyId, community: Charter, load: Load): Holder {
  const holder = classifyHolder(id, community, {
    party: load(party, partyStream(id)),
    membership: load(membership, memberStream(id)),
  });
  return holder.kind === 'facility' ? { ...holder, facility: load(facilityFold, facilityStream(id)) } : holder;
}

/** The rejection if the holder is a facility that is not in use or does not take this material. */
export const whyHolderCannotTake = (holder: Holder, material: string): Rejection | undefined =>
  holder.kind === 'facility' ? whyFacilityCannotTake(holder.facility ?? {}, material) : undefined;

/** Whether the holder may receive material at all. */
export const canHold = ({ kind }: Holder): boolean => kind !== 'unknown' && kind !== 'expelled' && kind !== 'former';

/** The vote that expelled the holder, and when it took effect. */
export function findExpulsion(holder: Holder): { readonly proposal: string; readonly at: Instant } | undefined {
  if (!('party' in holder) || !isKnownParty(holder.party)) return undefined;
  const { expelledBy: proposal, expelledAt: at } = holder.party;
  return proposal && at ? { proposal, at } : undefined;
}

/** The rejection for a holder that may receive nothing. For an expelled party, it names the vote. */
export function cannotHold(holder: Holder): Rejection {
  const proposal = findExpulsion(holder)?.proposal;
  return custodyRejections.CannotHold({ party: holder.id, ...defined({ proposal }) });
}

/** Whether a former member is taking back a lot that they own and somebody else holds. */
export const isReclaimingOwnLot = (
  { kind, id }: Holder,
  lot: { readonly owner: PartyId; readonly custodian: PartyId },
): boolean => kind === 'former' && lot.owner === id && lot.custodian !== id;

/** Carriers, external parties and former members are outside the community. Its facilities are inside. */
export const isOutside = (holder: Holder): boolean =>
  holder.kind === 'former' || ('party' in holder && isExternal(holder.party));

/** Whether a handover gives away or sells what the community or one of its facilities owns. Rations count these. */
export const isTakenFromCommunity = (owner: Holder, passes: Passes): boolean =>
  passes !== 'custody' && (owner.kind === 'community' || ('party' in owner && !isOutside(owner)));

/**
 * Whether the actor represents the holder. Members represent themselves, and keepers represent the community. A
 * registered party's representatives count only within the scope and term of their appointment.
 */
export function speaksFor(holder: Holder, { act, membership: standing }: Actor, scope: Scope): boolean {
  switch (holder.kind) {
    case 'community':
      return holdsRole(standing, 'keeper');
    case 'member':
    case 'former':
      return holder.id === act.actor;
    case 'unknown':
      return false;
    default:
      if (isBarred(standing) && !isExternal(holder.party)) return false;
      return isRepresentedBy(holder.party, act.actor, act.now, scope);
  }
}

/** Like `speaksFor`, but keepers may also handle transfers for the community's facilities. */
export const actsFor = (holder: Holder, actor: Actor, scope: Scope): boolean =>
  speaksFor(holder, actor, scope) ||
  (holder.kind === 'facility' && scope === 'transfers' && holdsRole(actor.membership, 'keeper'));

/**
 * Whether the holder is an outside party with no representative for transfers. It cannot answer offers, so a keeper
 * records its handovers.
 */
export const isUnrepresented = (holder: Holder, now: Instant): boolean =>
  'party' in holder &&
  isExternal(holder.party) &&
  !representativesOf(holder.party, now).some((person) => isRepresentedBy(holder.party, person, now, 'transfers'));

/** If the command is sent on behalf of a party, that party must be one of the given holders. */
export const isInNameOf = ({ onBehalfOf }: Act, ...holders: readonly Holder[]): boolean =>
  onBehalfOf === undefined || holders.some(({ id }) => id === onBehalfOf);
