// Material custody: who owns, who holds what, where; the offers on their way and the requests that wait.
import { convert, instantOf, subtract, type Recorded, type Unit } from '../kernel/index.ts';
import { facts, temporal, view, type Row, type RowsOf } from '../runtime/index.ts';
import type { GrandfatheringEvent } from './enforcement/grandfathering.ts';
import { differenceBetween } from './handovers/arrival.ts';
import type { DifferenceEvent } from './handovers/difference.ts';
import type { LotEvent } from './lots/lot.events.ts';
import type { MaterialEvent } from './lots/material.ts';
import type { RequestEvent } from './lots/request.events.ts';
import { booked, changeLot, lotIn, lotTables, merged, numberOf, openLot, split } from './lot.rows.ts';
import type { Booking, MovementEvent } from './movements/movement.events.ts';
import type { PlaceEvent } from './movements/place.ts';
import { sourced } from './stock.rows.ts';

const tables = {
  material: temporal({ name: 'text', wasteCode: 'text?', productClass: 'text?' }),
  ...lotTables,
  place: temporal({ name: 'text', party: 'text' }, [['party']]),
  /** Links of the chain of custody: the intake, and every time that custody or ownership passed. */
  link: facts(
    {
      lot: 'text',
      how: 'text',
      /** Who has it from then on, and who had it before. */
      custodian: 'text',
      from: 'text?',
      /** Who owns it from then on, and who did before, where that was somebody else. */
      owner: 'text',
      formerOwner: 'text?',
      /** PersonIds of who took it over, who had offered it, and who had confirmed that. */
      by: 'text',
      offeredBy: 'text?',
      confirmedBy: 'json',
      transfer: 'text?',
      at: 'instant',
    },
    [['lot']],
  ),
  transfer: temporal(
    {
      lot: 'text',
      material: 'text',
      from: 'text',
      owner: 'text',
      to: 'text',
      passes: 'text',
      request: 'text?',
      /** offered, then accepted, declined, withdrawn or lapsed */
      state: 'text',
      offeredBy: 'text',
      offeredAt: 'instant',
      expiresAt: 'instant?',
      settledBy: 'text?',
      settledAt: 'instant?',
      /** PersonIds of second persons. */
      confirmedBy: 'json',
      /** The protocol that it lapsed by. */
      because: 'json?',
      /** What was offered. The other amounts have the same unit. */
      amount: 'text',
      unit: 'text',
      arrived: 'text?',
      accepted: 'text?',
      refused: 'text?',
      refusedLot: 'text?',
      reason: 'text?',
      evidence: 'json?',
      place: 'text?',
      /** When the load left and arrived, if that was written down later. */
      sentAt: 'instant?',
      arrivedAt: 'instant?',
      /** tolerated; or open, then agreed or disputed */
      difference: 'text?',
      explanation: 'text?',
      explainedBy: 'text?',
      explainedAt: 'instant?',
    },
    [['lot'], ['to', 'state'], ['from', 'state']],
  ),
  /** Transfers whose difference waits for the giver's answer. */
  unexplained: temporal({ from: 'text' }, [['from']]),
  request: temporal(
    {
      party: 'text',
      /** A request names a lot or an amount. */
      lot: 'text?',
      material: 'text',
      amount: 'text?',
      unit: 'text?',
      /** The lot's custodian, who has to answer; moves with custody while the request is open. */
      holder: 'text',
      purpose: 'text',
      /** open, offered (an offer that answers it is open), then met, declined, withdrawn or lapsed */
      state: 'text',
      transfer: 'text?',
      requestedBy: 'text',
      requestedAt: 'instant',
      /** The protocol that it lapsed by. */
      because: 'json?',
    },
    [['party'], ['lot'], ['holder', 'state']],
  ),
} as const;

/** How a link of the chain came about. */
export const LINKS = ['taken-in', 'found', 'made', 'split-off', 'handed-over', 'entrusted', 'returned', 'given-up'] as const;
export type Linked = (typeof LINKS)[number];

type Rows = RowsOf<typeof tables>;
type Transfer = Row<typeof tables.transfer.columns>;
type Settled = Recorded<Extract<LotEvent, { type: 'OfferAccepted' | 'OfferDeclined' | 'OfferWithdrawn' | 'OfferLapsed' }>>;
type Entrusted = Recorded<Extract<LotEvent, { type: 'CustodyEntrusted' | 'CustodyReturned' }>>;
type Answered = Recorded<Extract<RequestEvent, { type: 'RequestDeclined' | 'RequestWithdrawn' | 'RequestLapsed' }>>;

const waiting = (rows: Rows, lot: string): readonly string[] => lotIn(rows, lot).requests as readonly string[];

/** A link of the chain that no offer came before. */
const link = ({ actor, time }: Recorded, how: Linked, ends: { readonly lot: string; readonly custodian: string; readonly from?: string; readonly owner: string; readonly formerOwner?: string }) => ({
  from: null, formerOwner: null, ...ends, how, by: actor, offeredBy: null, confirmedBy: [], transfer: null, at: instantOf(time),
});

