// Says who has a loan, from whom, and until when.
import type { LoanRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import { partyAsObject } from '../../lots/pages/naming.ts';

export const returnDayOf = ({ say }: Visit, { returnBy }: LoanRow): string | undefined =>
  returnBy === null ? undefined : say.end.date(returnBy);

export function describeLoan(visit: Visit, loan: LoanRow): string {
  const { terms, offered } = visit.words.custody.loans;
  const [borrower, day] = [partyAsObject(visit, loan.borrower), returnDayOf(visit, loan)];
  return loan.accepted
    ? terms({ lender: partyAsObject(visit, loan.lender), borrower, day })
    : offered({ borrower, day });
}
