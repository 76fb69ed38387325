// The request rows. A request for a specific lot is also listed in that lot's row until it is settled.
import { instantOf, type Recorded, type Unit } from '#kernel';
import { json, nullable, oneOf, temporal, type RowsOf } from '#runtime';
import type { LapseReason, TransferId } from '../lot-state/lot.events.ts';
import type { RequestEvent } from '../lot-state/request.events.ts';
import { updateLotRow, readLotColumn, type lotTables } from './lot.rows.ts';

/** A request is `offered` while an offer for it is open. The last four states are final. */
export const REQUEST_STATES = ['open', 'offered', 'met', 'declined', 'withdrawn', 'lapsed'] as const;
export type RequestState = (typeof REQUEST_STATES)[number];

export const requestTables = {
  request: temporal(
    {
      party: 'text',
      /** Null if the request is for an amount of a material. */
      lot: 'text?',
      material: 'text',
      amount: 'text?',
      unit: nullable(oneOf<Unit>()),
      /** The party that has to answer. It follows the lot's custodian while the request is open. */
      holder: 'text',
      purpose: 'text',
      state: oneOf<RequestState>(),
      transfer: 'text?',
      /** All the offers made for the request. */
      loads: json<readonly TransferId[]>(),
      requestedBy: 'text',
      requestedAt: 'instant',
      /** The new protocol that made the request lapse, if any. */
      because: nullable(json<LapseReason>()),
    },
    [['party'], ['lot'], ['holder', 'state']],
  ),
};

type Rows = RowsOf<typeof requestTables & typeof lotTables>;

const openRequestsFor = (rows: Rows, lot: string) => readLotColumn(rows, lot, 'requests');

export function projectMaterialRequested(
  { data, actor, time }: Recorded<Extract<RequestEvent, { type: 'MaterialRequested' }>>,
  rows: Rows,
): void {
  const { request, party, lot = null, material, quantity, holder, purpose } = data;
  rows.request.open(request, {
    party,
    lot,
    material,
    holder,
    purpose,
    state: 'open',
    transfer: null,
    loads: [],
    requestedBy: actor,
    amount: null,
    unit: null,
    ...quantity,
    requestedAt: instantOf(time),
    because: null,
  });
  if (lot !== null) updateLotRow(rows, lot, { requests: [...openRequestsFor(rows, lot), request] });
}

export function addOfferToRequest(rows: Rows, request: string, transfer: string): void {
  rows.request.change(request, { loads: [...rows.request.require(request).loads, transfer] });
}

export function settleRequest(
  rows: Rows,
  request: string,
  state: Exclude<RequestState, 'open' | 'offered'>,
  because: LapseReason | null = null,
): void {
  rows.request.change(request, { state, because });
  const lot = rows.request.cell(request, 'lot');
  if (lot) updateLotRow(rows, lot, { requests: openRequestsFor(rows, lot).filter((id) => id !== request) });
}

/** Reassigns a lot's open requests to its new holder. */
export function reassignRequests(rows: Rows, lot: string, holder: string): void {
  for (const request of openRequestsFor(rows, lot)) rows.request.change(request, { holder });
}
