// Decides on transfers. A lot is offered, and the offer is then accepted, declined, withdrawn or left to lapse. This is
// the only rightful way to hand over a lot.
import { evidenceRejections, holdsRole, type Membership } from '#community';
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
import { shortfallOf } from '../lot-state/quantities.ts';
import { bookArrival } from './arrival.ts';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import {
  siphonAttemptByAcceptance,
  toRejection,
  checkTransfer,
  refuseOffer,
  isPartyBarred,
  type TransferCheck,
} from '../enforcement/check-transfer.ts';
import { loanOfferedBy, whyLotCannotBeLent } from '../loans/loan.ts';
import { putBack } from '../loans/putting-back.ts';
import {
  actsFor,
  canHold,
  cannotHold,
  isInNameOf,
  isOurs,
  isOutside,
  isReclaimingOwnLot,
  whyHolderCannotTake,
  findExpulsion,
} from '../lot-state/holder.ts';
import type { LapseForbiddenOffer } from '../impact/grandfathering.commands.ts';
import type { AcceptOffer, DeclineOffer, LapseOffer, OfferCustody, WithdrawOffer } from './lot.commands.ts';
import type { KeeperEntry, LotEvent, Passes } from '../lot-state/lot.events.ts';
import { isEmpty, lotFold, type AnyLotEvent, type HeldLot, type Lot, type OpenOffer } from '../lot-state/lot.ts';
import { requireValidQuantity, Movement, occurredAtField } from '../movements/movement.ts';
import { movementRejections } from '../movements/rejections.ts';
import { custodyRejections as rejections } from '../lot-state/rejections.ts';
import {
  completeHandover,
  transferFieldsOf,
  buildSurplusChecks,
  buildOnwardTransferChecks,
  buildRecipientCheck,
  type LotWithOffer,
} from './receiving.ts';
import type { RequestAnswered } from '../lot-state/request.events.ts';
import { withRequestAnswers, whyCannotAnswerRequest, linkOfferToRequest } from './request.ts';
import {
  splitPartId,
  type AcceptanceTerms,
  type AnswerContext,
  type OfferContext,
  type OfferTerms,
  type TransferContext,
} from './transfer.context.ts';

const isSoldToItsHolder = (passes: Passes, { custodian, owner, recipient }: TransferContext): boolean =>
  passes === 'ownership-and-custody' && recipient.id === custodian.id && recipient.id !== owner.id;

/**
 * To offer custody, the actor must act for the holder. To offer ownership, the actor must act for both the holder and
 * the owner, or only for the owner if the holder is the buyer.
 */
function whyActorCannotOffer(passes: Passes, context: TransferContext): Rejection | undefined {
  const { custodian, owner, membership } = context;
  const actor = { act: context, membership };
  if (!isSoldToItsHolder(passes, context) && !actsFor(custodian, actor, 'transfers'))
    return rejections.NotTheCustodian();
  if (passes === 'ownership-and-custody' && !actsFor(owner, actor, 'transfers')) return rejections.NotTheOwner();
  const givers = passes === 'custody' ? [custodian] : [custodian, owner];
  return isInNameOf(context, ...givers) ? undefined : rejections.InAnotherName();
}

/** Any keeper can withdraw a handover that a keeper recorded, since the lot's holder may have no account. */
function whyActorCannotWithdraw(
  { from, to, passes, entered }: OpenOffer,
  context: TransferContext,
): Rejection | undefined {
  if (entered && holdsRole(context.membership, 'keeper')) return undefined;
  return whyActorCannotOffer(to === from ? passes : 'custody', context);
}

/** Returns the lot with its open offer, or a rejection if that offer is not the given transfer. */
export function findOpenOffer(lot: Lot, transfer: string): LotWithOffer | Rejection {
  if (lot.status === 'absent') return rejections.NoSuchLot();
  return lot.offer?.transfer === transfer ? { lot, offer: lot.offer } : rejections.NoSuchOffer();
}

/**
 * Finds an offer that lapsed because of a new protocol. Trying to accept it while it is still forbidden is a siphon
 * attempt.
 */
