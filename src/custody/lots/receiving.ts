// The receiving side of a transfer: builds the checks against the protocols, and completes the handover.
import { isKnown, leaveBy } from '#community';
import { accept, acceptAfter, compare, defined, owes, refuse, type Decision } from '#kernel';
import { denied, leaving, type Asked } from '../enforcement/denial.ts';
import { refusalByHold } from '../holds/on-hold.ts';
import type { ReserveTaking } from '../limits/account.commands.ts';
import { accountRejections } from '../limits/account.events.ts';
import { UNRECKONED, untaken } from '../limits/account.ts';
import { occurred } from '../movements/movement.ts';
import { at } from '../movements/place.ts';
import { isOutside, type Holder } from './holder.ts';
import type { Arrival, Entered, Passes } from './lot.events.ts';
import type { AnyLotEvent, HeldLot, OfferEnds, OpenOffer } from './lot.ts';
import type { AcceptanceTerms, AnswerContext, TransferContext } from './transfer.context.ts';

export interface Open {
  readonly lot: HeldLot;
  readonly offer: OpenOffer;
}

type Taking = TransferContext & Pick<AnswerContext, 'place'>;

/** The lot and party fields that every event of a transfer carries. */
export const endsOf = (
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
export function receiving(lot: HeldLot, gets: Passes, context: TransferContext): Omit<Asked, 'act'> {
  const { material, madeOf, quantity } = lot;
  const { recipient: holder, reckonings } = context;
  const { takings, overdue, attempts, allotted } = reckonings[holder.id] ?? UNRECKONED;
  return {
    material,
    madeOf,
    quantity,
    holder,
    gets,
    takings,
    overdue,
    attempts,
    allotted,
    ...leaving(lot, context, holder),
  };
}

/**
 * Builds the checks for passing a lot on to an outsider. A holder who could not acquire the lot today may only return
 * it to the community, so the holder is checked as if acquiring it again. Its quotas are treated as unused, so that the
 * lot is not counted twice.
 */
export function passingOn(
  { material, madeOf, quantity }: HeldLot,
  passes: Passes,
  { custodian, owner, recipient, reckonings }: TransferContext,
): Asked[] {
  if (!isOutside(recipient)) return [];
  const had = (holder: Holder, gets: Asked['gets']): Asked => ({
    act: 'offer',
    material,
    madeOf,
    quantity,
    holder,
    gets,
    takings: untaken(reckonings[holder.id]?.takings),
  });
  return passes === 'custody' ? [had(custodian, 'custody')] : [had(custodian, 'custody'), had(owner, 'ownership')];
}

/**
 * If more arrives than was offered and only custody passes, the owner acquires the surplus. Builds the check for that.
 */
export function owningMore({ lot, offer }: Open, arrival: Arrival | undefined, { owner }: TransferContext): Asked[] {
  if (!arrival || offer.passes !== 'custody' || compare(arrival.arrived, lot.quantity) <= 0) return [];
  return [{ act: 'offer', material: lot.material, madeOf: lot.madeOf, holder: owner, gets: 'ownership' }];
}

/**
 * Finds the quota and share accounts that an acceptance counts against, and the first one on which this exact amount is
 * not yet reserved.
 */
function reservations(lot: HeldLot, asked: Asked, { charter, now, recipient, reckonings }: TransferContext) {
  const { allotted, reserved } = reckonings[recipient.id] ?? UNRECKONED;
  const isWithinQuota = denied(charter, now, { ...asked, takings: {} }) !== undefined;
  const accounts = [
    ...new Set([...reserved.keys(), ...(isWithinQuota ? [recipient.id] : []), ...(allotted ? [allotted.to] : [])]),
  ];
  const missing = accounts.find((account) => {
    const mass = reserved.get(account);
    return !mass || compare(mass, lot.quantity) !== 0;
  });
  return { reserved: accounts.length === 0 ? undefined : accounts, missing };
}

/** The lot's new location, and its new holder's deadline and reporting duties. */
function newStay(
  lot: HeldLot,
  { location, occurredAt }: AcceptanceTerms,
  { charter, now, recipient, reckonings, place }: Taking,
) {
  const { reports } = reckonings[recipient.id] ?? UNRECKONED;
  // A lot that goes to an outside party leaves the giver's place. Giving it a location but no place removes it from
  // that place's stock.
  const withRecipient = 'party' in recipient && isKnown(recipient.party) ? recipient.party.name : lot.location;
  const elsewhere =
    lot.place !== undefined && isOutside(recipient) && lot.custodian !== recipient.id ? withRecipient : undefined;
  // Buying a lot that you hold already does not restart its time limit.
  const since = lot.custodian === recipient.id ? lot.heldFrom : now;
  return {
    ...(place ? at(place) : defined({ location: location ?? elsewhere })),
    ...occurred(occurredAt, now),
    ...defined({
      overdue: lot.overdue && (true as const),
      leaveBy: leaveBy(charter, { material: lot.material, party: recipient.id, since }, now),
      reports: reports.length === 0 ? undefined : reports,
    }),
  };
}

interface Handover extends Open {
  readonly terms: AcceptanceTerms;
  /** The check that the transfer has already passed. */
  readonly asked: Asked;
  /** Events to append just before the acceptance, in the same append. */
  readonly before: readonly AnyLotEvent[];
  readonly arrival?: Arrival | undefined;
  readonly entered?: Entered | undefined;
  /** The offer's terms, if the offer is made in the same append. */
  readonly unoffered?: ReserveTaking['unoffered'];
}

/** The last step of every handover. Any amount that counts towards a quota or share is reserved first. */
export function changeHands(handover: Handover, context: Taking): Decision<AnyLotEvent> {
  const { lot, offer, terms, asked, before, arrival, entered, unoffered } = handover;
  const onHold = refusalByHold(lot, context);
  if (onHold) return refuse(onHold);
  const { reserved, missing } = reservations(lot, asked, context);
  const data = { ...endsOf(lot, offer), ...newStay(lot, terms, context), ...defined({ reserved, arrival, entered }) };
  const events: AnyLotEvent[] = [...before, { type: 'OfferAccepted', data }];
  if (missing === undefined) return accept(...events);
  const taking = { party: missing, lot: lot.lot, transfer: offer.transfer, quantity: lot.quantity };
  const reserves = owes<ReserveTaking>('ReserveTaking', { ...taking, ...defined({ unoffered }) });
  return acceptAfter({ command: reserves, orElse: accountRejections.TakingNotReserved() }, ...events);
}
