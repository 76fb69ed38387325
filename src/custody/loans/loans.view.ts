// The view of what is on loan, or offered as a loan. A row is keyed by its lot, and closed when the loan ends.
import { temporal, view, type Row, type RowsOf } from '#runtime';
import type { Loan } from '../lots/lot.events.ts';
import type { AnyLotEvent } from '../lots/lot.ts';

const columns = {
  lender: 'text',
  borrower: 'text',
  owner: 'text',
  returnBy: 'instant?',
  /** False while the loan is only an offer. */
  accepted: 'boolean',
} as const;

const tables = {
  loan: temporal(columns, [['borrower'], ['lender']], { ordered: ['returnBy'] }),
  /** The loans of lots that were used up or lost. They are in no list, unless the material turns up again. */
  emptied: temporal(columns),
  /** The transfer that last brought a lent part back into a lot, until the lot is next split or offered. */
  putBack: temporal({ transfer: 'text' }),
};

type Rows = RowsOf<typeof tables>;

const toRow = ({ lender, returnBy }: Loan, borrower: string, owner: string, accepted = true): Row<typeof columns> => ({
  lender,
  borrower,
  owner,
  returnBy: returnBy ?? null,
  accepted,
});

function dropOffer({ data: { lot } }: { readonly data: { readonly lot: string } }, { loan }: Rows): void {
  if (loan.cell(lot, 'accepted') === false) loan.close(lot);
}

function forgetPutBack({ putBack }: Rows, lot: string): void {
  if (putBack.current(lot)) putBack.close(lot);
}

export const loansView = view<AnyLotEvent>()({
  name: 'loans',
  version: 1,
  tables,
  project: {
    CustodyOffered({ data: { lot, loan, to, owner } }, rows) {
      forgetPutBack(rows, lot);
      if (loan) rows.loan.open(lot, toRow(loan, to, owner, false));
    },
    OfferDeclined: dropOffer,
    OfferWithdrawn: dropOffer,
    OfferLapsed: dropOffer,
    OfferAccepted({ data: { lot, loan, to, owner } }, rows) {
      if (rows.loan.current(lot)) rows.loan.close(lot);
      if (loan) rows.loan.open(lot, toRow(loan, to, owner));
    },
    LoanExtended({ data: { lot, returnBy } }, { loan }) {
      loan.change(lot, { returnBy });
    },
    LotSplit({ data: { lot, part, loan, custodian, owner } }, rows) {
      forgetPutBack(rows, lot);
      if (loan) rows.loan.open(part, toRow(loan, custodian, owner));
    },
    LotMerged({ data: { into, afterLoan } }, rows) {
      if (afterLoan === undefined) return;
      forgetPutBack(rows, into);
      rows.putBack.open(into, { transfer: afterLoan });
    },
    QuantityBooked({ data: { lot, left } }, { loan, emptied }) {
      const [from, to] = left.amount === '0' ? [loan, emptied] : [emptied, loan];
      const row = from.current(lot);
      if (!row) return;
      from.close(lot);
      to.open(lot, row);
    },
    OwnershipGivenUp({ data: { lot, person, community } }, { loan }) {
      const row = loan.current(lot);
      if (!row) return;
      const lender = row.lender === person ? community : row.lender;
      if (lender === row.borrower) loan.close(lot);
      else loan.change(lot, { owner: community, lender });
    },
  },
});
