// Which payday pays a load or a sale. Each function takes the paydays oldest first, and returns an index.
import type { PaydayTerms } from './payday.events.ts';
import type { Moment, SoldLine } from './step.ts';

const covers = ({ until, paidUntil }: PaydayTerms, position: number, day: string): boolean =>
  position <= until && (paidUntil === undefined || day <= paidUntil);

/** The first payday after it was entered, or -1. */
export const findPaydayOfLoad = (paydays: readonly PaydayTerms[], { position, day }: Moment): number =>
  paydays.findIndex((one) => covers(one, position, day));

/** The first payday after it got a price that did not postpone it, or -1. */
export const findPaydayOfSale = (paydays: readonly PaydayTerms[], { pricedAt, day, sale }: SoldLine): number =>
  pricedAt === null ? -1 : paydays.findIndex((one) => covers(one, pricedAt, day) && !one.postponed?.includes(sale));