/** Without an offer: what was asked of the lot waits for who has it now. */
function passed(rows: Rows, event: Entrusted, to: { readonly custodian: string; readonly inTrustFor: string | null }): void {
  const { data: { lot, owner, person, community }, time } = event;
  const from = to.custodian === person ? community : person;
  rows.link.add(link(event, event.type === 'CustodyEntrusted' ? 'entrusted' : 'returned', { lot, owner, from, custodian: to.custodian }));
  changeLot(rows, lot, { ...to, heldFrom: instantOf(time), overdue: null });
  for (const id of waiting(rows, lot)) rows.request.change(id, { holder: to.custodian });
}

function settle(event: Settled, rows: Rows, state: 'accepted' | 'declined' | 'withdrawn' | 'lapsed', more: Partial<Transfer> = {}): void {
  const { transfer, request } = event.data;
  rows.transfer.change(transfer, { ...more, state, settledBy: event.actor, settledAt: instantOf(event.time) });
  if (request !== undefined) rows.request.change(request, state === 'accepted' ? { state: 'met' } : { state: 'open', transfer: null });
}

function letGo(event: Settled, rows: Rows, state: 'declined' | 'withdrawn' | 'lapsed'): void {
  settle(event, rows, state);
  changeLot(rows, event.data.lot, { transfer: null, offeredTo: null });
}

const stopWaiting = (rows: Rows, lot: string, request: string): void =>
  changeLot(rows, lot, { requests: waiting(rows, lot).filter((id) => id !== request) });

function answer(event: Answered, rows: Rows, state: 'declined' | 'withdrawn' | 'lapsed'): void {
  const { request, lot } = event.data;
  rows.request.change(request, { state });
  if (lot !== undefined) stopWaiting(rows, lot, request);
}

const UNSETTLED = {
  settledBy: null, settledAt: null, because: null, arrived: null, accepted: null, refused: null, refusedLot: null, reason: null, evidence: null,
  place: null, arrivedAt: null, difference: null, explanation: null, explainedBy: null, explainedAt: null,
};

/** By now the lot contains exactly what is accepted. */
function received({ data }: Extract<LotEvent, { type: 'OfferAccepted' }>, rows: Rows): Partial<Transfer> {
  const { amount: accepted } = lotIn(rows, data.lot);
  const { arrived, refused, ...remarks } = data.arrival ?? {};
  const amounts = { accepted, arrived: arrived?.amount ?? accepted, refused: refused?.amount ?? null };
  return { ...amounts, ...remarks, place: data.place ?? null, arrivedAt: data.occurredAt ?? null };
}

/** A giver's answer stays on record. A difference that is corrected away no longer waits for one. */
function reweigh({ transfer, arrived: weight }: NonNullable<Booking['reweighed']>, rows: Rows): void {
  const before = rows.transfer.current(transfer);
  if (!before) return;
  const unit = before.unit as Unit;
  const arrived = convert(weight, unit);
  rows.transfer.change(transfer, { arrived: arrived.amount, accepted: subtract(arrived, { amount: before.refused ?? '0', unit }).amount });
  const [difference, waits] = [differenceBetween({ amount: before.amount, unit }, arrived), before.difference === 'open'];
  if (before.explainedAt !== null || (waits && difference === 'open')) return;
  rows.transfer.change(transfer, { difference: difference === 'tolerated' ? difference : null });
  if (waits) rows.unexplained.close(transfer);
}

