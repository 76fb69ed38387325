// The transfer rows: the offer, the amount that arrived, and the giver's explanation of any difference.
import {
  addAmounts,
  convert,
  instantOf,
  subtract,
  subtractAmounts,
  type Quantity,
  type Recorded,
  type Unit,
} from '#kernel';
import { json, nullable, oneOf, temporal, type RowsOf } from '#runtime';
import { locateAfterHandover, locateAsStated } from './departure.rows.ts';
import { classifyDifference, type DIFFERENCE_STATES } from '../lot-state/tolerance.ts';
import type { DifferenceEvent } from '../handovers/difference.ts';
import type { PhotosEvent } from '../handovers/photos.ts';
import type { KeeperEntry, LotEvent, LapseReason, Passes } from '../lot-state/lot.events.ts';
import type { Booking, NeverLeft, QuantityBooked } from '../lot-state/movement.events.ts';
import { addCustodyLink, type linkTables } from './link.rows.ts';
import { updateLotRow, readLotColumn, type lotTables } from './lot.rows.ts';
import { addOfferToRequest, reassignRequests, settleRequest, type requestTables } from './request.rows.ts';
import { isEnteredForReceiver, readBuyersWeight } from '../lot-state/buyers-weight.ts';

export const TRANSFER_STATES = ['offered', 'accepted', 'declined', 'withdrawn', 'lapsed', 'cancelled'] as const;
export type TransferState = (typeof TRANSFER_STATES)[number];

export const transferTables = {
  transfer: temporal(
    {
      lot: 'text',
      material: 'text',
      from: 'text',
      owner: 'text',
      to: 'text',
      passes: oneOf<Passes>(),
      request: 'text?',
      state: oneOf<TransferState>(),
      offeredBy: 'text',
      offeredAt: 'instant',
      expiresAt: 'instant?',
      settledBy: 'text?',
      settledAt: 'instant?',
      /** Ids of the people who confirmed the offer as a second person. */
      confirmedBy: json<readonly string[]>(),
      /** The new protocol that made the offer lapse, if any. */
      because: nullable(json<LapseReason>()),
      /** The amount offered, as corrected. The other amounts use the same unit. */
      amount: 'text',
      unit: oneOf<Unit>(),
      arrived: 'text?',
      buyersWeight: 'text?',
      accepted: 'text?',
      refused: 'text?',
      refusedLot: 'text?',
      reason: 'text?',
      evidence: nullable(json<readonly string[]>()),
      place: 'text?',
      /** When the load left, if the offer was recorded later. */
      sentAt: 'instant?',
      arrivedAt: 'instant?',
      /** Either `tolerated`, or `open` until the giver's answer makes it `agreed` or `disputed`. */
      difference: nullable(oneOf<(typeof DIFFERENCE_STATES)[number]>()),
      explanation: 'text?',
      explainedBy: 'text?',
      explainedAt: 'instant?',
      /** The keeper who recorded the handover on behalf of parties without an account, if one did. */
      enteredBy: 'text?',
      enteredFor: nullable(json<readonly string[]>()),
    },
    [['lot'], ['to', 'state'], ['from', 'state']],
  ),
  /** The giver's `heldFrom` before a keeper's handover, if that was backdated. Keyed by transfer, for its cancellation. */
  heldBefore: temporal({ heldFrom: 'instant' }),
  /** Corrections name an acceptance, or the weighing before it, by its log position. This finds its transfer. */
  arrival: temporal({ transfer: 'text' }),
  /** The transfers that broke a ban, which may have a quota. A row stays if a correction clears the breach. */
  marked: temporal({ sale: 'text', lot: 'text', material: 'text', to: 'text', occurredAt: 'instant' }),
  /** The open offers, keyed by lot id. */
  onOffer: temporal({ transfer: 'text' }),
  /** The transfers whose difference the giver has not yet explained. */
  unexplained: temporal({ from: 'text' }, [['from']]),
};

