import type { Registered } from '#runtime';
import { offerExpiryProcess } from './lapse.process.ts';
import { lotEvents } from './lot.events.ts';
import { materialCustodyView } from './material-custody.view.ts';
import { requestEvents } from './request.events.ts';

export * from './columns.schemas.ts';
export * from './intake.ts';
export * from './lapse.process.ts';
export * from './lot.events.ts';
export * from './lot.ts';
export * from './lots.queries.ts';
export * from './material-custody.queries.ts';
export * from './material-custody.view.ts';
export * from './material.ts';
export * from './may.queries.ts';
export * from './rejections.ts';
export * from './request.events.ts';
export * from './request.ts';
export { lotNumberOf } from './rows/lot.rows.ts';
export * from './stock.queries.ts';
export * from './transfer.ts';

export const lotsRegistry: Registered = {
  events: [lotEvents, requestEvents],
  views: [materialCustodyView],
  processes: [offerExpiryProcess],
};
