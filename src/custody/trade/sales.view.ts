// The view of sales: each line's amounts as corrected, its price, and what came back of it. It has the sales that were
// made with `Sell`, and every other handover by which the community or a facility parted with what it owned.
import type { CharterEvent, PartyEvent } from '#community';
import { convert, countingDayOf, inBaseUnit, instantOf, msOf, negated, type Recorded, type Unit } from '#kernel';
import { view } from '#runtime';
import type { CorrectionEvent } from '../corrections/correction.events.ts';
import { saleIdOf } from '../lot-state/lot.events.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import type { Booking } from '../lot-state/movement.events.ts';
import type { TransferState } from '../material-custody/transfer.rows.ts';
import { addToLine, followEarlierEntry, recordChange, changeLine } from './change.rows.ts';
import type { SaleEvent } from './sale.events.ts';
import { salesTables, type LastPrice, type SalesRows as Rows } from './sales.tables.ts';
import { isEnteredForReceiver, readBuyersWeight } from '../lot-state/buyers-weight.ts';
import type { LedgerEvent } from '../ledger/entries.ts';
import { followReturns } from '../ledger/returns.rows.ts';

type Of<T extends AnyLotEvent['type']> = Recorded<Extract<AnyLotEvent, { type: T }>>;

export const SETTINGS = 'settings';

export const lastPriceKey = (material: string, unit: Unit): string =>
  `${material} ${inBaseUnit({ amount: '0', unit }).unit}`;

const isOurs = (rows: Rows, party: string): boolean => rows.ourSide.current(party) !== undefined;

const dayAt = (time: number, rows: Rows): string =>
  countingDayOf(time, rows.settings.cell(SETTINGS, 'timeZone') ?? 'UTC');

const dayOfEvent = ({ data, time }: Of<'CustodyOffered' | 'OfferAccepted'>, rows: Rows): string =>
  dayAt(data.occurredAt ? msOf(data.occurredAt) : time, rows);

function projectOffer(event: Of<'CustodyOffered'>, rows: Rows): void {
  const { transfer, lot, material, from, owner, to, passes } = event.data;
  if (passes === 'custody') return;
  const sale = saleIdOf(event);
  const kind = !isOurs(rows, owner) || isOurs(rows, to) ? 'other' : rows.party.current(to) ? 'outside' : 'member';
  if (kind === 'other' && !rows.whole.current(sale)) return;
  const { amount: sent, unit } = rows.lot.require(lot);
  const amounts = { unit, sent, arrived: null, isWeighed: false, buyersWeight: null, refused: '0', returned: '0' };
  const open = {
    state: 'offered',
    offeredAt: event.position,
    sentAt: event.data.occurredAt ?? instantOf(event.time),
    pricedAt: null,
    enteredOn: dayAt(event.time, rows),
    broke: [],
    price: null,
    isPrivate: false,
    isEntered: false,
    month: null,
    isPricedOrWeighed: false,
  } as const;
  const day = dayOfEvent(event, rows);
  rows.line.open(transfer, { sale, lot, material, from, owner, to, kind, sentOn: day, day, ...amounts, ...open });
}

function projectReturns(event: Recorded<LedgerEvent>, rows: Rows): void {
  for (const { sale, amount } of followReturns(rows, event, (lot) => rows.lot.require(lot))) {
    const transfer = rows.entry.cell(String(sale), 'transfer');
    const { unit } = inBaseUnit(rows.lot.require(event.data.lot));
    if (transfer) addToLine(rows, transfer, 'returned', { amount, unit });
  }
}

function notePriced(rows: Rows, transfer: string, position: number): void {
  const { state, price, pricedAt } = rows.line.require(transfer);
  if (pricedAt === null && state === 'accepted' && price?.currency) rows.line.change(transfer, { pricedAt: position });
}

function projectAcceptance(event: Of<'OfferAccepted'>, rows: Rows): void {
  const { lot, transfer, to, passes, arrival, entered } = event.data;
  if (passes === 'custody') return;
  projectReturns(event, rows);
  const line = rows.line.current(transfer);
  if (!line) return;
  const day = dayOfEvent(event, rows);
  const month = line.kind === 'other' ? null : day.slice(0, 7);
  const arrived = convert(arrival?.arrived ?? rows.lot.require(lot), line.unit).amount;
  const buyersWeight = readBuyersWeight(event, line.unit);
  changeLine(rows, transfer, {
    state: 'accepted',
    day,
    month,
    arrived,
    isWeighed: buyersWeight !== null,
    buyersWeight,
    isEntered: isEnteredForReceiver(to, entered?.for),
    refused: arrival?.refused?.amount ?? '0',
  });
  notePriced(rows, transfer, event.position);
  rows.entry.open(String(event.position), { transfer });
  if (month !== null && !rows.month.current(month)) rows.month.open(month, {});
}