type Rows = RowsOf<typeof transferTables & typeof lotTables & typeof linkTables & typeof requestTables>;
type RecordedLotEvent<T extends LotEvent['type']> = Recorded<Extract<LotEvent, { type: T }>>;

const keeperEntryColumns = ({ entered }: { readonly entered?: KeeperEntry }) => ({
  enteredBy: entered?.by ?? null,
  enteredFor: entered?.for ?? null,
});

export function projectCustodyOffered({ data, actor, time }: RecordedLotEvent<'CustodyOffered'>, rows: Rows): void {
  const {
    lot,
    material,
    transfer,
    from,
    owner,
    to,
    passes,
    towards = null,
    request = towards,
    expiresAt = null,
    occurredAt: sentAt = null,
  } = data;
  rows.transfer.open(transfer, {
    lot,
    material,
    from,
    owner,
    to,
    passes,
    request,
    amount: readLotColumn(rows, lot, 'amount'),
    unit: readLotColumn(rows, lot, 'unit'),
    state: 'offered',
    offeredBy: data.entered?.by ?? actor,
    offeredAt: instantOf(time),
    sentAt,
    expiresAt,
    confirmedBy: [],
    settledBy: null,
    settledAt: null,
    because: null,
    arrived: null,
    buyersWeight: null,
    accepted: null,
    refused: null,
    refusedLot: null,
    reason: null,
    evidence: null,
    place: null,
    arrivedAt: null,
    difference: null,
    explanation: null,
    explainedBy: null,
    explainedAt: null,
    ...keeperEntryColumns(data),
  });
  updateLotRow(rows, lot, { transfer, offeredTo: to });
  rows.onOffer.open(lot, { transfer });
  if (request === null) return;
  addOfferToRequest(rows, request, transfer);
  if (towards === null) rows.request.change(request, { state: 'offered', transfer });
}

export function projectTransferConfirmed(
  { data: { transfer, by } }: RecordedLotEvent<'TransferConfirmed'>,
  rows: Rows,
): void {
  rows.transfer.change(transfer, { confirmedBy: [...rows.transfer.require(transfer).confirmedBy, by] });
}

/** Earlier events have already booked any difference, so the lot's amount is exactly the amount accepted. */
function markTransferAccepted(event: RecordedLotEvent<'OfferAccepted'>, rows: Rows): void {
  const { data, actor, time } = event;
  const { lot, transfer, from, arrival, place = null, occurredAt: arrivedAt = null } = data;
  const amount = readLotColumn(rows, lot, 'amount');
  rows.transfer.change(transfer, {
    state: 'accepted',
    settledBy: actor,
    settledAt: instantOf(time),
    accepted: amount,
    arrived: amount,
    place,
    arrivedAt,
    ...keeperEntryColumns(data),
  });
  if (!arrival) return;
  const { isStated: _, ...columns } = arrival;
  rows.transfer.change(transfer, {
    ...columns,
    arrived: arrival.arrived.amount,
    buyersWeight: readBuyersWeight(event, readLotColumn(rows, lot, 'unit')),
    refused: arrival.refused?.amount ?? null,
  });
  if (arrival.difference === 'open') rows.unexplained.open(transfer, { from });
}

function startHolding({ data, time }: RecordedLotEvent<'OfferAccepted'>, rows: Rows) {
  const limitsFrom = instantOf(time);
  const { lot, transfer, from, to, entered, occurredAt = limitsFrom } = data;
  const before = readLotColumn(rows, lot, 'heldFrom');
  if (entered && before !== readLotColumn(rows, lot, 'limitsFrom'))
    rows.heldBefore.open(transfer, { heldFrom: before });
  // Late entries are checked by the day only, so one can be dated before the giver had the lot.
  return from === to ? {} : { heldFrom: occurredAt < before ? before : occurredAt, limitsFrom };
}

