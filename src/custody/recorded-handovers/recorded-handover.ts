// Decides on sales, gifts and returns involving an outside party with no representative. A keeper records both sides as
// an ordinary offer and acceptance, marked `entered`. So every clause and quota still applies, and the views need no
// special case.
import { holdsRole, memberStream, membership, type Charter, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act, type Decision, type Rejection } from '#kernel';
import type { Load } from '#runtime';
import {
  toRejection,
  checkTransfer,
  findClauseInForce,
  refuseOffer,
  type TransferCheck,
  type Violations,
} from '../enforcement/check-transfer.ts';
import { requireAllowedPlace, type Destination } from '../movements/destination.ts';
import { actsFor, isInNameOf, isUnrepresented, isOurs, type Holder } from '../lot-state/holder.ts';
import type { OnOffer } from '../lots/lot.commands.ts';
import type { KeeperEntry, Passes } from '../lot-state/lot.events.ts';
import { lotFold, type AnyLotEvent, type HeldLot, type Lot } from '../lot-state/lot.ts';
import {
  completeHandover,
  buildOnwardTransferChecks,
  buildRecipientCheck,
  type LotWithOffer,
} from '../lots/receiving.ts';
import {
  loadAnswerContext,
  type AnswerContext,
  type OfferContext,
  type OfferTerms,
  type TransferContext,
} from '../lots/transfer.context.ts';
import {
  isOpenOffer,
  isSaleConfirmed,
  decideAuthorisedOffer,
  findOpenOffer,
  refuseIfPacked,
  whyOfferCannotBeAccepted,
} from '../lots/transfer.ts';
import { Movement } from '../movements/movement.ts';
import { placeFieldsOf } from '../movements/place.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { recordedHandoverRejections as rejections } from './rejections.ts';
import type { RecordAcceptance, RecordHandover } from './recorded-handover.commands.ts';
import { type Correctors } from '../lot-state/remedy.ts';

export interface RecordedHandoverContext extends AnswerContext {
  /** The current membership of the keeper who recorded the open offer. */
  readonly keeper: Membership | undefined;
}

export function loadRecordedHandoverContext(
  lot: Lot,
  { transfer }: OnOffer,
  load: Load,
  act: Act,
): Omit<RecordedHandoverContext, keyof Act> {
  const entered = lot.status === 'held' ? lot.offer?.entered : undefined;
  return {
    ...loadAnswerContext(lot, { transfer, ...defined({ place: entered?.place }) }, load, act),
    keeper: entered && load(membership, memberStream(entered.by)),
  };
}

/** The parties whose consent a handover needs. */
const consentingParties = (passes: Passes, { custodian, owner, recipient }: TransferContext): readonly Holder[] =>
  passes === 'custody' ? [custodian, recipient] : [custodian, owner, recipient];

/**
 * A keeper may record a handover only if they act for each party involved, or that party has no representative. The
 * keeper must act for at least one of the lot's holder, owner and recipient.
 */
export function whyKeeperCannotRecord(passes: Passes, context: TransferContext): Rejection | undefined {
  const { custodian, owner, recipient, membership: standing, now } = context;
  if (!holdsRole(standing, 'keeper')) return rejections.OnlyKeepersRecord();
  const keeperActsFor = (side: Holder) => actsFor(side, { act: context, membership: standing }, 'transfers');
  const others = consentingParties(passes, context).filter((side) => !keeperActsFor(side));
  const unknown = others.find(({ kind }) => kind === 'unknown');
  if (unknown) return custodyRejections.CannotHold({ party: unknown.id });
  const represented = others.find((side) => !isUnrepresented(side, now));
  if (represented) return rejections.AnswersForItself({ party: represented.id });
  if (others.length === 0) return rejections.AnswersForItself({ party: recipient.id });
  const own = [custodian, owner, recipient].filter(keeperActsFor);
  if (own.length === 0) return rejections.NotOurHandover();
  // If the owner has no representative, a keeper can record their lot as given to the community, but not to anybody
  // else.
  if (passes !== 'custody' && !keeperActsFor(owner) && !isOurs(recipient) && recipient.id !== owner.id)
    return custodyRejections.NotTheOwner();
  return isInNameOf(context, ...own) ? undefined : custodyRejections.InAnotherName();
}