function noteStatedWeight(rows: Rows, transfer: string): void {
  const { isEntered, arrived, state } = rows.line.require(transfer);
  changeLine(rows, transfer, { isWeighed: true, ...(isEntered && state === 'accepted' && { buyersWeight: arrived }) });
}

/** The transfer that the booking weighs on arrival, or whose weight on arrival it corrects. */
function weighedTransferOf({ partOf, reweighed }: Booking): string | undefined {
  return partOf?.kind === 'transfer' ? partOf.id : reweighed?.transfer;
}

function projectWeighing({ data, position }: Of<'QuantityBooked'>, rows: Rows): void {
  const transfer = weighedTransferOf(data);
  if (transfer === undefined || !rows.line.current(transfer)) return;
  rows.line.change(transfer, { isPricedOrWeighed: true });
  if (data.reweighed) addToLine(rows, transfer, 'arrived', data.change);
  else rows.entry.open(String(position), { transfer });
  noteStatedWeight(rows, transfer);
}

/** An earlier entry of the lot was wrong. If the buyer has weighed it since, that only changes what was sent. */
function correctSentAmount(event: Of<'QuantityBooked'>, rows: Rows): void {
  const { corrects, reweighed, change } = event.data;
  if (corrects === undefined || reweighed) return;
  const entry = rows.entry.current(String(corrects));
  if (entry) followEarlierEntry(rows, event, entry.transfer, negated(change), ['sent']);
}

/** Corrects the lines that passed on the wrong amount, apart from the one that the booking weighs. */
function correctPassedOnLines(event: Of<'QuantityBooked'>, rows: Rows): void {
  const booking = event.data;
  const weighed = weighedTransferOf(booking);
  for (const position of booking.passedOn ?? []) {
    const entry = rows.entry.current(String(position));
    if (!entry || entry.transfer === weighed) continue;
    followEarlierEntry(rows, event, entry.transfer, booking.change, ['sent', 'arrived']);
    changeLine(rows, entry.transfer, { isWeighed: false, buyersWeight: null });
  }
}

/** If the buyer has weighed the line, the booking of its difference has lowered what was sent. */
function lowerMistypedLine({ data: { neverLeft, quantity } }: Of<'LotSplit'>, rows: Rows): void {
  if (!neverLeft?.arrived || !rows.line.current(neverLeft.transfer)) return;
  addToLine(rows, neverLeft.transfer, 'sent', negated(quantity));
  addToLine(rows, neverLeft.transfer, 'arrived', negated(quantity));
}

function projectBooking(event: Of<'QuantityBooked'>, rows: Rows): void {
  const booking = event.data;
  rows.lot.change(booking.lot, booking.left);
  projectWeighing(event, rows);
  correctSentAmount(event, rows);
  correctPassedOnLines(event, rows);
  projectReturns(event, rows);
}

const endAs =
  (state: TransferState) =>
  ({ data: { transfer } }: Of<'OfferDeclined' | 'OfferWithdrawn' | 'OfferLapsed'>, rows: Rows): void => {
    if (rows.line.current(transfer)) rows.line.change(transfer, { state });
  };

function rememberPrice({ lastPrice }: Rows, key: string, latest: LastPrice): void {
  const before = lastPrice.current(key);
  if (!before) return lastPrice.open(key, { ...latest, earlier: null });
  const { earlier, ...last } = before;
  if (latest.day >= last.day) lastPrice.change(key, { ...latest, earlier: last.sale === latest.sale ? earlier : last });
}

/** A price that was entered by mistake is not suggested for the next sale. */
function forgetPrice({ lastPrice, cancellation }: Rows, key: string, sale: string): void {
  const last = lastPrice.current(key);
  if (last?.sale !== sale) return;
  const { earlier } = last;
  if (earlier && !cancellation.current(earlier.sale)) lastPrice.change(key, { ...earlier, earlier: null });
  else lastPrice.close(key);
}

function projectCancelledLine(event: Of<'TransferCancelled'>, rows: Rows): void {
  const { transfer, material } = event.data;
  const { sale, unit } = rows.line.require(transfer);
  changeLine(rows, transfer, { state: 'cancelled', broke: [] });
  projectReturns(event, rows);
  forgetPrice(rows, lastPriceKey(material, unit), sale);
}

function endWaiting({ data: { sale } }: SaleEvent, rows: Rows): void {
  if (rows.waiting.current(sale)) rows.waiting.close(sale);
}