export const materialCustody = view<MaterialEvent | PlaceEvent | LotEvent | MovementEvent | RequestEvent | GrandfatheringEvent | DifferenceEvent>()({
  name: 'material-custody',
  version: 8,
  tables,
  project: {
    MaterialRegistered({ data }, rows) {
      rows.material.open(data.material, { name: data.name, wasteCode: data.wasteCode ?? null, productClass: data.productClass ?? null });
    },

    LotRegistered(event, rows) {
      const { data, time } = event;
      const { lot, material, quantity, method, instrument = null, ticket = null, owner, custodian, location, provenance, model } = data;
      const { amount, unit } = quantity;
      const held = { number: numberOf(lot), material, amount, unit, method, instrument, ticket, owner, custodian, location, provenance, model };
      const where = { place: data.place ?? null, container: null, mergedInto: null, madeOf: data.madeOf ?? null };
      openLot(rows, lot, { ...held, ...where, inTrustFor: null, heldFrom: instantOf(time), transfer: null, offeredTo: null, requests: [], leaveBy: data.leaveBy ?? null, overdue: null });
      sourced(rows, held, quantity, 1);
      rows.link.add(link(event, data.cause ?? 'taken-in', { lot, custodian, owner }));
    },

    PlaceRegistered: ({ data: { place, name, party } }, rows) => rows.place.open(place, { name, party }),
    LotSplit(event, rows) {
      const { part: lot, custodian, owner } = event.data;
      split(event, rows);
      rows.link.add(link(event, 'split-off', { lot, custodian, owner }));
    },
    LotMerged: merged,
    QuantityBooked(event, rows) {
      booked(event, rows);
      if (event.data.reweighed) reweigh(event.data.reweighed, rows);
    },
    LotMoved: ({ data: { lot, place, location } }, rows) => changeLot(rows, lot, { place, location }),
    LotPacked: ({ data: { lot, container } }, rows) => changeLot(rows, lot, { container }),

    CustodyOffered({ data, actor, time }, rows) {
      const { lot, material, transfer, from, owner, to, passes, request = null, expiresAt = null } = data;
      const offered = { lot, material, from, owner, to, passes, request, state: 'offered', offeredBy: actor, expiresAt };
      const { amount, unit } = lotIn(rows, lot);
      const when = { offeredAt: instantOf(time), sentAt: data.occurredAt ?? null };
      rows.transfer.open(transfer, { ...offered, ...when, amount, unit, confirmedBy: [], ...UNSETTLED });
      changeLot(rows, lot, { transfer, offeredTo: to });
      if (request !== null) rows.request.change(request, { state: 'offered', transfer });
    },

    TransferConfirmed({ data: { transfer, by } }, rows) {
      const before = (rows.transfer.current(transfer)?.confirmedBy ?? []) as readonly string[];
      rows.transfer.change(transfer, { confirmedBy: [...before, by] });
    },

    OfferAccepted(event, rows) {
      const { lot, transfer, from, owner, to, passes, request, location, place = null, leaveBy = null } = event.data;
      const { offeredBy = null, confirmedBy = [] } = rows.transfer.current(transfer) ?? {};
      const owned = passes === 'ownership-and-custody' && to !== owner ? { owner: to, formerOwner: owner } : { owner };
      rows.link.add({ ...link(event, 'handed-over', { lot, custodian: to, from, ...owned }), offeredBy, confirmedBy, transfer });
      settle(event, rows, 'accepted', received(event, rows));
      if (event.data.arrival?.difference === 'open') rows.unexplained.open(transfer, { from });
      // A request for a lot can be met with a part of it.
      const requested = request && rows.request.current(request)?.lot;
      if (request && requested && requested !== lot) stopWaiting(rows, requested, request);
      const requests = waiting(rows, lot).filter((id) => id !== request);
      changeLot(rows, lot, {
        custodian: to,
        inTrustFor: null,
        heldFrom: instantOf(event.time),
        leaveBy,
        overdue: null,
        ...(passes === 'ownership-and-custody' ? { owner: to } : {}),
        ...(location === undefined ? {} : { location, place }),
        transfer: null,
        offeredTo: null,
        requests,
      });
      for (const id of requests) rows.request.change(id, { holder: to });
    },
    DifferenceExplained({ data: { transfer, agrees, explanation }, actor, time }, rows) {
      const difference = agrees ? 'agreed' : 'disputed';
      rows.transfer.change(transfer, { difference, explanation, explainedBy: actor, explainedAt: instantOf(time) });
      if (rows.unexplained.current(transfer)) rows.unexplained.close(transfer);
    },
    OfferDeclined: (event, rows) => letGo(event, rows, 'declined'),
    OfferWithdrawn: (event, rows) => letGo(event, rows, 'withdrawn'),
    OfferLapsed(event, rows) {
      letGo(event, rows, 'lapsed');
      const { transfer, because } = event.data;
      if (because) rows.transfer.change(transfer, { because });
    },

    CustodyEntrusted: (event, rows) => passed(rows, event, { custodian: event.data.community, inTrustFor: event.data.person }),
    CustodyReturned: (event, rows) => passed(rows, event, { custodian: event.data.person, inTrustFor: null }),
    OwnershipGivenUp(event, rows) {
      const { lot, custodian, person, community } = event.data;
      rows.link.add(link(event, 'given-up', { lot, custodian, owner: community, formerOwner: person }));
      changeLot(rows, lot, { owner: community, ...(lotIn(rows, lot).inTrustFor === person ? { inTrustFor: null } : {}) });
    },

    StayJudged: ({ data: { lot, clauses, leaveBy = null } }, rows) => changeLot(rows, lot, clauses.length > 0 ? { overdue: clauses } : { leaveBy, overdue: null }),
    Grandfathered({ data: { stays = [] } }, rows) {
      // The lot may have left in the meantime: then its new holder's time is its own.
      for (const { lot, since, leaveBy } of stays) if (rows.lot.current(lot)?.heldFrom === since) changeLot(rows, lot, { leaveBy });
    },

    MaterialRequested({ data, actor, time }, rows) {
      const { request, party, lot = null, material, quantity, holder, purpose } = data;
      const asked = { party, lot, material, holder, purpose, state: 'open', transfer: null, requestedBy: actor };
      rows.request.open(request, { ...asked, amount: null, unit: null, ...quantity, requestedAt: instantOf(time), because: null });
      if (lot !== null) changeLot(rows, lot, { requests: [...waiting(rows, lot), request] });
    },
    RequestDeclined: (event, rows) => answer(event, rows, 'declined'),
    RequestWithdrawn: (event, rows) => answer(event, rows, 'withdrawn'),
    RequestLapsed(event, rows) {
      answer(event, rows, 'lapsed');
      rows.request.change(event.data.request, { because: event.data.because });
    },
  },
});
