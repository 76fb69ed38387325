// Decides on sales, gifts and returns involving an outside party with no representative. A keeper records both sides,
// as an ordinary offer and acceptance marked `entered`, so every clause, quota and view still applies.
import { holdsRole, inForceAs, memberStream, membership, type Charter, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act, type Decision, type Rejection } from '#kernel';
import type { Load } from '#runtime';
import { denial, denied, deniedOffer, type Asked, type Denied } from '../enforcement/denial.ts';
import { placeFor, type Destination } from '../heaps/destination.ts';
import { actsFor, isInNameOf, isUnrepresented, type Holder } from '../lots/holder.ts';
import type { OnOffer } from '../lots/lot.commands.ts';
import type { Entered, Passes } from '../lots/lot.events.ts';
import { lotFold, type AnyLotEvent, type Lot } from '../lots/lot.ts';
import { changeHands, passingOn, receiving, type Open } from '../lots/receiving.ts';
import {
  loadAcceptance,
  type AnswerContext,
  type OfferContext,
  type TransferContext,
} from '../lots/transfer.context.ts';
import { isOpen, judgeOffer, openOffer, refusedIfPacked, unfitToAccept } from '../lots/transfer.ts';
import { Movement } from '../movements/movement.ts';
import { at } from '../movements/place.ts';
import { custodyRejections } from '../rejections.ts';
import { saleRejections as rejections } from './rejections.ts';
import type { RecordAcceptance, RecordHandover } from './sale.commands.ts';

export interface EntryContext extends AnswerContext {
  /** The current membership of the keeper who recorded the open offer. */
  readonly keeper: Membership | undefined;
}

export function loadEntry(lot: Lot, { transfer }: OnOffer, load: Load, act: Act): Omit<EntryContext, keyof Act> {
  const entered = lot.status === 'held' ? lot.offer?.entered : undefined;
  return {
    ...loadAcceptance(lot, { transfer, ...defined({ place: entered?.place }) }, load, act),
    keeper: entered && load(membership, memberStream(entered.by)),
  };
}

/** The parties whose consent a handover needs. */
const sidesOf = (passes: Passes, { custodian, owner, recipient }: TransferContext): readonly Holder[] =>
  passes === 'custody' ? [custodian, recipient] : [custodian, owner, recipient];

/**
 * A keeper may record a handover only for parties that they act for or that have no representative. They must act for
 * the lot's holder, owner or recipient.
 */
function mayEnter(passes: Passes, context: TransferContext): Rejection | undefined {
  const { custodian, owner, recipient, membership: standing, now } = context;
  if (!holdsRole(standing, 'keeper')) return rejections.OnlyKeepersRecord();
  const isOwn = (side: Holder) => actsFor(side, { act: context, membership: standing }, 'transfers');
  const others = sidesOf(passes, context).filter((side) => !isOwn(side));
  const unknown = others.find(({ kind }) => kind === 'unknown');
  if (unknown) return custodyRejections.CannotHold({ party: unknown.id });
  const represented = others.find((side) => !isUnrepresented(side, now));
  if (represented) return rejections.AnswersForItself({ party: represented.id });
  if (others.length === 0) return rejections.AnswersForItself({ party: recipient.id });
  const own = [custodian, owner, recipient].filter(isOwn);
  if (own.length === 0) return rejections.NotOurHandover();
  // If the owner has no representative, a keeper can record their lot as given to the community, but not to anybody
  // else.
  const isForUs = recipient.kind === 'community' || recipient.kind === 'facility';
  if (passes !== 'custody' && !isOwn(owner) && !isForUs && recipient.id !== owner.id)
    return custodyRejections.NotTheOwner();
  return isInNameOf(context, ...own) ? undefined : custodyRejections.InAnotherName();
}

/**
 * Checks a recorded handover against the protocols. An outside recipient has no roles. For returned material, the
 * keeper's roles count.
 */
function judge(
  { lot, offer }: Open,
  keeper: Membership | undefined,
  seconds: readonly Membership[],
  context: TransferContext,
) {
  const { charter, recipient, now } = context;
  const taker = isUnrepresented(recipient, now) ? undefined : keeper;
  const asked: Asked = { ...receiving(lot, offer.passes, context), act: 'acceptance', seconds, ...defined({ taker }) };
  return { asked, by: denied(charter, now, asked, ...passingOn(lot, offer.passes, context)) };
}

/**
 * Drops the two-person clauses from the violations. Returns undefined if only a second person's confirmation is
 * missing.
 */