export const salesView = view<CharterEvent | PartyEvent | AnyLotEvent | CorrectionEvent | SaleEvent>()({
  name: 'sales',
  version: 11,
  tables: salesTables,
  project: {
    CommunityFounded({ data: { community, timeZone } }, rows) {
      rows.settings.open(SETTINGS, { timeZone, currency: null });
      rows.party.open(community, {});
      rows.ourSide.open(community, {});
    },
    PartyRegistered({ data: { party, kind } }, rows) {
      rows.party.open(party, {});
      if (kind === 'facility') rows.ourSide.open(party, {});
    },
    PartyJoined: ({ data: { party, into } }, rows) => rows.double.open(party, { joinedTo: into }),
    LotRegistered: ({ data: { lot, quantity } }, rows) => rows.lot.open(lot, quantity),
    LotSplit(event, rows) {
      const { lot, part, quantity, left } = event.data;
      rows.lot.open(part, quantity);
      rows.lot.change(lot, left);
      lowerMistypedLine(event, rows);
      projectReturns(event, rows);
    },
    LotMerged(event, rows) {
      rows.lot.change(event.data.into, event.data.total);
      projectReturns(event, rows);
    },
    QuantityBooked: projectBooking,
    SaleRecorded: ({ data }, rows) => rows.whole.open(data.sale, {}),
    CustodyOffered: projectOffer,
    OfferAccepted: projectAcceptance,
    BreachRecorded: ({ data: { transfer, broke } }, rows) => rows.line.change(transfer, { broke }),
    BreachCorrected: ({ data: { transfer, broke } }, rows) => rows.line.change(transfer, { broke }),
    TransferCancelled: projectCancelledLine,
    OfferDeclined: endAs('declined'),
    OfferWithdrawn: endAs('withdrawn'),
    OfferLapsed: endAs('lapsed'),
    OwnershipGivenUp: projectReturns,
    PriceSet(event, rows) {
      const { sale, transfer, material, price = null, proposedBy, isPrivate = false } = event.data;
      const { price: formerPrice, unit, day, kind, returned } = rows.line.require(transfer);
      if (returned !== '0') rows.repriced.put(transfer, { returned });
      if (proposedBy) recordChange(rows, event, { transfer, proposedBy, formerPrice, price });
      if (proposedBy && !isPrivate) rows.notice.put(sale, { to: event.data.to, at: instantOf(event.time) });
      rows.line.change(transfer, { price, isPrivate, isPricedOrWeighed: true });
      notePriced(rows, transfer, event.position);
      // What a member asks for their own lot must not become what keepers are offered as our price.
      if (price?.currency === undefined || kind === 'other') return;
      rows.settings.change(SETTINGS, { currency: price.currency });
      if (price.per !== 'line') rememberPrice(rows, lastPriceKey(material, unit), { price, day, sale });
    },
    CorrectionMade(event, rows) {
      const { entry, proposedBy, was, quantity: arrived } = event.data;
      const transfer = rows.entry.cell(String(entry), 'transfer');
      rows.proposer.put(event.commandId, { person: proposedBy });
      if (transfer) recordChange(rows, event, { transfer, proposedBy, was, arrived });
    },
    WeightStated(event, rows) {
      const { transfer, proposedBy, arrived } = event.data;
      recordChange(rows, event, { transfer, proposedBy, was: arrived, arrived });
      noteStatedWeight(rows, transfer);
    },
    SaleCorrectionProposed({ data: { sale, correction, proposedBy, lines, cancellation = null } }, rows) {
      rows.waiting.open(sale, { correction, proposedBy, lines, cancellation });
      if (rows.declined.current(sale)) rows.declined.close(sale);
    },
    SaleCorrected(event, rows) {
      rows.proposer.put(event.commandId, { person: event.data.proposedBy });
      endWaiting(event, rows);
    },
    SaleCancelled(event, rows) {
      const { sale, proposedBy, reason } = event.data;
      rows.cancellation.open(sale, { at: instantOf(event.time), proposedBy, confirmedBy: event.actor, reason });
      rows.notice.put(sale, { to: event.data.to, at: instantOf(event.time) });
      endWaiting(event, rows);
    },
    SaleCorrectionDropped({ data: { sale }, actor: by, time }, rows) {
      const { proposedBy, cancellation } = rows.waiting.require(sale);
      rows.waiting.close(sale);
      if (by !== proposedBy)
        rows.declined.open(sale, { at: instantOf(time), by, proposedBy, isCancellation: cancellation !== null });
    },
  },
});
