// Loans on Today: a borrower's when they are nearly due, and overdue ones for their lenders and the keepers.
import {
  isLoanOverdue,
  listLoansOf,
  listOverdueLoans,
  loansView,
  materialCustodyView,
  type LoanRow,
  type LotRow,
} from '#custody';
import { after } from '#kernel';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { partiesForReaderTasks } from '../lots/handled-parties.ts';
import { describeMaterialAmount } from '../lots/naming.ts';
import { isKeeper } from '../recorded-handovers/handover-options.ts';
import { returnDayOf } from './describe-loan.ts';

const MAX_LOANS = 50;
/** A borrower is reminded on the last day of a loan and on the day before. */
const DUE_SOON = { days: 2 };

export async function loanTasks(visit: Visit): Promise<Task[]> {
  const { viewer, now } = visit;
  const { tasks: words } = visit.words.custody.loans;
  const loans = await visit.read(loansView);
  const custody = await visit.read(materialCustodyView);
  const parties = partiesForReaderTasks(visit);
  const toGiveBack = listLoansOf(loans, 'borrower', parties, MAX_LOANS).filter(
    (loan) => loan.accepted && isLoanOverdue(loan, after(now, DUE_SOON)),
  );
  const lent = isKeeper(visit)
    ? listOverdueLoans(loans, viewer, now, MAX_LOANS)
    : listLoansOf(loans, 'lender', parties, MAX_LOANS);
  const toGetBack = lent.filter((loan) => isLoanOverdue(loan, now) && !parties.includes(loan.borrower));

  function toTasks(kind: string, rows: readonly LoanRow[], title: (loan: LoanRow, lot: LotRow) => string): Task[] {
    return rows.flatMap((loan) => {
      const lot = custody.lot.get(loan.key);
      // A loan on its way back is the lender's task already, as an offer.
      if (!lot || lot.offeredTo === loan.lender) return [];
      return { kind, urgency: 'normal', title: title(loan, lot), href: `/lots/${loan.key}`, action: words.act };
    });
  }
  const describe = (loan: LoanRow, lot: LotRow) => ({
    goods: describeMaterialAmount(visit, custody, lot),
    day: returnDayOf(visit, loan) ?? '',
  });
  return [
    ...toTasks('loans-to-give-back', toGiveBack, (loan, lot) =>
      words.giveBack({ ...describe(loan, lot), isOverdue: isLoanOverdue(loan, now) }),
    ),
    ...toTasks('overdue-loans', toGetBack, (loan, lot) =>
      words.getBack({ ...describe(loan, lot), borrower: visit.nameNotingIfLeft(loan.borrower) }),
    ),
  ];
}
