// A loan is a handover of custody that is meant to come back. Offers and acceptances carry its terms, so every clause
// and quota applies to it as to any other handover.
import type { Charter } from '#community';
import { addDays, defined, instantOf, msOf, msOfLocalTime, type Instant, type Rejection } from '#kernel';
import { isOutside, type Holder } from '../lots/holder.ts';
import type { Loan } from '../lots/lot.events.ts';
import type { HeldLot, OpenOffer } from '../lots/lot.ts';
import type { OfferTerms, TransferContext } from '../lots/transfer.context.ts';
import { loanRejections as rejections } from './rejections.ts';

/** When the loan's last day ends in the community's time zone. */
function returnDeadlineOf({ loan }: OfferTerms, charter: Charter): Instant | undefined {
  if (loan?.until === undefined || charter.status === 'absent') return undefined;
  return instantOf(msOfLocalTime(`${addDays(loan.until, 1)}T00:00`, charter.timeZone));
}

/** Whether the offer would take a loan that has no day for its return out of the community. */
const leavesWithoutDay = ({ loan, owner }: HeldLot, { to, passes }: OfferTerms, recipient: Holder): boolean =>
  loan !== undefined &&
  loan.returnBy === undefined &&
  passes === 'custody' &&
  isOutside(recipient) &&
  ![loan.lender, owner].includes(to);

/** Returns undefined if the loan is in order, or the offer has nothing to do with a loan. */
export function whyLotCannotBeLent(
  lot: HeldLot,
  terms: OfferTerms,
  { charter, recipient, now }: TransferContext,
): Rejection | undefined {
  if (!terms.loan) return leavesWithoutDay(lot, terms, recipient) ? rejections.LoanStaysInside() : undefined;
  if (lot.loan) return rejections.LotIsOnLoan({ lot: lot.lot });
  if (terms.passes !== 'custody' || terms.to === lot.owner) return rejections.NotALoan();
  const returnBy = returnDeadlineOf(terms, charter);
  if (returnBy === undefined) return isOutside(recipient) ? rejections.ReturnDayNeeded() : undefined;
  return msOf(returnBy) <= msOf(terms.occurredAt ?? now) ? rejections.ReturnDayHasPassed() : undefined;
}

export const loanOfferedBy = ({ lot, custodian }: HeldLot, terms: OfferTerms, charter: Charter): Loan | undefined =>
  terms.loan && { lender: custodian, source: lot, ...defined({ returnBy: returnDeadlineOf(terms, charter) }) };

/**
 * A loan follows the lot, so a borrower cannot end it by passing the lot on. It ends when the lender or the owner has
 * the lot again, or the lot is sold.
 */
export function loanAfterHandover({ loan }: HeldLot, offer: OpenOffer): Loan | undefined {
  const { from, to, owner, passes } = offer;
  const ends = passes !== 'custody' || to === owner || [from, to].includes(loan?.lender ?? '');
  return offer.loan ?? (ends ? undefined : loan);
}