const findForbiddenOffer = (lot: Lot, transfer: string): LotWithOffer | undefined =>
  lot.status === 'held' && lot.forbidden?.transfer === transfer ? { lot, offer: lot.forbidden } : undefined;

export const isOpenOffer = (found: LotWithOffer | Rejection): found is LotWithOffer => 'offer' in found;

export const isSaleConfirmed = ({ saleNeeds = [] }: OpenOffer, seconds: readonly Membership[]): boolean =>
  saleNeeds.every((role) => seconds.some((second) => holdsRole(second, role)));

function whyLotCannotBeOffered(
  lot: HeldLot,
  { to, passes, quantity }: OfferTerms,
  context: OfferContext,
): Rejection | undefined {
  const { recipient, isLoanReturn } = context;
  // An empty lot can be offered if the offer gives an amount. The offer may be backdated to before the count that found
  // the lot empty.
  if (isEmpty(lot) && !quantity) return movementRejections.LotIsEmpty({ lot: lot.lot });
  // A loan can come back while the community holds it in trust for the borrower, even if the community is the lender.
  if (lot.trust && !lot.trust.ended && !isLoanReturn) return rejections.HeldInTrust({ for: lot.trust.for });
  if (lot.offer) return rejections.AlreadyOffered({ transfer: lot.offer.transfer });
  if (to === lot.custodian && !isSoldToItsHolder(passes, context) && !isLoanReturn)
    return rejections.OfferedToItsHolder();
  const overridesExpulsion = context.reported && findExpulsion(recipient);
  if (!canHold(recipient) && !isReclaimingOwnLot(recipient, lot) && !overridesExpulsion) return cannotHold(recipient);
  return whyHolderCannotTake(recipient, lot.material) ?? whyCannotAnswerRequest(lot, context);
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
  const unauthorised = whyActorCannotOffer(terms.passes, context);
  return unauthorised ? refuse(unauthorised) : decideAuthorisedOffer(lot, terms, context, transfer);
}

/**
 * Such a lot stays behind when a stated amount empties it, so that older slips can still be entered on it. It need not
 * look like a heap yet: its other loads may not have been typed.
 */
function mayGetEarlierLoads({ model, quantity, loan }: HeldLot, { owner, custodian }: TransferContext): boolean {
  const isOneThing = model === 'identity-preserved' || (quantity.unit === 'H87' && quantity.amount === '1');
  return isOurs(owner) && isOurs(custodian) && !loan && !isOneThing;
}

/** Like `decideOffer`, but assumes that the actor may make the offer. */
export function decideAuthorisedOffer(
  lot: HeldLot,
  terms: OfferTerms,
  context: OfferContext,
  transfer: string,
): Decision<AnyLotEvent> {
  const rejection = whyLotCannotBeOffered(lot, terms, context) ?? whyLotCannotBeLent(lot, terms, context);
  if (rejection) return refuse(rejection);
  const { to, passes, purpose } = terms;
  const { charter, now } = context;
  const expiresAt = terms.expiresAt === undefined ? undefined : instantOf(msOf(terms.expiresAt));
  if (expiresAt !== undefined && expiresAt <= now) return refuse(rejections.OfferEndsInThePast({ expiresAt }));

  const holders = new Map([[lot.custodian, context.custodian]]);
  const movement = new Movement({ ...context, holders }, [lot], terms.occurredAt);
  const loan = loanOfferedBy(lot, terms, charter);
  const staysBehind = !loan && mayGetEarlierLoads(lot, context);
  const offered = terms.quantity
    ? movement.takeOut(lot.lot, splitPartId(context, lot.lot), requireValidQuantity(terms.quantity), staysBehind)
    : lot;
  movement.assertInLotThen(offered.lot);

  const violations = checkTransfer(
    charter,
    now,
    { ...buildRecipientCheck(offered, passes, context), act: 'offer' },
    ...buildOnwardTransferChecks(offered, passes, context),
  );
  // A refused offer splits nothing off, so the record names the original lot.
  if (violations && !context.reported)
    return refuseOffer({ ...lot, quantity: offered.quantity }, terms, violations, context);
  const { request, towards } = linkOfferToRequest(offered, terms, context);
  const transferFields = transferFieldsOf(offered, {
    transfer,
    from: lot.custodian,
    owner: lot.owner,
    to,
    passes,
    ...defined({ request, purpose }),
  });
  const data = {
    ...transferFields,
    ...defined({ towards, expiresAt, loan }),
    ...occurredAtField(terms.occurredAt, now),
  };
  const onHold = rejectionIfOnHold(offered, context);
  return onHold ? refuse(onHold) : accept<AnyLotEvent>(...movement.events, { type: 'CustodyOffered', data });
}

