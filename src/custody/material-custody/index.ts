export { lotNumberOf } from './lot.rows.ts';
export * from './lots.queries.ts';
export * from './material-custody.queries.ts';
export * from './material-custody.view.ts';
export * from './stock.queries.ts';
