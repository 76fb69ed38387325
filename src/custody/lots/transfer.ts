// Transfers: a lot is offered, and taken over, declined, taken back or left to lapse. Custody of right passes by nothing else.
import { isMember, leaveBy, type Charter, type Membership } from '../../community/index.ts';
import { accept, acceptAfter, decider, instantOf, msOf, owes, refuse, SYSTEM_ACTOR, type Act, type Decision, type Rejection } from '../../kernel/index.ts';
import type { ReserveTaking } from '../limits/account.commands.ts';
import { accountRejections } from '../limits/account.events.ts';
import { UNRECKONED, untaken, type Reckoning } from '../limits/account.ts';
import { attemptByAcceptance, denial, denied, deniedOffer, isKeptOut, leaving, type Asked } from '../enforcement/denial.ts';
import { actsFor, canHold, isInNameOf, isOutside, takesBack, type Actor, type Holder } from './holder.ts';
import type { LapseForbiddenOffer } from '../enforcement/grandfathering.commands.ts';
import type { AcceptOffer, ConfirmTransfer, DeclineOffer, LapseOffer, OfferCustody, WithdrawOffer } from './lot.commands.ts';
import type { LotEvent, Passes } from './lot.events.ts';
import { isEmpty, lotFold, type HeldLot, type Lot, type OfferEnds, type OpenOffer } from './lot.ts';
import { movementRejections } from '../movements/rejections.ts';
import { custodyRejections as rejections } from '../rejections.ts';
import type { Request } from './request.events.ts';

export interface TransferContext extends Act {
  readonly charter: Charter;
  /** The actor's. */
  readonly membership: Membership;
  readonly custodian: Holder;
  readonly owner: Holder;
  /** To whom the lot is, or is to be, offered. */
  readonly recipient: Holder;
  /** How the account of each of them bears on it, by PartyId. */
  readonly reckonings: Readonly<Record<string, Reckoning>>;
}

export interface AnswerContext extends TransferContext {
  /** Who has confirmed the open offer, as they stand now. */
  readonly seconds: readonly { readonly person: string; readonly standing: Membership }[];
}

export interface OfferContext extends TransferContext {
  /** The request that the offer names. */
  readonly request?: Request | undefined;
}

/**
 * Custody is offered by who holds, ownership by who owns; who passes both acts for both. Where holder and owner differ and nobody
 * acts for both, custody goes back to the owner first.
 */
function mayOffer(passes: Passes, { custodian, owner }: TransferContext, actor: Actor): Rejection | undefined {
  if (!actsFor(custodian, actor, 'transfers')) return rejections.NotTheCustodian();
  if (passes === 'ownership-and-custody' && !actsFor(owner, actor, 'transfers')) return rejections.NotTheOwner();
  const concerned = passes === 'custody' ? [custodian] : [custodian, owner];
  return isInNameOf(actor.act, ...concerned) ? undefined : rejections.InAnotherName();
}

/** An offer answers only a request that waits, for this lot, by who gets it. */
function mayAnswer(lot: HeldLot, to: string, request: Request | undefined): Rejection | undefined {
  if (request === undefined) return undefined;
  if (request.status === 'absent') return rejections.NoSuchRequest();
  if (request.lot !== lot.lot || request.party !== to) return rejections.RequestIsForAnother();
  return request.status === 'open' && !lot.met.includes(request.request) ? undefined : rejections.RequestSettled();
}

