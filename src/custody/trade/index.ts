import type { Registered } from '#runtime';
import { saleEvents } from './sale.events.ts';
import { salesView } from './sales.view.ts';

export { decimalsOf, formatMoneyIn, placesOf } from './money.ts';
export { valueAt, type Price } from './price.ts';
export type { PriceSet, SaleEvent } from './sale.events.ts';
export { altersFigure, listChangesOfLine, saleLineOf, type SaleLine, type SalesTables } from './sales.queries.ts';
export { returnedOf } from './standing.ts';
export { sumSales, sumShortfalls, type MaterialTotal } from './totals.ts';
export { salesView };

export const tradeRegistry: Registered = { events: [saleEvents], views: [salesView] };
