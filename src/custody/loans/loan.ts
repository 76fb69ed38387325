// A loan is a handover of custody that is meant to come back. Offers and acceptances carry its terms, so every clause
// and quota applies to it as to any other handover.
import type { Charter, PartyId } from '#community';
import { addDays, defined, instantOf, msOf, msOfLocalTime, type Instant, type Rejection } from '#kernel';
import { isOutside, type Holder } from '../lot-state/holder.ts';
import type { Loan } from '../lot-state/lot.events.ts';
import type { HeldLot, OpenOffer } from '../lot-state/lot.ts';
import type { OfferTerms, TransferContext } from '../lots/transfer.context.ts';
import { loanRejections as rejections } from './rejections.ts';
import { custodyRejections } from '../lot-state/rejections.ts';

/** When a loan's last day ends in the community's time zone. */
export const endOfLastDay = (until: string, charter: Charter): Instant =>
  instantOf(msOfLocalTime(`${addDays(until, 1)}T00:00`, charter.status === 'absent' ? 'UTC' : charter.timeZone));

const returnDeadlineOf = ({ loan }: OfferTerms, charter: Charter): Instant | undefined =>
  loan?.until === undefined ? undefined : endOfLastDay(loan.until, charter);

/** The terms on which a lot is lent, or offered as a loan. */
export const loanOf = ({ loan, offer }: HeldLot): Loan | undefined => offer?.loan ?? loan;

/** Who has to give a lent lot back. That stays their duty while the community holds it in trust for them. */
export const borrowerOf = ({ offer, trust, custodian }: HeldLot): PartyId =>
  offer?.loan ? offer.to : (trust?.for ?? custodian);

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
  if (lot.loan) return custodyRejections.LotIsOnLoan({ lot: lot.lot });
  if (terms.passes !== 'custody' || terms.to === lot.owner) return rejections.NotALoan();
  const returnBy = returnDeadlineOf(terms, charter);
  if (returnBy === undefined) return isOutside(recipient) ? rejections.ReturnDayNeeded() : undefined;
  return msOf(returnBy) <= msOf(terms.occurredAt ?? now) ? rejections.ReturnDayHasPassed() : undefined;
}

export const loanOfferedBy = ({ lot, custodian }: HeldLot, terms: OfferTerms, charter: Charter): Loan | undefined =>
  terms.loan && { lender: custodian, source: lot, ...defined({ returnBy: returnDeadlineOf(terms, charter) }) };

/**
 * A loan follows the lot, so a borrower cannot end it by passing the lot on. It ends when the lender or the owner has
 * the lot again, or the lot is sold. The community takes it back for a lender who has left, and may never answer.
 */
export function loanAfterHandover(
  { loan }: HeldLot,
  offer: OpenOffer,
  { lender, recipient }: TransferContext,
): Loan | undefined {
  const { from, to, owner, passes } = offer;
  const isTakenBackForLender = lender?.kind === 'former' && recipient.kind === 'community';
  const ends = passes !== 'custody' || to === owner || [from, to].includes(loan?.lender ?? '') || isTakenBackForLender;
  return offer.loan ?? (ends ? undefined : loan);
}