/** An offer's ends, as its events tell them. */
export const endsOf = ({ lot, material }: HeldLot, { transfer, from, owner, to, passes, request, purpose }: OfferEnds) => ({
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

interface Open {
  readonly lot: HeldLot;
  readonly offer: OpenOffer;
}

/** The lot with the offer that the command is about. */
function openOffer(lot: Lot, transfer: string): Open | Rejection {
  if (lot.status === 'absent') return rejections.NoSuchLot();
  return lot.offer?.transfer === transfer ? { lot, offer: lot.offer } : rejections.NoSuchOffer();
}

/** An offer that a protocol ended: to come for it while that stands is an attempt. */
const forbiddenOffer = (lot: Lot, transfer: string): Open | undefined =>
  lot.status === 'held' && lot.forbidden?.transfer === transfer ? { lot, offer: lot.forbidden } : undefined;

const isOpen = (found: Open | Rejection): found is Open => 'offer' in found;

/**
 * What its holder could not acquire now may go back to the community's own, and nowhere else: asked as if it were to be got again. What a
 * party has within a quota does not count against it once more.
 */
function passingOn({ material, madeOf, quantity }: HeldLot, passes: Passes, { custodian, owner, recipient, reckonings }: TransferContext): Asked[] {
  if (!isOutside(recipient)) return [];
  const had = (holder: Holder, gets: Asked['gets']): Asked => ({ act: 'offer', material, madeOf, quantity, holder, gets, takings: untaken(reckonings[holder.id]?.takings) });
  return passes === 'custody' ? [had(custodian, 'custody')] : [had(custodian, 'custody'), had(owner, 'ownership')];
}

export const offering = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    OfferCustody(command: OfferCustody, lot: Lot, context: OfferContext): Decision<LotEvent> {
      if (lot.status === 'absent') return refuse(rejections.NoSuchLot());
      const { to, passes } = command;
      const { recipient, charter, membership } = context;
      const forbidden = mayOffer(passes, context, { act: context, membership });
      if (forbidden) return refuse(forbidden);
      if (isEmpty(lot)) return refuse(movementRejections.LotIsEmpty({ lot: lot.lot }));
      if (lot.container !== undefined) return refuse(movementRejections.LotIsPacked({ lot: lot.lot, container: lot.container }));
      if (lot.trust && !lot.trust.ended) return refuse(rejections.HeldInTrust({ for: lot.trust.for }));
      if (lot.offer) return refuse(rejections.AlreadyOffered({ transfer: lot.offer.transfer }));
      if (to === lot.custodian) return refuse(rejections.OfferedToItsHolder());
      if (!canHold(recipient) && !takesBack(recipient, lot)) return refuse(rejections.CannotHold({ party: to }));
      const mismatch = mayAnswer(lot, to, context.request);
      if (mismatch) return refuse(mismatch);
      const expiresAt = command.expiresAt === undefined ? undefined : instantOf(msOf(command.expiresAt));
      if (expiresAt !== undefined && expiresAt <= context.now) return refuse(rejections.OfferEndsInThePast({ expiresAt }));
      const { takings, overdue, attempts, allotted } = context.reckonings[to] ?? UNRECKONED;
      const lotAsked = { material: lot.material, madeOf: lot.madeOf, quantity: lot.quantity, takings, overdue, attempts, allotted };
      const by = denied(charter, context.now, { ...lotAsked, act: 'offer', holder: recipient, gets: passes, ...leaving(lot, context, recipient) }, ...passingOn(lot, passes, context));
      if (by) return refuse(denial(by, context.commandId), deniedOffer(lot, command, by, context));
      const { request, purpose } = command;
      const ends = { transfer: context.newId(), from: lot.custodian, owner: lot.owner, to, passes };
      const offer = { ...ends, ...(request === undefined ? {} : { request }), ...(purpose === undefined ? {} : { purpose }) };
      return accept({ type: 'CustodyOffered', data: { ...endsOf(lot, offer), ...(expiresAt === undefined ? {} : { expiresAt }) } });
    },
  },
});

