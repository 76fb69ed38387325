// Decides on transfers. A lot is offered, and the offer is then accepted, declined, withdrawn or left to lapse. This is
// the only rightful way to hand over a lot.
import { evidenceRejections, holdsRole } from '#community';
import {
  accept,
  decider,
  defined,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Fold,
  type Rejection,
} from '#kernel';
import { bookArrival } from '../handovers/arrival.ts';
import { refusalByHold } from '../holds/on-hold.ts';
import { attemptByAcceptance, denial, denied, deniedOffer, isKeptOut, type Asked } from '../enforcement/denial.ts';
import { actsFor, canHold, isInNameOf, isOutside, takesBack, turnedAwayBy } from './holder.ts';
import type { LapseForbiddenOffer } from '../enforcement/grandfathering.commands.ts';
import type { AcceptOffer, DeclineOffer, LapseOffer, OfferCustody, WithdrawOffer } from './lot.commands.ts';
import type { Entered, LotEvent, Passes } from './lot.events.ts';
import { isEmpty, lotFold, type AnyLotEvent, type HeldLot, type Lot, type OpenOffer } from './lot.ts';
import { measured, Movement, occurred } from '../movements/movement.ts';
import { movementRejections } from '../movements/rejections.ts';
import { custodyRejections as rejections } from '../rejections.ts';
import { changeHands, endsOf, owningMore, passingOn, receiving, type Open } from './receiving.ts';
import type { RequestAnswered } from './request.events.ts';
import { answeredWith, mayAnswer, requestServed } from './request.ts';
import {
  partId,
  type AcceptanceTerms,
  type AnswerContext,
  type OfferContext,
  type OfferTerms,
  type TransferContext,
} from './transfer.context.ts';

const isSoldToItsHolder = (passes: Passes, { custodian, owner, recipient }: TransferContext): boolean =>
  passes === 'ownership-and-custody' && recipient.id === custodian.id && recipient.id !== owner.id;

/**
 * Offering custody takes the holder's authority. Offering ownership takes both the holder's and the owner's, or just
 * the owner's if the holder is the buyer.
 */
function mayOffer(passes: Passes, context: TransferContext): Rejection | undefined {
  const { custodian, owner, membership } = context;
  const actor = { act: context, membership };
  if (!isSoldToItsHolder(passes, context) && !actsFor(custodian, actor, 'transfers'))
    return rejections.NotTheCustodian();
  if (passes === 'ownership-and-custody' && !actsFor(owner, actor, 'transfers')) return rejections.NotTheOwner();
  const concerned = passes === 'custody' ? [custodian] : [custodian, owner];
  return isInNameOf(context, ...concerned) ? undefined : rejections.InAnotherName();
}

/** Any keeper can withdraw a handover that a keeper recorded, since the lot's holder may have no account. */
function mayWithdraw({ from, to, passes, entered }: OpenOffer, context: TransferContext): Rejection | undefined {
  if (entered && holdsRole(context.membership, 'keeper')) return undefined;
  return mayOffer(to === from ? passes : 'custody', context);
}

/** Returns the lot with its open offer, or a rejection if that offer is not the given transfer. */
export function openOffer(lot: Lot, transfer: string): Open | Rejection {
  if (lot.status === 'absent') return rejections.NoSuchLot();
  return lot.offer?.transfer === transfer ? { lot, offer: lot.offer } : rejections.NoSuchOffer();
}

/**
 * Finds an offer that lapsed because of a new protocol. Trying to accept it while it is still forbidden is a siphon
 * attempt.
 */
const forbiddenOffer = (lot: Lot, transfer: string): Open | undefined =>
  lot.status === 'held' && lot.forbidden?.transfer === transfer ? { lot, offer: lot.forbidden } : undefined;

export const isOpen = (found: Open | Rejection): found is Open => 'offer' in found;

function unfitToOffer(
  lot: HeldLot,
  { to, passes, quantity }: OfferTerms,
  context: OfferContext,
): Rejection | undefined {
  const { recipient } = context;
  // An empty lot is allowed if an amount is stated, because that amount may have left before a count found the lot
  // empty.
  if (isEmpty(lot) && !quantity) return movementRejections.LotIsEmpty({ lot: lot.lot });
  if (lot.trust && !lot.trust.ended) return rejections.HeldInTrust({ for: lot.trust.for });
  if (lot.offer) return rejections.AlreadyOffered({ transfer: lot.offer.transfer });
  if (to === lot.custodian && !isSoldToItsHolder(passes, context)) return rejections.OfferedToItsHolder();
  if (!canHold(recipient) && !takesBack(recipient, lot)) return rejections.CannotHold({ party: to });
  return turnedAwayBy(recipient, lot.material) ?? mayAnswer(lot, context);
}

