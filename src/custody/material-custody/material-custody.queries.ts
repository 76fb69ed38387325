// Queries for the catalogue, transfers and requests. The tables are read as of one log position, and rows are filtered
// by viewer.
import { maySee, defined, type Audience, type Instant, type Viewer } from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import type { materialCustodyView } from './material-custody.view.ts';
import type { RequestState } from './request.rows.ts';
import type { TransferState } from './transfer.rows.ts';

type T = (typeof materialCustodyView)['tables'];
export type CustodyTables = ReaderOf<T>;
export type MaterialRow = Read<T['material']['columns']>;
export type LotRow = Read<T['lot']['columns']>;
export type LinkRow = Read<T['link']['columns']>;
export type TransferRow = Read<T['transfer']['columns']>;
export type RequestRow = Read<T['request']['columns']>;

/** Turns party ids into audiences, dropping nulls and duplicates. */
export const toPartyAudiences = (...ids: readonly (string | null)[]): Audience[] =>
  [...new Set(ids)].flatMap((party) => (party === null ? [] : { party }));

const whoMaySeeTransfer = ({ from, owner, to }: TransferRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(from, owner, to),
];
/** Only its receiver knows where a load was put. */
const redactTransfer = (viewer: Viewer, row: TransferRow): TransferRow =>
  row.place === null || maySee(viewer, ['community', { party: row.to }]) ? row : { ...row, place: null };

const whoMaySeeRequest = ({ party, holder }: RequestRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(party, holder),
];

/** Lists the catalogue of materials, which is public. */
export const listMaterials = ({ material }: CustodyTables, page: RequestedPage = {}): Page<MaterialRow> =>
  material.list(toPageOptions(page));

export interface TransferFilter {
  readonly lot?: string | undefined;
  readonly to?: string | undefined;
  readonly from?: string | undefined;
  /** Defaults to `offered` when filtering by `to` or `from`. */
  readonly state?: TransferState | undefined;
}

/** Lists the transfers that the viewer may see, newest first, optionally by lot, recipient or giver. */
export function listTransfers(
  { transfer }: CustodyTables,
  viewer: Viewer,
  { lot, to, from, state, ...page }: RequestedPage & TransferFilter = {},
): Page<TransferRow> {
  const indexedState = state ?? 'offered';
  const list =
    lot !== undefined
      ? { where: { lot } }
      : to !== undefined
        ? { where: { to, state: indexedState } }
        : from !== undefined
          ? { where: { from, state: indexedState } }
          : {};
  return readVisiblePage(viewer, whoMaySeeTransfer, (later) => {
    const { rows, ...rest } = transfer.list({ ...list, order: 'newest', ...toPageOptions(page, later) });
    const wanted = rows.filter(
      (row) => (to ?? row.to) === row.to && (from ?? row.from) === row.from && (state ?? row.state) === row.state,
    );
    return { ...rest, rows: wanted.map((row) => redactTransfer(viewer, row)) };
  });
}

/**
 * Counts one lot's transfers, or one party's open offers. Returns undefined for any other filter, because the cost of
 * counting would grow with the log.
 */
export function countTransfersIfCheap(
  { transfer }: CustodyTables,
  viewer: Viewer,
  { lot, to, from, state }: TransferFilter,
): number | undefined {
  if ([lot, to, from].filter((id) => id !== undefined).length !== 1) return undefined;
  if (!maySee(viewer, ['community', ...toPartyAudiences(to ?? from ?? null)])) return undefined;
  if (lot !== undefined) return state === undefined ? transfer.count({ lot }) : undefined;
  if ((state ?? 'offered') !== 'offered') return undefined;
  return transfer.count({ ...defined({ to, from }), state: 'offered' });
}

/** When a transfer was accepted or ended or, while it is open, when the load left. That can be before it was entered. */
export const happenedAtOf = ({ arrivedAt, settledAt, sentAt, offeredAt }: TransferRow): Instant =>
  arrivedAt ?? settledAt ?? sentAt ?? offeredAt;

export function transferById({ transfer }: CustodyTables, viewer: Viewer, id: string): TransferRow | undefined {
  const row = transfer.get(id);
  return row && maySee(viewer, whoMaySeeTransfer(row)) ? redactTransfer(viewer, row) : undefined;
}

/** Lists the transfers whose difference the giver has not yet explained, oldest first. */
export function listUnexplainedDifferences(
  tables: CustodyTables,
  viewer: Viewer,
  { from, ...page }: RequestedPage & Pick<TransferFilter, 'from'>,
): Page<TransferRow> {
  return readVisiblePage(viewer, whoMaySeeTransfer, (later) => {
    const { rows, ...rest } = tables.unexplained.list({
      ...(from === undefined ? {} : { where: { from } }),
      ...toPageOptions(page, later),
    });
    return { ...rest, rows: rows.flatMap(({ key }) => transferById(tables, viewer, key) ?? []) };
  });
}

export interface RequestFilter {
  readonly party?: string | undefined;
  readonly lot?: string | undefined;
  readonly holder?: string | undefined;
  /** Defaults to `open` when filtering by `holder`. */
  readonly state?: RequestState | undefined;
}

/** Lists the requests that the viewer may see, newest first, optionally by party, lot or holder. */
export function listRequests(
  { request }: CustodyTables,
  viewer: Viewer,
  { party, lot, holder, state, ...page }: RequestedPage & RequestFilter = {},
): Page<RequestRow> {
  const list =
    party !== undefined
      ? { where: { party } }
      : lot !== undefined
        ? { where: { lot } }
        : holder !== undefined
          ? { where: { holder, state: state ?? 'open' } }
          : {};
  return readVisiblePage(viewer, whoMaySeeRequest, (later) => {
    const { rows, ...rest } = request.list({ ...list, order: 'newest', ...toPageOptions(page, later) });
    const wanted = rows.filter(
      (row) =>
        (lot ?? row.lot) === row.lot && (holder ?? row.holder) === row.holder && (state ?? row.state) === row.state,
    );
    return { ...rest, rows: wanted };
  });
}

/**
 * Counts one lot's requests, or one holder's open requests. Returns undefined for any other filter, because the cost of
 * counting would grow with the log.
 */
export function countRequestsIfCheap(
  { request }: CustodyTables,
  viewer: Viewer,
  { party, lot, holder, state }: RequestFilter,
): number | undefined {
  if (party !== undefined || !maySee(viewer, ['community', ...toPartyAudiences(holder ?? null)])) return undefined;
  if (lot !== undefined) return holder === undefined && state === undefined ? request.count({ lot }) : undefined;
  return holder !== undefined && (state ?? 'open') === 'open' ? request.count({ holder, state: 'open' }) : undefined;
}

export function requestById({ request }: CustodyTables, viewer: Viewer, id: string): RequestRow | undefined {
  const row = request.get(id);
  return row && maySee(viewer, whoMaySeeRequest(row)) ? row : undefined;
}

/** Up to `limit` open offers to the party, newest first. */
export const listOpenOffersTo = ({ transfer }: CustodyTables, party: string, limit: number): readonly TransferRow[] =>
  transfer.list({ where: { to: party, state: 'offered' }, order: 'newest', limit }).rows;

/** Up to `limit` requests that wait for the party's answer, newest first. */
export const listOpenRequestsTo = ({ request }: CustodyTables, party: string, limit: number): readonly RequestRow[] =>
  request.list({ where: { holder: party, state: 'open' }, order: 'newest', limit }).rows;
