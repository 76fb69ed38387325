// Who may work on a lot, and when: what every movement is decided with.
import { charter, CHARTER_STREAM, memberStream, membership, type Charter, type Membership } from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { actsFor, isInNameOf, loadHolder, type Holder } from '../lots/holder.ts';
import { lotStream, type LotId } from '../lots/lot.events.ts';
import { lotFold, type HeldLot, type Lot } from '../lots/lot.ts';
import { custodyRejections } from '../rejections.ts';
import { movementRejections } from './rejections.ts';

export interface MovementContext {
  readonly charter: Charter;
  /** The actor's. */
  readonly membership: Membership;
  readonly lots: readonly Lot[];
  /** Owners and custodians of those lots, by PartyId. */
  readonly holders: ReadonlyMap<string, Holder>;
}

/** @param ids of all lots that the act works on, new ones included */
export function loadMovement(ids: readonly LotId[], load: Load, { actor }: Act): MovementContext {
  const rules = load(charter, CHARTER_STREAM);
  const lots = ids.map((id) => load(lotFold, lotStream(id)));
  const parties = new Set(lots.flatMap((lot) => (lot.status === 'held' ? [lot.owner, lot.custodian] : [])));
  const holders = new Map([...parties].map((id) => [id, loadHolder(id, rules, load)]));
  return { charter: rules, membership: load(membership, memberStream(actor)), lots, holders };
}

/** A lot stays as it is while it is offered, packed, or waits for a suspended member. @throws Rejection AlreadyOffered, LotIsPacked, HeldInTrust */
export function assertFree({ lot, offer, container, trust }: HeldLot): void {
  if (offer) throw custodyRejections.AlreadyOffered({ lot, transfer: offer.transfer });
  if (container !== undefined) throw movementRejections.LotIsPacked({ lot, container });
  if (trust && !trust.ended) throw custodyRejections.HeldInTrust({ lot, for: trust.for });
}

/** The lot's custodian, if the actor acts for it and the lot is free. @throws Rejection NotTheCustodian, InAnotherName, and as `assertFree` */
export function assertInHand(lot: HeldLot, context: MovementContext & Act): Holder {
  const custodian = context.holders.get(lot.custodian);
  if (!custodian || !actsFor(custodian, { act: context, membership: context.membership }, 'transfers')) {
    throw custodyRejections.NotTheCustodian({ lot: lot.lot });
  }
  if (!isInNameOf(context, custodian)) throw custodyRejections.InAnotherName();
  assertFree(lot);
  return custodian;
}