/**
 * Offers a lot, packed or not, or splits off a part and offers that. A command that offers several lots passes a
 * separate `transfer` id for each.
 */
export function decideOffer(
  lot: Lot,
  terms: OfferTerms,
  context: OfferContext,
  transfer = context.newId(),
): Decision<AnyLotEvent> {
  if (lot.status === 'absent') return refuse(rejections.NoSuchLot());
  const forbidden = mayOffer(terms.passes, context);
  return forbidden ? refuse(forbidden) : judgeOffer(lot, terms, context, transfer);
}

/** Like `decideOffer`, but assumes that the actor may make the offer. */
export function judgeOffer(
  lot: HeldLot,
  terms: OfferTerms,
  context: OfferContext,
  transfer: string,
): Decision<AnyLotEvent> {
  const unfit = unfitToOffer(lot, terms, context);
  if (unfit) return refuse(unfit);
  const { to, passes, purpose } = terms;
  const { charter, now } = context;
  const expiresAt = terms.expiresAt === undefined ? undefined : instantOf(msOf(terms.expiresAt));
  if (expiresAt !== undefined && expiresAt <= now) return refuse(rejections.OfferEndsInThePast({ expiresAt }));

  const movement = new Movement(context, [lot], terms.occurredAt);
  const offered = terms.quantity ? movement.takeOut(lot.lot, partId(context, lot.lot), measured(terms.quantity)) : lot;

  const by = denied(
    charter,
    now,
    { ...receiving(offered, passes, context), act: 'offer' },
    ...passingOn(offered, passes, context),
  );
  // A refused offer splits nothing off, so the record names the original lot.
  if (by)
    return refuse(
      denial(by, context.commandId),
      deniedOffer({ ...lot, quantity: offered.quantity }, terms, by, context),
    );
  const { request, towards } = requestServed(offered, terms, context);
  const ends = endsOf(offered, {
    transfer,
    from: lot.custodian,
    owner: lot.owner,
    to,
    passes,
    ...defined({ request, purpose }),
  });
  const data = { ...ends, ...defined({ towards, expiresAt }), ...occurred(terms.occurredAt, now) };
  const onHold = refusalByHold(offered, context);
  return onHold ? refuse(onHold) : accept<AnyLotEvent>(...movement.events, { type: 'CustodyOffered', data });
}

function mayReceive(context: TransferContext): Rejection | undefined {
  const { recipient, membership } = context;
  if (!actsFor(recipient, { act: context, membership }, 'transfers')) return rejections.NotTheRecipient();
  return isInNameOf(context, recipient) ? undefined : rejections.InAnotherName();
}

export function unfitToAccept(
  { lot, offer }: Open,
  { recipient, now, place, unfiled }: AnswerContext,
): Rejection | undefined {
  if (!canHold(recipient) && !takesBack(recipient, lot)) return rejections.CannotHold({ party: recipient.id });
  if (offer.expiresAt !== undefined && now >= offer.expiresAt)
    return rejections.OfferExpired({ expiresAt: offer.expiresAt });
  if (lot.custodian !== offer.from || lot.owner !== offer.owner) return rejections.CustodyHasMoved();
  if (place?.status === 'registered' && isOutside(recipient) && place.party !== recipient.id)
    return movementRejections.NoSuchPlace();
  return unfiled.length > 0
    ? evidenceRejections.EvidenceNotFiled({ missing: unfiled })
    : turnedAwayBy(recipient, lot.material);
}

/**
 * Accepts the amount that arrived, whether or not the lot is packed. The protocols in force now apply, not those at the
 * time of the offer.
 */
export function decideAcceptance(state: Lot, terms: AcceptanceTerms, context: AnswerContext): Decision<AnyLotEvent> {
  const { transfer } = terms;
  const found = openOffer(state, transfer);
  const tried = isOpen(found) ? found : forbiddenOffer(state, transfer);
  if (!tried) return refuse(found as Rejection);
  const unfit = mayReceive(context) ?? unfitToAccept(tried, context);
  if (unfit) return refuse(unfit);
  const {
    offer,
    lot: { lot: id },
  } = tried;
  const { charter, membership, now } = context;

  const movement = new Movement(context, [tried.lot], terms.occurredAt);
  const arrival = isOpen(found)
    ? bookArrival(movement, { lot: id, transfer, refusedLot: partId(context, id) }, terms)
    : undefined;
  const lot = movement.lot(id);

  const seconds = context.seconds.flatMap(({ person, standing }) => (person === context.actor ? [] : [standing]));
  const asked: Asked = { ...receiving(lot, offer.passes, context), act: 'acceptance', taker: membership, seconds };
  const by = denied(charter, now, asked);
  if (by && !isKeptOut(charter, by)) return refuse(denial(by));
  if (by) return refuse(denial(by, context.commandId), attemptByAcceptance(lot, offer, by, context));
  if (!isOpen(found)) return refuse(found);
  const onward = denied(charter, now, ...passingOn(lot, offer.passes, context), ...owningMore(found, arrival, context));
  if (onward) return refuse(denial(onward));

  const entered = unconfirmedBesides(offer.entered, offer.to);
  return changeHands({ lot, offer, terms, asked, before: movement.events, arrival, entered }, context);
}

