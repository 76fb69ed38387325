export * from './balances.queries.ts';
export { lotNumberOf } from './lot.rows.ts';
export * from './links.queries.ts';
export * from './lots.queries.ts';
export * from './material-custody.queries.ts';
export * from './material-custody.view.ts';
export type { RequestState } from './request.rows.ts';
export * from './stock.queries.ts';
export type { TransferState } from './transfer.rows.ts';
