// Holders: whoever can own or hold material, and who may act for them.
import {
  belongs,
  holdsRole,
  isBarred,
  isExternal,
  isKnown,
  isMember,
  isRegistered,
  isRepresentedBy,
  memberStream,
  membership,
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
import type { Act, Instant, Rejection } from '#kernel';
import type { Load } from '#runtime';
import { facilityFold, facilityStream, turnedAway, type Facility } from '../runs/facilities/facility.ts';

/** A party as the log knows it while a command is decided. */
export type Holder =
  | { readonly kind: 'community' | 'member'; readonly id: PartyId }
  | { readonly kind: PartyKind; readonly id: PartyId; readonly party: Party; readonly facility?: Facility }
  /** Expelled: it hands over what it has, and gets nothing. */
  | { readonly kind: 'expelled'; readonly id: PartyId; readonly party: Party }
  /** Was a member: it owns what it owned, and gets nothing but that. */
  | { readonly kind: 'former'; readonly id: PartyId }
  /** Neither the community nor a member nor registered: it can hold nothing. */
  | { readonly kind: 'unknown'; readonly id: PartyId };

/** Who acts, with the standing that the log gives. */
export interface Actor {
  readonly act: Act;
  readonly membership: Membership;
}

export function holderOf(
  id: PartyId,
  community: Charter,
  standing: { readonly party: Party; readonly membership: Membership },
): Holder {
  if (community.status !== 'absent' && community.community === id) return { kind: 'community', id };
  if (isKnown(standing.party) && !isRegistered(standing.party)) return { kind: 'expelled', id, party: standing.party };
  if (isRegistered(standing.party)) return { kind: standing.party.kind, id, party: standing.party };
  if (isMember(standing.membership)) return { kind: 'member', id };
  return belongs(standing.membership) || standing.membership.endedAt === undefined
    ? { kind: 'unknown', id }
    : { kind: 'former', id };
}

export function loadHolder(id: PartyId, community: Charter, load: Load): Holder {
  const holder = holderOf(id, community, {
    party: load(party, partyStream(id)),
    membership: load(membership, memberStream(id)),
  });
  return holder.kind === 'facility' ? { ...holder, facility: load(facilityFold, facilityStream(id)) } : holder;
}

/** A facility receives material only while it is in use, and only what it takes. */
export const turnedAwayBy = (holder: Holder, material: string): Rejection | undefined =>
  holder.kind === 'facility' ? turnedAway(holder.facility ?? {}, material) : undefined;

/** Whether it can get hold of anything. */
export const canHold = ({ kind }: Holder): boolean => kind !== 'unknown' && kind !== 'expelled' && kind !== 'former';

/** Whether somebody who was a member takes home the own lot, as its custodian. */
export const takesBack = (
  { kind, id }: Holder,
  lot: { readonly owner: PartyId; readonly custodian: PartyId },
): boolean => kind === 'former' && lot.owner === id && lot.custodian !== id;

/** Outside of the community: carriers, external parties, and who was a member. Facilities are its own. */
export const isOutside = (holder: Holder): boolean =>
  holder.kind === 'former' || ('party' in holder && isExternal(holder.party));

/**
 * A member acts for itself; for the community its keepers do, as they move its material; for a registered party its
 * representatives, in scope and term.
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

/** The same, and the community's keepers also handle the material of its own facilities. */
export const actsFor = (holder: Holder, actor: Actor, scope: Scope): boolean =>
  speaksFor(holder, actor, scope) ||
  (holder.kind === 'facility' && scope === 'transfers' && holdsRole(actor.membership, 'keeper'));

/** An outside party that nobody represents in handovers. It cannot answer an offer, so a keeper enters its handovers. */
export const isUnrepresented = (holder: Holder, now: Instant): boolean =>
  'party' in holder &&
  isExternal(holder.party) &&
  !representativesOf(holder.party, now).some((person) => isRepresentedBy(holder.party, person, now, 'transfers'));

/** An act done in a party's name is about that party. */
export const isInNameOf = ({ onBehalfOf }: Act, ...holders: readonly Holder[]): boolean =>
  onBehalfOf === undefined || holders.some(({ id }) => id === onBehalfOf);