/**
 * Checks a recorded handover against the protocols. Some clauses require the receiver to have a role. An outside
 * recipient has none, and for returned material the keeper's roles are used.
 */
export function checkRecordedHandover(
  { lot, offer }: { readonly lot: HeldLot; readonly offer: { readonly passes: Passes } },
  keeper: Membership | undefined,
  seconds: readonly Membership[],
  context: TransferContext,
) {
  const { charter, recipient, now } = context;
  const taker = isUnrepresented(recipient, now) ? undefined : keeper;
  const check: TransferCheck = {
    ...buildRecipientCheck(lot, offer.passes, context),
    act: 'acceptance',
    seconds,
    ...defined({ taker }),
  };
  return {
    asked: check,
    by: checkTransfer(charter, now, check, ...buildOnwardTransferChecks(lot, offer.passes, context)),
  };
}

/**
 * Drops the two-person clauses from the violations. Returns undefined if only a second person's confirmation is
 * missing.
 */
export function withoutTwoPersonClauses(charter: Charter, violations: Violations | undefined): Violations | undefined {
  const clauses = (violations?.clauses ?? []).filter(
    (denial) => findClauseInForce(charter, denial)?.kind !== 'two-person',
  );
  return violations && (clauses.length > 0 || violations.barriers) ? { ...violations, clauses } : undefined;
}

export const confirmerMemberships = ({ seconds }: AnswerContext, except?: string): Membership[] =>
  seconds.filter(({ person }) => person !== except).map(({ standing }) => standing);

/**
 * Completes a recorded handover once it is confirmed. Returns undefined if it still waits for another role, or for
 * a newly appointed representative to accept.
 * @param confirmed the actor's confirmation, unless that is for another line of the sale
 */
export function completeRecordedHandover(
  open: LotWithOffer,
  context: RecordedHandoverContext,
  confirmed?: AnyLotEvent,
): Decision<AnyLotEvent> | undefined {
  const { lot, offer } = open;
  const { charter, recipient, keeper, now } = context;
  if (!offer.entered || (offer.entered.for.includes(recipient.id) && !isUnrepresented(recipient, now)))
    return undefined;
  const unfit = whyOfferCannotBeAccepted(open, context);
  if (unfit) return refuse(unfit);
  const { asked, by } = checkRecordedHandover(
    open,
    keeper,
    [...confirmerMemberships(context), ...(confirmed ? [context.membership] : [])],
    context,
  );
  const forbidden = withoutTwoPersonClauses(charter, by);
  if (forbidden) return refuseOffer(lot, offer, forbidden, context);
  if (by) return undefined;
  const entered = { by: offer.entered.by, for: offer.entered.for };
  const terms = { transfer: offer.transfer, ...defined({ occurredAt: offer.occurredAt }) };
  return completeHandover({ ...open, terms, asked, before: confirmed ? [confirmed] : [], entered }, context);
}

export type HandoverContext = OfferContext & { readonly destination: Destination | undefined };

interface Sides {
  /** The parties that did not confirm the handover. */
  readonly absent: readonly Holder[];
  /** The membership of the person whose roles count for the recipient. */
  readonly taker: Membership;
}

