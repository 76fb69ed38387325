// Marks a lot in a list as being on loan, or overdue, and a handover as a step of a loan.
import { isLoanOverdue, loanOfLot, type LoanTables } from '#custody';
import { Badge } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import { nameLoanStep } from './describe-loan.ts';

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

export function LoanStepBadge({
  visit,
  loans,
  transfer,
}: {
  readonly visit: Visit;
  readonly loans: LoanTables;
  readonly transfer: string;
}) {
  const handover = loans.handover.get(transfer);
  return handover ? <Badge>{nameLoanStep(visit, handover)}</Badge> : null;
}
