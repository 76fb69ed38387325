// A loan is a handover of custody that is meant to come back. Offers and acceptances carry its terms, so every clause
// and quota applies to it as to any other handover.
import type { Charter } from '#community';
import { addDays, defined, instantOf, msOf, msOfLocalTime, type Instant, type Rejection } from '#kernel';
import { isOutside } from '../lots/holder.ts';
import type { Loan } from '../lots/lot.events.ts';
import type { HeldLot, OpenOffer } from '../lots/lot.ts';
import type { OfferTerms, TransferContext } from '../lots/transfer.context.ts';
import { loanRejections as rejections } from './rejections.ts';

/** When the loan's last day ends in the community's time zone. */
function returnDeadlineOf({ loan }: OfferTerms, charter: Charter): Instant | undefined {
  if (loan?.until === undefined || charter.status === 'absent') return undefined;
  return instantOf(msOfLocalTime(`${addDays(loan.until, 1)}T00:00`, charter.timeZone));
}

/** Returns undefined if the loan is in order, or the offer is not a loan. */
export function whyLotCannotBeLent(
  lot: HeldLot,
  terms: OfferTerms,
  { charter, recipient, now }: TransferContext,
): Rejection | undefined {
  if (!terms.loan) return undefined;
  if (lot.loan) return rejections.LotIsOnLoan({ lot: lot.lot });
  if (terms.passes !== 'custody' || terms.to === lot.owner) return rejections.NotALoan();
  const returnBy = returnDeadlineOf(terms, charter);
  if (returnBy === undefined) return isOutside(recipient) ? rejections.ReturnDayNeeded() : undefined;
  return msOf(returnBy) <= msOf(terms.occurredAt ?? now) ? rejections.ReturnDayHasPassed() : undefined;
}

export const loanOfferedBy = (
  { custodian, location, place }: HeldLot,
  terms: OfferTerms,
  charter: Charter,
): Loan | undefined =>
  terms.loan && { lender: custodian, location, ...defined({ place, returnBy: returnDeadlineOf(terms, charter) }) };

/**
 * A loan follows the lot, so a borrower cannot end it by passing the lot on. It ends when the lender or the owner has
 * the lot again, or the lot is sold.
 */
export function loanAfterHandover({ loan }: HeldLot, offer: OpenOffer): Loan | undefined {
  const { from, to, owner, passes } = offer;
  const ends = passes !== 'custody' || to === owner || [from, to].includes(loan?.lender ?? '');
  return offer.loan ?? (ends ? undefined : loan);
}

/**
 * Whether the community lent the lot, and holds it only in trust because the borrower has left. Its return is then a
 * handover from the community to itself.
 */
export const isDueToTrustee = ({ loan, trust, custodian }: HeldLot): boolean =>
  trust !== undefined && loan?.lender === custodian;