/** Offers and accepts a lot in one step. Assumes that the actor may record this. */
export function recordBothSides(
  lot: HeldLot,
  offered: OfferTerms,
  { absent, taker }: Sides,
  context: HandoverContext,
): Decision<AnyLotEvent> {
  const { to, passes, purpose, occurredAt } = offered;
  const { charter, actor, recipient, destination } = context;
  const place = destination && requireAllowedPlace(recipient, destination);
  const transfer = context.newId();
  const offering = refuseIfPacked(lot) ?? decideAuthorisedOffer(lot, offered, context, transfer);
  if (!offering.accepted) return offering;

  const entered: KeeperEntry | undefined =
    absent.length > 0 ? { by: actor, for: [...new Set(absent.map(({ id }) => id))] } : undefined;
  const waiting = entered && { entered: { ...entered, ...defined({ place: place && placeFieldsOf(place).place }) } };
  const movement = new Movement(context, [lot]);
  for (const event of offering.events)
    movement.add(event.type === 'CustodyOffered' ? { ...event, data: { ...event.data, ...waiting } } : event);
  const open = findOpenOffer(movement.lot(movement.events.at(-1)?.data.lot ?? lot.lot), transfer);
  if (!isOpenOffer(open)) return refuse(open);

  const { asked, by: violations } = checkRecordedHandover(open, taker, [], context);
  const by = context.reported ? undefined : violations;
  const forbidden = withoutTwoPersonClauses(charter, by);
  // A refused handover splits nothing off, so the record names the original lot.
  if (forbidden) return refuseOffer({ ...lot, quantity: open.lot.quantity }, offered, forbidden, context);
  if (by) return accept(...movement.events);
  const terms = { transfer, ...defined({ occurredAt }) };
  const unoffered = { source: lot.lot, to, passes, ...defined({ purpose }) };
  return completeHandover(
    { ...open, terms, asked, before: movement.events, entered, unoffered },
    { ...context, place },
  );
}

/** Whoever carries out a ruling on a lot may record its return as a keeper would. Clauses still see their own roles. */
const asKeeper = ({ membership: standing, ...context }: TransferContext): TransferContext => ({
  ...context,
  membership: { ...standing, roles: [...standing.roles, 'keeper'] },
});

export const recordHandoverDecider = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    RecordHandover(
      command: RecordHandover,
      state: Lot,
      context: HandoverContext & { readonly correctors?: Correctors },
    ): Decision<AnyLotEvent> {
      if (state.status === 'absent') return refuse(custodyRejections.NoSuchLot());
      const { actor, correctors } = context;
      if (correctors?.sidelined.includes(actor)) return refuse(rejections.InvolvedCannotRecordReturn());
      const isRuledReturn = correctors?.empowered.includes(actor);
      const unfit = whyKeeperCannotRecord(command.passes, isRuledReturn ? asKeeper(context) : context);
      if (unfit) return refuse(unfit);
      const absent = consentingParties(command.passes, context).filter((side) => isUnrepresented(side, context.now));
      return recordBothSides(state, command, { absent, taker: context.membership }, context);
    },
  },
});

export const recordAcceptanceDecider = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    RecordAcceptance(
      { transfer }: RecordAcceptance,
      state: Lot,
      context: RecordedHandoverContext,
    ): Decision<AnyLotEvent> {
      const open = findOpenOffer(state, transfer);
      if (!isOpenOffer(open)) return refuse(open);
      const { charter, actor, recipient, now } = context;
      if (!holdsRole(context.membership, 'keeper')) return refuse(rejections.OnlyKeepersRecord());
      if (!isUnrepresented(recipient, now)) return refuse(rejections.AnswersForItself({ party: recipient.id }));
      const seconds = confirmerMemberships(context, actor);
      const mayLeaveAlone = !open.offer.entered && isSaleConfirmed(open.offer, seconds);
      if (open.offer.saleNeeds && !mayLeaveAlone) return refuse(custodyRejections.SaleLeavesAsAWhole());
      const unfit = whyOfferCannotBeAccepted(open, context);
      if (unfit) return refuse(unfit);
      const { asked, by } = checkRecordedHandover(open, undefined, seconds, context);
      const forbidden = withoutTwoPersonClauses(charter, by);
      if (forbidden) return refuseOffer(open.lot, open.offer, forbidden, context);
      if (by) return refuse(toRejection(by));
      const entered = { by: actor, for: open.offer.entered?.for ?? [recipient.id] };
      // A handover that a keeper recorded has happened already, on the day that the keeper gave.
      const terms = { transfer, ...defined({ occurredAt: open.offer.entered && open.offer.occurredAt }) };
      return refuseIfPacked(state) ?? completeHandover({ ...open, terms, asked, before: [], entered }, context);
    },
  },
});
