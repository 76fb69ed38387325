// Works out where a lot was at the time of a count, and how much of it the books showed.
import { subtract, type Instant, type Quantity } from '#kernel';
import type { HeldLot } from '../lot-state/lot.ts';
import { countRejections } from './rejections.ts';
import type { Whereabouts, LotBook } from '../movements/lot-book.ts';

/** The lot's amount and whereabouts at an earlier time. @throws Rejection CountTooOld */
export function lotAsOf(lot: HeldLot, book: LotBook, time: Instant): Whereabouts & { readonly quantity: Quantity } {
  const { forgottenUpTo = time } = book;
  if (time < forgottenUpTo) throw countRejections.CountTooOld({ lot: lot.lot });
  const since = book.changes.filter(({ at }) => at > time);
  const { owner, custodian, location, place } = since.find(({ from }) => from)?.from ?? lot;
  return {
    owner,
    custodian,
    location,
    place,
    quantity: since.reduce((left, { by }) => subtract(left, by), lot.quantity),
  };
}
