// The receiving side of a transfer: builds the checks against the protocols, and completes the handover.
import { holdsRole, isKnownParty, findDwellDeadline } from '#community';
import { accept, acceptAfter, compare, defined, commandToRun, refuse, massOf, type Decision } from '#kernel';
import { checkTransfer, leavesCommunity, type TransferCheck } from '../enforcement/check-transfer.ts';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import type { ReserveTaking } from '../limits/account.commands.ts';
import { accountRejections } from '../limits/account.events.ts';
import { EMPTY_ACCOUNT_SUMMARY, asUnusedQuotas } from '../limits/account.ts';
import { freedByReturn } from '../limits/freeing.ts';
import { loanAfterHandover } from '../loans/loan.ts';
import { findHome, putBack } from '../loans/putting-back.ts';
import { withShortfall } from '../lot-state/quantities.ts';
import { occurredAtField } from '../movements/movement.ts';
import { placeFieldsOf } from '../movements/place.ts';
import { isOutside, isTakenFromCommunity, type Holder } from '../lot-state/holder.ts';
import type { Arrival, KeeperEntry, Passes } from '../lot-state/lot.events.ts';
import type { AnyLotEvent, HeldLot, OfferEnds, OpenOffer } from '../lot-state/lot.ts';
import type { AcceptanceTerms, AnswerContext, TransferContext } from './transfer.context.ts';
import { findLaterQuotaStart, markIfBreach, neededQuotaThen } from './late-handover.ts';
import { stepOf } from '../limits/step.ts';

export interface LotWithOffer {
  readonly lot: HeldLot;
  readonly offer: OpenOffer;
}

type HandoverContext = TransferContext & Pick<AnswerContext, 'place'>;

/** The lot and party fields that every event of a transfer carries. */
export const transferFieldsOf = (
  { lot, material }: HeldLot,
  { transfer, from, owner, to, passes, request, purpose }: OfferEnds,
) => ({
  lot,
  material,
  transfer,
  from,
  owner,
  to,
  passes,
  ...(request === undefined ? {} : { request }),
  ...(purpose === undefined ? {} : { purpose }),
});

/** Builds the check of whether the recipient may have the lot. */
export function buildRecipientCheck(lot: HeldLot, gets: Passes, context: TransferContext): Omit<TransferCheck, 'act'> {
  const { material, madeOf, quantity } = lot;
  const { recipient: holder, reckonings } = context;
  const { takings, overdue, attempts, allotted, rationed } = reckonings[holder.id] ?? EMPTY_ACCOUNT_SUMMARY;
  return {
    material,
    madeOf,
    quantity,
    holder,
    gets,
    step: stepOf(context, holder.id, gets),
    takings,
    countsAt: context.countsAt,
    overdue,
    attempts,
    allotted,
    rationed: isTakenFromCommunity(context.owner, gets) ? rationed : undefined,
    showsRation: context.actor === holder.id || holdsRole(context.membership, 'keeper'),
    ...leavesCommunity(lot, context, holder),
  };
}

/**
 * Builds the checks for passing a lot on to an outsider. A holder who could not acquire the lot today may only return
 * it to the community. So the holder is checked as if acquiring the lot again. The holder's quotas are treated as
 * unused, so that the lot is not counted twice.
 */
export function buildOnwardTransferChecks(
  { material, madeOf, quantity }: HeldLot,
  passes: Passes,
  { custodian, owner, recipient, reckonings }: TransferContext,
): TransferCheck[] {
  if (!isOutside(recipient)) return [];
  const asIfAcquiring = (holder: Holder, gets: TransferCheck['gets']): TransferCheck => ({
    act: 'offer',
    material,
    madeOf,
    quantity,
    holder,
    gets,
    takings: asUnusedQuotas(reckonings[holder.id]?.takings),
    remedies: ['offer-inside'],
  });
  return passes === 'custody'
    ? [asIfAcquiring(custodian, 'custody')]
    : [asIfAcquiring(custodian, 'custody'), asIfAcquiring(owner, 'ownership')];
}

/**
 * If more arrives than was offered and only custody passes, the owner acquires the surplus. Builds the check for that.
 */
export function buildSurplusChecks(
  { lot, offer }: LotWithOffer,
  arrival: Arrival | undefined,
  { owner }: TransferContext,
): TransferCheck[] {
  if (!arrival || offer.passes !== 'custody' || compare(arrival.arrived, lot.quantity) <= 0) return [];
  return [
    {
      act: 'offer',
      material: lot.material,
      madeOf: lot.madeOf,
      holder: owner,
      gets: 'ownership',
      remedies: ['smaller-amount'],
    },
  ];
}

/** Whether a transfer that is allowed or reported counts against a quota or a ration of its recipient. */
export function drawsOnAllowance(check: TransferCheck, context: TransferContext): boolean {
  const { charter, now, departure, reported, skipsEndedQuota } = context;
  if (check.rationed !== undefined || (departure && !skipsEndedQuota && neededQuotaThen(check, departure))) return true;
  return !reported && checkTransfer(charter, now, { ...check, takings: {} }) !== undefined;
}

