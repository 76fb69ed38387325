// The view of what is on loan, or offered as a loan. A row is keyed by its lot, and closed when the loan ends.
import { instantOf } from '#kernel';
import { oneOf, temporal, view, type Row, type RowsOf } from '#runtime';
import type { Loan, LotEvent } from '../lot-state/lot.events.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';

const columns = {
  lender: 'text',
  borrower: 'text',
  owner: 'text',
  returnBy: 'instant?',
  /** False while the loan is only an offer. */
  accepted: 'boolean',
  extendedBy: 'text?',
  extendedAt: 'instant?',
} as const;

const tables = {
  loan: temporal(columns, [['borrower'], ['lender']], { ordered: ['returnBy'] }),
  /** The loans of lots that were used up or lost. They are in no list, unless the material turns up again. */
  emptied: temporal(columns),
  /** The transfer that last brought a lent part back into a lot, until the lot is next split or offered. */
  putBack: temporal({ transfer: 'text' }),
  /** What a transfer meant for a loan, keyed by the transfer. The rows outlast the loan. */
  handover: temporal(
    {
      step: oneOf<'lent' | 'passed-on' | 'returned'>(),
      /** Who got the loan if it was lent, and otherwise who had it until then. */
      borrower: 'text',
      /** The day that was agreed at the time. */
      returnBy: 'instant?',
      /** The log position of the acceptance, by which a ledger entry finds the row. */
      acceptance: 'integer?',
    },
    [['acceptance']],
  ),
};

type Rows = RowsOf<typeof tables>;

const toRow = ({ lender, returnBy }: Loan, borrower: string, owner: string, accepted = true): Row<typeof columns> => ({
  lender,
  borrower,
  owner,
  returnBy: returnBy ?? null,
  accepted,
  extendedBy: null,
  extendedAt: null,
});

function dropOffer({ data: { lot } }: { readonly data: { readonly lot: string } }, { loan }: Rows): void {
  if (loan.cell(lot, 'accepted') === false) loan.close(lot);
}

function forgetPutBack({ putBack }: Rows, lot: string): void {
  if (putBack.current(lot)) putBack.close(lot);
}

type Offer = Extract<LotEvent, { type: 'CustodyOffered' }>['data'];

function noteHandover({ lot, transfer, loan: terms, to, owner, passes }: Offer, { loan, handover }: Rows): void {
  const row = terms ? toRow(terms, to, owner) : loan.current(lot);
  if (!row || passes !== 'custody') return;
  const step = terms ? 'lent' : [row.lender, owner].includes(to) ? 'returned' : 'passed-on';
  handover.open(transfer, { step, borrower: row.borrower, returnBy: row.returnBy, acceptance: null });
}

export const loansView = view<AnyLotEvent>()({
  name: 'loans',
  version: 2,
  tables,
  project: {
    CustodyOffered({ data }, rows) {
      const { lot, loan, to, owner } = data;
      noteHandover(data, rows);
      forgetPutBack(rows, lot);
      if (loan) rows.loan.open(lot, toRow(loan, to, owner, false));
    },
    OfferDeclined: dropOffer,
    OfferWithdrawn: dropOffer,
    OfferLapsed: dropOffer,
    OfferAccepted({ data: { lot, transfer, loan, to, owner }, position }, rows) {
      const before = rows.loan.current(lot);
      if (before && rows.handover.current(transfer))
        rows.handover.change(transfer, {
          acceptance: position,
          returnBy: before.returnBy,
          ...(!loan && { step: 'returned' }),
        });
      if (before) rows.loan.close(lot);
      const { extendedBy = null, extendedAt = null } = before ?? {};
      if (loan) rows.loan.open(lot, { ...toRow(loan, to, owner), extendedBy, extendedAt });
    },
    LoanExtended({ data: { lot, returnBy }, actor, time }, { loan }) {
      if (loan.current(lot)) loan.change(lot, { returnBy, extendedBy: actor, extendedAt: instantOf(time) });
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
