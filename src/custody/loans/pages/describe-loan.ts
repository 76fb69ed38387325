// Says who has a loan, from whom, and until when.
import type { LoanRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import { partyAsObject, partyRelativeToReader } from '../../lots/pages/naming.ts';

export const returnDayOf = ({ say }: Visit, { returnBy }: LoanRow): string | undefined =>
  returnBy === null ? undefined : say.end.date(returnBy);

/** Undefined if members read of their own community's loan, which goes without saying. */
export const lenderNameOf = (visit: Visit, { lender }: LoanRow): string | undefined =>
  partyRelativeToReader(visit, lender).is === 'us' ? undefined : partyAsObject(visit, lender);

export function describeLoan(visit: Visit, loan: LoanRow): string {
  const { terms, offered } = visit.words.custody.loans;
  const [borrower, day] = [partyAsObject(visit, loan.borrower), returnDayOf(visit, loan)];
  return loan.accepted ? terms({ lender: lenderNameOf(visit, loan), borrower, day }) : offered({ borrower, day });
}