/**
 * Returns the quota, ration and allocation accounts that an acceptance counts against (`reserved`). `missing` is the
 * first of them on which this exact amount is not reserved yet.
 */
function findReservations(lot: HeldLot, check: TransferCheck, context: TransferContext) {
  const { recipient, reckonings } = context;
  const { allotted, reserved } = reckonings[recipient.id] ?? EMPTY_ACCOUNT_SUMMARY;
  const isLimited = drawsOnAllowance(check, context);
  // A share counts only by weight. Anything else gets this far only if it was reported.
  const share = allotted && massOf(lot.quantity) ? [allotted.to] : [];
  const accounts = [...new Set([...reserved.keys(), ...(isLimited ? [recipient.id] : []), ...share])];
  const missing = accounts.find((account) => {
    const amount = reserved.get(account);
    const shortfall = check.rationed && account === recipient.id ? check.shortfall : undefined;
    return !amount || compare(amount, withShortfall(lot.quantity, shortfall)) !== 0;
  });
  return { reserved: accounts.length === 0 ? undefined : accounts, missing };
}

/** The lot's new location, and its new holder's deadline and reporting duties. */
function newStayFields(
  { lot, offer }: LotWithOffer,
  { location, occurredAt }: AcceptanceTerms,
  { charter, now, recipient, reckonings, place, loanSource }: HandoverContext,
) {
  const { reports } = reckonings[recipient.id] ?? EMPTY_ACCOUNT_SUMMARY;
  // A lot that goes to an outside party leaves the giver's place. Giving it a location but no place removes it from
  // that place's stock. A lot that is still ours keeps a typed location to come back to.
  const withRecipient = 'party' in recipient && isKnownParty(recipient.party) ? recipient.party.name : lot.location;
  const isTakenAway = isOutside(recipient) && lot.custodian !== recipient.id;
  const leavesLocation = lot.place !== undefined || offer.passes !== 'custody';
  const elsewhere = isTakenAway && leavesLocation ? withRecipient : undefined;
  // A borrowed lot goes back to where it was lent from, unless the lender says otherwise.
  const home = location === undefined && lot.loan?.lender === recipient.id ? findHome(lot, loanSource) : undefined;
  const where = defined({ location: home?.location ?? location ?? elsewhere, place: home?.place });
  // Buying a lot that you hold already does not restart its time limit.
  const since = lot.custodian === recipient.id ? lot.heldFrom : now;
  return {
    ...(place ? placeFieldsOf(place) : where),
    ...occurredAtField(occurredAt, now),
    ...defined({
      overdue: lot.overdue && (true as const),
      leaveBy: findDwellDeadline(charter, { material: lot.material, party: recipient.id, since }, now),
      reports: reports.length === 0 ? undefined : reports,
    }),
  };
}

interface Handover extends LotWithOffer {
  readonly terms: AcceptanceTerms;
  /** The check that the transfer has already passed. */
  readonly asked: TransferCheck;
  /** Events to append just before the acceptance, in the same append. */
  readonly before: readonly AnyLotEvent[];
  readonly arrival?: Arrival | undefined;
  readonly entered?: KeeperEntry | undefined;
  /** The offer's terms, if the offer is made in the same append. */
  readonly unoffered?: ReserveTaking['unoffered'];
}

/** The last step of every handover. If the amount counts against a limit, it is reserved there first. */
export function completeHandover(handover: Handover, context: HandoverContext): Decision<AnyLotEvent> {
  const { lot, offer, terms, asked, before, arrival, entered, unoffered } = handover;
  const onHold = rejectionIfOnHold(lot, context);
  if (onHold) return refuse(onHold);
  const { reserved, missing } = findReservations(lot, asked, context);
  const frees = context.givenBack && freedByReturn(context.givenBack, lot.quantity);
  const data = {
    ...transferFieldsOf(lot, offer),
    ...newStayFields(handover, terms, context),
    ...defined({ reserved, frees, arrival, entered, loan: loanAfterHandover(lot, offer, context) }),
  };
  const accepted = { type: 'OfferAccepted', data } as const;
  const events = [...before, accepted, ...markIfBreach(handover, asked, context), ...putBack(lot, accepted, context)];
  if (missing === undefined) return accept(...events);
  const taking = { party: missing, lot: lot.lot, transfer: offer.transfer, quantity: lot.quantity };
  const reserveCommand = commandToRun<ReserveTaking>('ReserveTaking', {
    ...taking,
    ...defined({ unoffered, shortfall: asked.shortfall }),
    ...defined({ countsAt: asked.countsAt, countsUntil: findLaterQuotaStart(asked, context) }),
    ...(context.reported && { isReported: true }),
  });
  return acceptAfter({ command: reserveCommand, orElse: accountRejections.TakingNotReserved() }, ...events);
}