/**
 * Removes a party that has now answered for itself from the keeper's entry. Undefined if no unconfirmed party remains.
 */
function unconfirmedBesides(entered: Entered | undefined, party: string): Entered | undefined {
  const others = entered?.for.filter((one) => one !== party) ?? [];
  return entered && others.length > 0 ? { by: entered.by, for: others } : undefined;
}

/**
 * A packed lot can only be offered or answered with its container. An unauthorised actor gets the `unauthorised`
 * rejection instead.
 */
export function refusedIfPacked(lot: Lot, forbidden?: Rejection): Decision<never> | undefined {
  if (lot.status === 'absent' || lot.container === undefined) return undefined;
  return refuse(forbidden ?? movementRejections.LotIsPacked({ lot: lot.lot, container: lot.container }));
}

export const offering = decider<AnyLotEvent | RequestAnswered, Lot>()({
  // The cast is safe because the fold ignores unknown events.
  ...(lotFold as Fold<AnyLotEvent | RequestAnswered, Lot>),
  decide: {
    OfferCustody(command: OfferCustody, lot: Lot, context: OfferContext): Decision<AnyLotEvent | RequestAnswered> {
      const forbidden = mayOffer(command.passes, context);
      const decision = refusedIfPacked(lot, forbidden) ?? decideOffer(lot, command, context);
      if (!decision.accepted) return decision;
      const answers = decision.events.flatMap((event) =>
        event.type === 'CustodyOffered' ? answeredWith(event.data, context) : [],
      );
      return { ...decision, events: [...decision.events, ...answers] };
    },
  },
});

export const answering = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    AcceptOffer(command: AcceptOffer, state: Lot, context: AnswerContext): Decision<AnyLotEvent> {
      const packed = isOpen(openOffer(state, command.transfer))
        ? refusedIfPacked(state, mayReceive(context))
        : undefined;
      return packed ?? decideAcceptance(state, command, context);
    },

    DeclineOffer(command: DeclineOffer, state: Lot, context: TransferContext): Decision<LotEvent> {
      const found = openOffer(state, command.transfer);
      if (!isOpen(found)) return refuse(found);
      const forbidden = mayReceive(context);
      if (forbidden) return refuse(forbidden);
      return refusedIfPacked(state) ?? accept({ type: 'OfferDeclined', data: endsOf(found.lot, found.offer) });
    },

    WithdrawOffer(command: WithdrawOffer, state: Lot, context: TransferContext): Decision<LotEvent> {
      const found = openOffer(state, command.transfer);
      if (!isOpen(found)) return refuse(found);
      const forbidden = mayWithdraw(found.offer, context);
      if (forbidden) return refuse(forbidden);
      return refusedIfPacked(state) ?? accept({ type: 'OfferWithdrawn', data: endsOf(found.lot, found.offer) });
    },
  },
});

export const lapsing = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    LapseOffer(command: LapseOffer, state: Lot, { actor, now }: Act): Decision<LotEvent> {
      const found = openOffer(state, command.transfer);
      if (!isOpen(found)) return refuse(found);
      const { lot, offer } = found;
      if (actor !== SYSTEM_ACTOR || offer.expiresAt === undefined || now < offer.expiresAt)
        return refuse(rejections.OnlyTheServiceLapses());
      return accept({ type: 'OfferLapsed', data: endsOf(lot, offer) });
    },

    LapseForbiddenOffer({ transfer, because }: LapseForbiddenOffer, state: Lot, { actor }: Act): Decision<LotEvent> {
      const found = openOffer(state, transfer);
      if (!isOpen(found)) return refuse(found);
      if (actor !== SYSTEM_ACTOR) return refuse(rejections.OnlyTheServiceLapses());
      return accept({ type: 'OfferLapsed', data: { ...endsOf(found.lot, found.offer), because } });
    },
  },
});