function whyActorCannotReceive(context: TransferContext): Rejection | undefined {
  const { recipient, membership } = context;
  if (!actsFor(recipient, { act: context, membership }, 'transfers')) return rejections.NotTheRecipient();
  return isInNameOf(context, recipient) ? undefined : rejections.InAnotherName();
}

export function whyOfferCannotBeAccepted(
  { lot, offer }: LotWithOffer,
  { recipient, now, place, unfiled }: AnswerContext,
): Rejection | undefined {
  if (!canHold(recipient) && !isReclaimingOwnLot(recipient, lot)) return cannotHold(recipient);
  if (offer.expiresAt !== undefined && now >= offer.expiresAt)
    return rejections.OfferExpired({ expiresAt: offer.expiresAt });
  if (lot.custodian !== offer.from || lot.owner !== offer.owner) return rejections.CustodyHasMoved();
  if (place?.status === 'registered' && isOutside(recipient) && place.party !== recipient.id)
    return movementRejections.NoSuchPlace();
  return unfiled.length > 0
    ? evidenceRejections.EvidenceNotFiled({ missing: unfiled })
    : whyHolderCannotTake(recipient, lot.material);
}

/**
 * Accepts the amount that arrived, whether or not the lot is packed. The protocols in force now apply, not those at the
 * time of the offer.
 */
export function decideAcceptance(state: Lot, terms: AcceptanceTerms, context: AnswerContext): Decision<AnyLotEvent> {
  const { transfer } = terms;
  const found = findOpenOffer(state, transfer);
  const target = isOpenOffer(found) ? found : findForbiddenOffer(state, transfer);
  if (!target) return refuse(found as Rejection);
  const rejection = whyActorCannotReceive(context) ?? whyOfferCannotBeAccepted(target, context);
  if (rejection) return refuse(rejection);
  const {
    offer,
    lot: { lot: id },
  } = target;
  const { charter, membership, now } = context;

  const movement = new Movement(context, [target.lot], terms.occurredAt);
  if (isOpenOffer(found)) movement.assertInLotThen(id);
  const arrival = isOpenOffer(found)
    ? bookArrival(movement, { lot: id, transfer, newLotId: () => splitPartId(context, id) }, terms)
    : undefined;
  const lot = movement.lot(id);

  const seconds = context.seconds.flatMap(({ person, standing }) => (person === context.actor ? [] : [standing]));
  const check: TransferCheck = {
    ...buildRecipientCheck(lot, offer.passes, context),
    act: 'acceptance',
    taker: membership,
    seconds,
    shortfall: shortfallOf(target.lot.quantity, arrival?.arrived),
  };
  const violations = checkTransfer(charter, now, check);
  if (violations && !isPartyBarred(charter, violations)) return refuse(toRejection(violations));
  if (violations)
    return refuse(
      toRejection(violations, context.commandId),
      siphonAttemptByAcceptance(lot, offer, violations, context),
    );
  if (!isOpenOffer(found)) return refuse(found);
  if (!isSaleConfirmed(offer, seconds)) return refuse(rejections.SaleLeavesAsAWhole());
  const onwardViolations = checkTransfer(
    charter,
    now,
    ...buildOnwardTransferChecks(lot, offer.passes, context),
    ...buildSurplusChecks(found, arrival, context),
  );
  if (onwardViolations) return refuse(toRejection(onwardViolations));

  const entered = withoutConfirmedParty(offer.entered, offer.to);
  return completeHandover({ lot, offer, terms, asked: check, before: movement.events, arrival, entered }, context);
}