export function projectOfferAccepted(event: RecordedLotEvent<'OfferAccepted'>, rows: Rows): void {
  const { lot, transfer, from, owner: before, to: custodian, passes, request, leaveBy = null } = event.data;
  const owner = passes === 'custody' ? before : custodian;
  const offeredBy = rows.transfer.cell(transfer, 'offeredBy') ?? null;
  const confirmedBy = rows.transfer.cell(transfer, 'confirmedBy') ?? [];
  addCustodyLink(rows, event, 'handed-over', {
    lot,
    custodian,
    from,
    owner,
    formerOwner: owner === before ? null : before,
    transfer,
    offeredBy,
    confirmedBy,
  });
  markTransferAccepted(event, rows);
  rows.arrival.open(String(event.position), { transfer });
  const stored = { location: readLotColumn(rows, lot, 'location'), place: readLotColumn(rows, lot, 'place') };
  updateLotRow(rows, lot, {
    ...locateAfterHandover(rows, event.data, stored),
    custodian,
    owner,
    ...startHolding(event, rows),
    leaveBy,
    inTrustFor: null,
    overdue: null,
    transfer: null,
    offeredTo: null,
  });
  rows.onOffer.close(lot);
  if (request !== undefined) settleRequest(rows, request, 'met');
  reassignRequests(rows, lot, custodian);
}

/** Nothing counts as accepted any more. The other amounts stay, so that the record can say what was cancelled. */
export function projectTransferCancelled(event: RecordedLotEvent<'TransferCancelled'>, rows: Rows): void {
  const {
    lot,
    transfer,
    from: custodian,
    owner,
    to,
    location,
    place = null,
    heldFrom: limitsFrom,
    leaveBy = null,
  } = event.data;
  const heldFrom = rows.heldBefore.cell(transfer, 'heldFrom') ?? limitsFrom;
  addCustodyLink(rows, event, 'cancelled', { lot, custodian, owner, from: to, formerOwner: to, transfer });
  rows.transfer.change(transfer, { state: 'cancelled', accepted: null });
  if (rows.marked.current(transfer)) rows.marked.close(transfer);
  const whereabouts = locateAsStated(rows, lot, { location, place });
  updateLotRow(rows, lot, { custodian, owner, ...whereabouts, heldFrom, limitsFrom, leaveBy, overdue: null });
  reassignRequests(rows, lot, custodian);
}

const STATE_BY_ENDING_EVENT = {
  OfferDeclined: 'declined',
  OfferWithdrawn: 'withdrawn',
  OfferLapsed: 'lapsed',
} as const;

/** Ends an offer that was not accepted. The lot stays where it is, and its request is reopened. */
export function projectOfferEnded(
  { type, data, actor, time }: RecordedLotEvent<keyof typeof STATE_BY_ENDING_EVENT>,
  rows: Rows,
): void {
  const { lot, transfer, request } = data;
  const because = type === 'OfferLapsed' ? data.because : undefined;
  rows.transfer.change(transfer, {
    state: STATE_BY_ENDING_EVENT[type],
    settledBy: actor,
    settledAt: instantOf(time),
    because: because ?? null,
  });
  updateLotRow(rows, lot, { transfer: null, offeredTo: null });
  rows.onOffer.close(lot);
  if (request !== undefined) rows.request.change(request, { state: 'open', transfer: null });
}

export function projectPhotosAdded({ data: { transfer, evidence } }: Recorded<PhotosEvent>, rows: Rows): void {
  const before = rows.transfer.require(transfer).evidence ?? [];
  rows.transfer.change(transfer, { evidence: [...before, ...evidence] });
}

export function projectDifferenceExplained(
  { data: { transfer, agrees, explanation }, actor, time }: Recorded<DifferenceEvent>,
  rows: Rows,
): void {
  rows.transfer.change(transfer, {
    difference: agrees ? 'agreed' : 'disputed',
    explanation,
    explainedBy: actor,
    explainedAt: instantOf(time),
  });
  if (rows.unexplained.current(transfer)) rows.unexplained.close(transfer);
}

/**
 * Applies a corrected weight on arrival. An existing explanation is kept, and a difference that is now within the
 * tolerance no longer needs one.
 */