function besidesSeconds(charter: Charter, by: Denied | undefined): Denied | undefined {
  const clauses = (by?.clauses ?? []).filter(
    ({ protocol, clause }) =>
      inForceAs(charter, protocol)?.clauses.find(({ id }) => id === clause)?.kind !== 'two-person',
  );
  return by && (clauses.length > 0 || by.barriers) ? { ...by, clauses } : undefined;
}

const secondsOf = ({ seconds }: AnswerContext, except?: string): Membership[] =>
  seconds.filter(({ person }) => person !== except).map(({ standing }) => standing);

/**
 * Completes a recorded handover once it is confirmed. Returns undefined if it still waits for another role, or for a
 * newly appointed representative to accept.
 */
export function completeEntry(
  open: Open,
  confirmed: AnyLotEvent,
  context: EntryContext,
): Decision<AnyLotEvent> | undefined {
  const { lot, offer } = open;
  const { charter, recipient, keeper, now } = context;
  if (!offer.entered || (offer.entered.for.includes(recipient.id) && !isUnrepresented(recipient, now)))
    return undefined;
  const unfit = unfitToAccept(open, context);
  if (unfit) return refuse(unfit);
  const { asked, by } = judge(open, keeper, [...secondsOf(context), context.membership], context);
  const forbidden = besidesSeconds(charter, by);
  if (forbidden) return refuse(denial(forbidden, context.commandId), deniedOffer(lot, offer, forbidden, context));
  if (by) return undefined;
  const entered = { by: offer.entered.by, for: offer.entered.for };
  return changeHands({ ...open, terms: { transfer: offer.transfer }, asked, before: [confirmed], entered }, context);
}

type HandoverContext = OfferContext & { readonly destination: Destination | undefined };

export const entering = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    RecordHandover(command: RecordHandover, state: Lot, context: HandoverContext): Decision<AnyLotEvent> {
      if (state.status === 'absent') return refuse(custodyRejections.NoSuchLot());
      const { to, passes, purpose, occurredAt } = command;
      const { charter, actor, recipient, destination, now } = context;
      const unfit = mayEnter(passes, context);
      if (unfit) return refuse(unfit);
      const place = destination && placeFor(recipient, destination);
      const transfer = context.newId();
      const offering = refusedIfPacked(state) ?? judgeOffer(state, command, context, transfer);
      if (!offering.accepted) return offering;

      const absent = sidesOf(passes, context).filter((side) => isUnrepresented(side, now));
      const entered: Entered = { by: actor, for: [...new Set(absent.map(({ id }) => id))] };
      const waiting = { ...entered, ...defined({ place: place && at(place).place }) };
      const movement = new Movement(context, [state]);
      for (const event of offering.events)
        movement.add(event.type === 'CustodyOffered' ? { ...event, data: { ...event.data, entered: waiting } } : event);
      const open = openOffer(movement.lot(movement.events.at(-1)?.data.lot ?? state.lot), transfer);
      if (!isOpen(open)) return refuse(open);

      const { asked, by } = judge(open, context.membership, [], context);
      const forbidden = besidesSeconds(charter, by);
      if (forbidden) {
        // A refused handover splits nothing off, so the record names the original lot.
        const record = deniedOffer({ ...state, quantity: open.lot.quantity }, command, forbidden, context);
        return refuse(denial(forbidden, context.commandId), record);
      }
      if (by) return accept(...movement.events);
      const terms = { transfer, ...defined({ occurredAt }) };
      const unoffered = { source: state.lot, to, passes, ...defined({ purpose }) };
      return changeHands({ ...open, terms, asked, before: movement.events, entered, unoffered }, { ...context, place });
    },
  },
});

export const collecting = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    RecordAcceptance({ transfer }: RecordAcceptance, state: Lot, context: EntryContext): Decision<AnyLotEvent> {
      const open = openOffer(state, transfer);
      if (!isOpen(open)) return refuse(open);
      const { charter, actor, recipient, now } = context;
      if (!holdsRole(context.membership, 'keeper')) return refuse(rejections.OnlyKeepersRecord());
      if (!isUnrepresented(recipient, now)) return refuse(rejections.AnswersForItself({ party: recipient.id }));
      const unfit = unfitToAccept(open, context);
      if (unfit) return refuse(unfit);
      const { asked, by } = judge(open, undefined, secondsOf(context, actor), context);
      const forbidden = besidesSeconds(charter, by);
      if (forbidden)
        return refuse(denial(forbidden, context.commandId), deniedOffer(open.lot, open.offer, forbidden, context));
      if (by) return refuse(denial(by));
      const entered = { by: actor, for: open.offer.entered?.for ?? [recipient.id] };
      return (
        refusedIfPacked(state) ?? changeHands({ ...open, terms: { transfer }, asked, before: [], entered }, context)
      );
    },
  },
});