export const answering = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    /** Judged by the protocols in force at this place of the log, whatever was in force when it was offered. */
    AcceptOffer(command: AcceptOffer, state: Lot, context: AnswerContext): Decision<LotEvent> {
      const found = openOffer(state, command.transfer);
      const tried = isOpen(found) ? found : forbiddenOffer(state, command.transfer);
      if (!tried) return refuse(found as Rejection);
      const { lot, offer } = tried;
      const { recipient, charter, membership, now } = context;
      if (!actsFor(recipient, { act: context, membership }, 'transfers')) return refuse(rejections.NotTheRecipient());
      if (!isInNameOf(context, recipient)) return refuse(rejections.InAnotherName());
      if (!canHold(recipient) && !takesBack(recipient, lot)) return refuse(rejections.CannotHold({ party: recipient.id }));
      if (offer.expiresAt !== undefined && now >= offer.expiresAt) return refuse(rejections.OfferExpired({ expiresAt: offer.expiresAt }));
      if (lot.custodian !== offer.from || lot.owner !== offer.owner) return refuse(rejections.CustodyHasMoved());
      const seconds = context.seconds.flatMap(({ person, standing }) => (person === context.actor ? [] : [standing]));
      const { takings, overdue, attempts, reports, allotted, reserved } = context.reckonings[recipient.id] ?? UNRECKONED;
      const { material, madeOf, quantity } = lot;
      const passes = { act: 'acceptance', material, madeOf, quantity, holder: recipient, gets: offer.passes, taker: membership, seconds, takings, overdue, attempts, allotted, ...leaving(lot, context, recipient) } as const;
      const by = denied(charter, now, passes);
      if (by && !isKeptOut(charter, by)) return refuse(denial(by));
      if (by) return refuse(denial(by, context.commandId), attemptByAcceptance(lot, offer, by, context));
      if (tried !== found) return refuse(found as Rejection);
      const onward = denied(charter, now, ...passingOn(lot, offer.passes, context));
      if (onward) return refuse(denial(onward));
      const { location } = command;
      const until = leaveBy(charter, { material, party: recipient.id, since: now }, now);
      const told = { ...(location === undefined ? {} : { location }), ...(lot.overdue ? { overdue: true as const } : {}), ...(until === undefined ? {} : { leaveBy: until }), ...(reports.length === 0 ? {} : { reports }) };
      const isWithinQuota = denied(charter, now, { ...passes, takings: {} }) !== undefined;
      const accountsOf = new Set([...reserved, ...(isWithinQuota ? [recipient.id] : []), ...(allotted ? [allotted.to] : [])]);
      const accepted: LotEvent = { type: 'OfferAccepted', data: { ...endsOf(lot, offer), ...told, ...(accountsOf.size === 0 ? {} : { reserved: [...accountsOf] }) } };
      const missing = [...accountsOf].find((party) => !reserved.includes(party));
      if (missing === undefined) return accept(accepted);
      const reserves = owes<ReserveTaking>('ReserveTaking', { party: missing, lot: lot.lot, transfer: offer.transfer });
      return acceptAfter({ command: reserves, orElse: accountRejections.TakingNotReserved() }, accepted);
    },

    DeclineOffer(command: DeclineOffer, state: Lot, context: TransferContext): Decision<LotEvent> {
      const found = openOffer(state, command.transfer);
      if (!isOpen(found)) return refuse(found);
      const { recipient, membership } = context;
      if (!actsFor(recipient, { act: context, membership }, 'transfers')) return refuse(rejections.NotTheRecipient());
      if (!isInNameOf(context, recipient)) return refuse(rejections.InAnotherName());
      return accept({ type: 'OfferDeclined', data: endsOf(found.lot, found.offer) });
    },

    WithdrawOffer(command: WithdrawOffer, state: Lot, context: TransferContext): Decision<LotEvent> {
      const found = openOffer(state, command.transfer);
      if (!isOpen(found)) return refuse(found);
      const forbidden = mayOffer('custody', context, { act: context, membership: context.membership });
      if (forbidden) return refuse(forbidden);
      return accept({ type: 'OfferWithdrawn', data: endsOf(found.lot, found.offer) });
    },
  },
});

/** Before a material of which a clause wants it passes on: another person than who offers and who accepts says that it may. */
export const confirming = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    ConfirmTransfer(command: ConfirmTransfer, state: Lot, context: { readonly membership: Membership } & Act): Decision<LotEvent> {
      const found = openOffer(state, command.transfer);
      if (!isOpen(found)) return refuse(found);
      const { lot, offer } = found;
      const { actor, membership } = context;
      if (!isMember(membership)) return refuse(rejections.MayNotConfirm());
      if (!isInNameOf(context)) return refuse(rejections.InAnotherName());
      if (actor === offer.offeredBy) return refuse(rejections.OwnOffer());
      if (offer.confirmedBy.includes(actor)) return refuse(rejections.ConfirmedAlready());
      return accept({ type: 'TransferConfirmed', data: { ...endsOf(lot, offer), by: actor } });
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
      if (actor !== SYSTEM_ACTOR || offer.expiresAt === undefined || now < offer.expiresAt) return refuse(rejections.OnlyTheServiceLapses());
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
