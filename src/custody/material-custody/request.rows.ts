// The request rows. A request for a specific lot is also listed in that lot's row until it is settled.
import { instantOf, type Recorded } from '#kernel';
import { temporal, type RowsOf } from '#runtime';
import type { RequestEvent } from '../lot-state/request.events.ts';
import { updateLotRow, readLotColumn, type lotTables } from './lot.rows.ts';

export const requestTables = {
  request: temporal(
    {
      party: 'text',
      /** Null if the request is for an amount of a material. */
      lot: 'text?',
      material: 'text',
      amount: 'text?',
      unit: 'text?',
      /** The party that has to answer. It follows the lot's custodian while the request is open. */
      holder: 'text',
      purpose: 'text',
      /** `open`, or `offered` while an offer for it is open. Ends as `met`, `declined`, `withdrawn` or `lapsed`. */
      state: 'text',
      transfer: 'text?',
      /** Ids of all the offers made for the request. */
      loads: 'json',
      requestedBy: 'text',
      requestedAt: 'instant',
      /** The new protocol that made the request lapse, if any. */
      because: 'json?',
    },
    [['party'], ['lot'], ['holder', 'state']],
  ),
};

type Rows = RowsOf<typeof requestTables & typeof lotTables>;

const openRequestsFor = (rows: Rows, lot: string) => readLotColumn(rows, lot, 'requests') as readonly string[];

export function projectMaterialRequested(
  { data, actor, time }: Recorded<Extract<RequestEvent, { type: 'MaterialRequested' }>>,
  rows: Rows,
): void {
  const { request, party, lot = null, material, quantity, holder, purpose } = data;
  const columns = {
    party,
    lot,
    material,
    holder,
    purpose,
    state: 'open',
    transfer: null,
    loads: [],
    requestedBy: actor,
  };
  rows.request.open(request, {
    ...columns,
    amount: null,
    unit: null,
    ...quantity,
    requestedAt: instantOf(time),
    because: null,
  });
  if (lot !== null) updateLotRow(rows, lot, { requests: [...openRequestsFor(rows, lot), request] });
}

export function addOfferToRequest(rows: Rows, request: string, transfer: string): void {
  rows.request.change(request, { loads: [...(rows.request.cell(request, 'loads') as readonly string[]), transfer] });
}

export function settleRequest(
  rows: Rows,
  request: string,
  state: 'met' | 'declined' | 'withdrawn' | 'lapsed',
  because: object | null = null,
): void {
  rows.request.change(request, { state, because });
  const lot = rows.request.cell(request, 'lot');
  if (lot) updateLotRow(rows, lot, { requests: openRequestsFor(rows, lot).filter((id) => id !== request) });
}

/** Reassigns a lot's open requests to its new holder. */
export function reassignRequests(rows: Rows, lot: string, holder: string): void {
  for (const request of openRequestsFor(rows, lot)) rows.request.change(request, { holder });
}
