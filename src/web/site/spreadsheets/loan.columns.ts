// Spreadsheet columns for loans: their own list, and what they add to the lists of stock, handovers and movements.
import { isLoanOverdue, loanOfLot, type LoanHandoverRow, type LoanRow } from '#custody';
import { nameLoanStep } from '#web/pages/custody/loans/describe-loan.ts';
import { dayOf, msOf } from '#kernel';
import type { Column, Columns, Row } from './columns.ts';

/** Pages name the last day of a loan. The API has the midnight that ends it, which a spreadsheet shows as the next day. */
const dueDayColumn = (make: Columns, termsOf: (row: Row) => Pick<LoanRow, 'returnBy'> | undefined): Column =>
  make.column('day', 'dueBack', (row) => {
    const returnBy = termsOf(row)?.returnBy;
    return returnBy && dayOf(msOf(returnBy) - 1, make.visit.say.timeZone);
  });

const loanIn = ({ lookups, visit }: Columns, { key }: Row) => loanOfLot(lookups.loans, visit.viewer, String(key));

function loanStateColumn(make: Columns): Column {
  const { now, words } = make.visit;
  const { onLoan, overdue, notAccepted } = words.custody.loans;
  return make.text('loan', (row) => {
    const loan = loanIn(make, row);
    return loan && (isLoanOverdue(loan, now) ? overdue : loan.accepted ? onLoan : notAccepted);
  });
}

function loanPartyColumn(make: Columns, side: 'borrower' | 'lender'): Column {
  const column = make.name(side);
  return { ...column, of: (row) => column.of({ ...loanIn(make, row) }) };
}

/** What a row of `/loans` lacks: the lot's contents, and its day and state as pages show them. */
export function loanDetailColumns(make: Columns): Column[] {
  const lotOf = ({ key }: Row) => make.lookups.custody.lot.get(String(key));
  return [
    make.lot('lot', 'key'),
    make.text('material', (row) => make.materialName(lotOf(row)?.material)),
    ...make.quantity('quantity', lotOf),
    dueDayColumn(make, (row) => loanIn(make, row)),
    loanStateColumn(make),
  ];
}

const onlyIfSomeRow = (find: (row: Row) => object | undefined, columns: readonly Column[]): Column[] => {
  const isNeededBy = (row: Row): boolean => find(row) !== undefined;
  return columns.map((column) => ({ ...column, isNeededBy }));
};

/** For a list of lots. Left out if none of them is lent. */
export const lentLotColumns = (make: Columns): Column[] =>
  onlyIfSomeRow(
    (row) => loanIn(make, row),
    [
      loanStateColumn(make),
      loanPartyColumn(make, 'borrower'),
      loanPartyColumn(make, 'lender'),
      dueDayColumn(make, (row) => loanIn(make, row)),
    ],
  );

/** Left out if no row is part of a loan. */
function handoverColumns(make: Columns, handoverOf: (row: Row) => LoanHandoverRow | undefined): Column[] {
  const step = make.text('loan', (row) => {
    const handover = handoverOf(row);
    return handover && nameLoanStep(make.visit, handover);
  });
  return onlyIfSomeRow(handoverOf, [step, dueDayColumn(make, handoverOf)]);
}

export const loanTransferColumns = (make: Columns): Column[] =>
  handoverColumns(make, ({ key }) => make.lookups.loans.handover.get(String(key)));

export const loanMovementColumns = (make: Columns): Column[] =>
  handoverColumns(make, ({ kind, since }) =>
    kind === 'handed-over'
      ? make.lookups.loans.handover.list({ where: { acceptance: Number(since) }, limit: 1 }).rows[0]
      : undefined,
  );
