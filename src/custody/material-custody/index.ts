export { lotNumberOf } from './lot.rows.ts';
export * from './lots.queries.ts';
export * from './material-custody.queries.ts';
export * from './material-custody.view.ts';
export { REQUEST_STATES, type RequestState } from './request.rows.ts';
export * from './stock.queries.ts';
export { TRANSFER_STATES, type TransferState } from './transfer.rows.ts';