/**
 * A keeper's entry lists the parties that have not confirmed the handover themselves. Removes one that now has. Returns
 * undefined if none remains.
 */
function withoutConfirmedParty(entered: KeeperEntry | undefined, party: string): KeeperEntry | undefined {
  const others = entered?.for.filter((one) => one !== party) ?? [];
  return entered && others.length > 0 ? { by: entered.by, for: others } : undefined;
}

/**
 * Refuses if the lot is packed, because it can then be offered or answered only with its container. If `unauthorised`
 * is given, that rejection is used instead of `LotIsPacked`.
 */
export function refuseIfPacked(lot: Lot, unauthorised?: Rejection): Decision<never> | undefined {
  if (lot.status === 'absent' || lot.container === undefined) return undefined;
  return refuse(unauthorised ?? movementRejections.LotIsPacked({ lot: lot.lot, container: lot.container }));
}

/** Ends an offer that was not accepted. */
export function endOffer(
  type: 'OfferDeclined' | 'OfferWithdrawn',
  { lot, offer }: LotWithOffer,
  context: TransferContext,
): Decision<AnyLotEvent> {
  const ended = { type, data: transferFieldsOf(lot, offer) };
  return refuseIfPacked(lot) ?? accept<AnyLotEvent>(ended, ...putBack(lot, ended, context));
}

export const offerDecider = decider<AnyLotEvent | RequestAnswered, Lot>()({
  // The cast is safe because the fold ignores unknown events.
  ...(lotFold as Fold<AnyLotEvent | RequestAnswered, Lot>),
  decide: {
    OfferCustody(command: OfferCustody, lot: Lot, context: OfferContext): Decision<AnyLotEvent | RequestAnswered> {
      const unauthorised = whyActorCannotOffer(command.passes, context);
      return withRequestAnswers(refuseIfPacked(lot, unauthorised) ?? decideOffer(lot, command, context), context);
    },
  },
});

export const offerAnswerDecider = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    AcceptOffer(command: AcceptOffer, state: Lot, context: AnswerContext): Decision<AnyLotEvent> {
      const packed = isOpenOffer(findOpenOffer(state, command.transfer))
        ? refuseIfPacked(state, whyActorCannotReceive(context))
        : undefined;
      return packed ?? decideAcceptance(state, command, context);
    },

    DeclineOffer(command: DeclineOffer, state: Lot, context: TransferContext): Decision<AnyLotEvent> {
      const found = findOpenOffer(state, command.transfer);
      if (!isOpenOffer(found)) return refuse(found);
      const unauthorised = whyActorCannotReceive(context);
      if (unauthorised) return refuse(unauthorised);
      return endOffer('OfferDeclined', found, context);
    },

    WithdrawOffer(command: WithdrawOffer, state: Lot, context: TransferContext): Decision<AnyLotEvent> {
      const found = findOpenOffer(state, command.transfer);
      if (!isOpenOffer(found)) return refuse(found);
      const unauthorised = whyActorCannotWithdraw(found.offer, context);
      if (unauthorised) return refuse(unauthorised);
      return endOffer('OfferWithdrawn', found, context);
    },
  },
});

export const offerLapseDecider = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    LapseOffer(command: LapseOffer, state: Lot, { actor, now }: Act): Decision<LotEvent> {
      const found = findOpenOffer(state, command.transfer);
      if (!isOpenOffer(found)) return refuse(found);
      const { lot, offer } = found;
      if (actor !== SYSTEM_ACTOR || offer.expiresAt === undefined || now < offer.expiresAt)
        return refuse(rejections.OnlyTheServiceLapses());
      return accept({ type: 'OfferLapsed', data: transferFieldsOf(lot, offer) });
    },

    LapseForbiddenOffer({ transfer, because }: LapseForbiddenOffer, state: Lot, { actor }: Act): Decision<LotEvent> {
      const found = findOpenOffer(state, transfer);
      if (!isOpenOffer(found)) return refuse(found);
      if (actor !== SYSTEM_ACTOR) return refuse(rejections.OnlyTheServiceLapses());
      return accept({ type: 'OfferLapsed', data: { ...transferFieldsOf(found.lot, found.offer), because } });
    },
  },
});
