// When a member leaves or is suspended, the community takes their lots in trust. The lots go back if the membership is
// restored. Ownership does not change unless the owner gives it up.
import { isMemberOrSuspended, isInForce, isMember, type Charter, type Membership, type PartyId } from '#community';
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Recorded,
} from '#kernel';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import type { LotEvent, LotId } from '../lot-state/lot.events.ts';
import { isEmpty, lotFold, type HeldLot, type Lot } from '../lot-state/lot.ts';
import type { CustodyTables } from '../material-custody/material-custody.queries.ts';
import { movementRejections } from '../movements/rejections.ts';
import { custodyRejections as rejections } from '../lot-state/rejections.ts';
import { transferFieldsOf } from '../lots/receiving.ts';
import type { KeepTrust, ListHoldings } from './trust.commands.ts';
import type { GiveUpOwnership } from '../lots/lot.commands.ts';

export const holdingsStream = (person: string): string => `holdings-${person}`;

export interface Holdings {
  /** The lots that the person holds or has been offered, and those held in trust for them. */
  readonly lots: readonly LotId[];
  /** The last lot in this batch, if more remain. */
  readonly next?: LotId;
}

export type HoldingsEvent = Event<'HoldingsListed', Holdings & { readonly person: string; readonly changedAt: number }>;

export const holdingsEvents = describeEvents<HoldingsEvent>({
  HoldingsListed: {
    wire: 'custody.holdings-listed.v1',
    isBookkeeping: true,
    visibility: ({ person }) => ['community', { person }],
  },
});

const trustRejections = defineRejections({
  HoldingsListedAlready: [
    409,
    'this person’s lots have already been listed',
    'The service handles this automatically, so you do not need to do anything.',
  ],
  NotYourLot: [403, 'you can only give up a lot that you own, and only in your own name', 'Check who owns this lot.'],
});

/** The most lots in one event. */
const MAX_LOTS_PER_EVENT = 2_000;

/** Lists the next batch of lots affected by a change in the person's membership, starting after the lot `after`. */
export function listAffectedLots(
  { lot, transfer }: Pick<CustodyTables, 'lot' | 'transfer'>,
  person: string,
  after?: LotId,
): Holdings {
  const lots = new Set<LotId>();
  for (const where of [{ custodian: person }, { inTrustFor: person }])
    for (const { key } of lot.scan(where)) lots.add(key);
  for (const offer of transfer.scan({ to: person, state: 'offered' })) lots.add(offer.lot);
  const left = [...lots].toSorted().filter((one) => after === undefined || one > after);
  const listed = left.slice(0, MAX_LOTS_PER_EVENT);
  const last = listed.at(-1);
  return last !== undefined && listed.length < left.length ? { lots: listed, next: last } : { lots: listed };
}

/**
 * The progress of listing lots for the latest membership change. `upTo` is the last lot listed, and is left out once
 * the list is complete.
 */
type ListingProgress = { readonly changedAt: number; readonly upTo?: LotId };

const holdingsFold: Fold<HoldingsEvent, ListingProgress> = {
  name: 'holdings',
  initial: { changedAt: 0 },
  evolve(state: ListingProgress, { type, data: { changedAt, next } }: Recorded<HoldingsEvent>): ListingProgress {
    if (type !== 'HoldingsListed') return ignoreUnknown(state, type);
    if (changedAt < state.changedAt) return state;
    return next === undefined ? { changedAt } : { changedAt, upTo: next };
  },
};

export const holdingsListingDecider = decider<HoldingsEvent, ListingProgress>()({
  ...holdingsFold,
  decide: {
    ListHoldings(
      { person, changedAt, after }: ListHoldings,
      state: ListingProgress,
      { actor, holdings }: { readonly holdings: Holdings } & Act,
    ): Decision<HoldingsEvent> {
      const isNext =
        after === undefined ? changedAt > state.changedAt : changedAt === state.changedAt && after === state.upTo;
      // The membership has changed again since, and the newer list covers the remaining lots.
      const isSuperseded = changedAt < state.changedAt;
      if (actor !== SYSTEM_ACTOR || !(isNext || isSuperseded)) return refuse(trustRejections.HoldingsListedAlready());
      return accept({
        type: 'HoldingsListed',
        data: { person, changedAt, ...(isSuperseded ? { lots: [] } : holdings) },
      });
    },
  },
});

export interface TrustContext {
  readonly charter: Charter;
  /** The membership of the lot's current or former holder. */
  readonly standing: Membership;
}

const lapseOpenOffer = (lot: HeldLot): readonly LotEvent[] =>
  lot.offer ? [{ type: 'OfferLapsed', data: transferFieldsOf(lot, lot.offer) }] : [];

/** The events that move a lot into or out of trust, to match the person's membership status. */
function trustEventsFor(lot: HeldLot, person: PartyId, standing: Membership, community: PartyId): readonly LotEvent[] {
  const { lot: id, material, owner, custodian, trust: held, offer, overdue } = lot;
  const fields = { lot: id, material, owner, person, community, ...(overdue ? { overdue: true as const } : {}) };
  if (isMember(standing)) {
    return held?.for === person ? [...lapseOpenOffer(lot), { type: 'CustodyReturned', data: fields }] : [];
  }
  const because = isMemberOrSuspended(standing) ? 'suspended' : 'ended';
  if (custodian === person || (held?.for === person && because === 'ended' && !held.ended))
    return [...lapseOpenOffer(lot), { type: 'CustodyEntrusted', data: { ...fields, because } }];
  return offer?.to === person ? lapseOpenOffer(lot) : [];
}

export const trustDecider = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    /** Always records `TrustSettled`, even if the lot needs no change, so that the process knows it is done. */
    KeepTrust(
      { lot: id, person }: KeepTrust,
      lot: Lot,
      { charter, standing, actor }: TrustContext & Act,
    ): Decision<LotEvent> {
      if (lot.status === 'absent' || !isInForce(charter)) return refuse(rejections.NoSuchLot());
      if (actor !== SYSTEM_ACTOR) return refuse(rejections.OnlyTheServiceLapses());
      const { material, owner, custodian } = lot;
      return accept(...trustEventsFor(lot, person, standing, charter.community), {
        type: 'TrustSettled',
        data: { lot: id, material, owner, custodian, person },
      });
    },

    GiveUpOwnership(
      _: GiveUpOwnership,
      lot: Lot,
      { charter, standing, actor, onBehalfOf, now }: TrustContext & Act,
    ): Decision<LotEvent> {
      if (lot.status === 'absent' || !isInForce(charter)) return refuse(rejections.NoSuchLot());
      if (lot.owner !== actor || onBehalfOf !== undefined) return refuse(trustRejections.NotYourLot());
      if (isEmpty(lot)) return refuse(movementRejections.LotIsEmpty({ lot: lot.lot }));
      const onHold = rejectionIfOnHold(lot, { charter, now, actor, membership: standing });
      if (onHold) return refuse(onHold);
      const { lot: id, material, custodian } = lot;
      return accept(...lapseOpenOffer(lot), {
        type: 'OwnershipGivenUp',
        data: { lot: id, material, custodian, person: actor, community: charter.community },
      });
    },
  },
});