export function projectCorrectedArrival(
  { transfer, arrived: weight }: NonNullable<Booking['reweighed']>,
  rows: Rows,
): void {
  const before = rows.transfer.current(transfer);
  if (!before) return;
  const { unit } = before;
  const arrived = convert(weight, unit);
  rows.transfer.change(transfer, {
    arrived: arrived.amount,
    ...(isEnteredForReceiver(before.to, before.enteredFor) && { buyersWeight: arrived.amount }),
    accepted: subtract(arrived, { amount: before.refused ?? '0', unit }).amount,
  });
  const difference = classifyDifference({ amount: before.amount, unit }, arrived);
  const waits = before.difference === 'open';
  if (before.explainedAt !== null || (waits && difference === 'open')) return;
  rows.transfer.change(transfer, { difference: difference === 'tolerated' ? difference : null });
  if (waits) rows.unexplained.close(transfer);
}

/** Lowers what was sent. A weight that the receiver gave stays, and is compared with the new amount. */
export function projectMistypedTransfer({ transfer, sent, arrived }: NeverLeft, rows: Rows): void {
  const { unit, refused, arrived: weighed } = rows.transfer.require(transfer);
  rows.transfer.change(transfer, { amount: convert(sent, unit).amount });
  if (!arrived) return projectCorrectedArrival({ transfer, arrived: { amount: weighed ?? '0', unit } }, rows);
  const { amount } = convert(arrived, unit);
  rows.transfer.change(transfer, { arrived: amount, accepted: subtractAmounts(amount, refused ?? '0') });
}

/** The transfer at a log position that a correction names. A cancelled one stays as it last stood. */
function findAcceptedAt(rows: Rows, position: number) {
  const transfer = rows.arrival.cell(String(position), 'transfer');
  const row = transfer === undefined ? undefined : rows.transfer.require(transfer);
  return transfer !== undefined && row?.state === 'accepted' ? { ...row, transfer } : undefined;
}

/** Nobody weighed the load on arrival, so all its amounts follow the corrected entry. */
function correctPassedOn(rows: Rows, position: number, change: Quantity): void {
  const row = findAcceptedAt(rows, position);
  if (!row) return;
  const correct = (amount: string | null) => addAmounts(amount ?? '0', convert(change, row.unit).amount);
  const amounts = { amount: correct(row.amount), arrived: correct(row.arrived), accepted: correct(row.accepted) };
  rows.transfer.change(row.transfer, { ...amounts, buyersWeight: null });
}

/** The difference on arrival changes while the weight stays, so another amount must have been sent. */
function correctSent(rows: Rows, position: number, change: Quantity): void {
  const row = findAcceptedAt(rows, position);
  if (!row) return;
  const { transfer, unit } = row;
  rows.transfer.change(transfer, { amount: subtract({ amount: row.amount, unit }, change).amount });
  projectCorrectedArrival({ transfer, arrived: { amount: row.arrived ?? '0', unit } }, rows);
}

/** Follows a booking that weighs a handover, corrects that weight, or corrects an entry from before a handover. */
export function projectBookingOnTransfers({ data, position }: Recorded<QuantityBooked>, rows: Rows): void {
  const { partOf, corrects, reweighed, passedOn = [], change } = data;
  if (partOf?.kind === 'transfer' && rows.transfer.current(partOf.id))
    rows.arrival.open(String(position), { transfer: partOf.id });
  if (reweighed) projectCorrectedArrival(reweighed, rows);
  else if (corrects !== undefined) correctSent(rows, corrects, change);
  for (const acceptance of passedOn)
    if (!reweighed || rows.arrival.cell(String(acceptance), 'transfer') !== reweighed.transfer)
      correctPassedOn(rows, acceptance, change);
}

export function projectBreachRecorded({ data }: RecordedLotEvent<'BreachRecorded'>, rows: Rows): void {
  const { transfer, sale, lot, material, to, occurredAt, broke } = data;
  if (broke.some(({ kind }) => kind === 'untouchable'))
    rows.marked.open(transfer, { sale, lot, material, to, occurredAt });
}
