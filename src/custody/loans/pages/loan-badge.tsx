// Marks a lot in a list as being on loan, or overdue.
import { isLoanOverdue, loanOfLot, type LoanTables } from '#custody';
import { Badge } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';

export function LoanBadge({
  visit,
  loans,
  lot,
}: {
  readonly visit: Visit;
  readonly loans: LoanTables;
  readonly lot: string;
}) {
  const { onLoan, overdue } = visit.words.custody.loans;
  const loan = loanOfLot(loans, visit.viewer, lot);
  if (!loan) return null;
  return isLoanOverdue(loan, visit.now) ? <Badge tone="alarm">{overdue}</Badge> : <Badge>{onLoan}</Badge>;
}
