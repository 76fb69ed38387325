// What loans add to the reader's tasks and to a lot's page.
import {
  findActiveHoldOnLot,
  holdsView,
  loanOfLot,
  loansView,
  missingConfirmationRoles,
  transferById,
  viewerActsFor,
  type TransferRow,
} from '#custody';
import { protocolStatusView } from '#governance';
import { dimensionOf } from '#kernel';
import type { LotParts, StockParts } from '../lots/custody-pages.ts';
import { isKeeper, isLotAvailable } from '../recorded-handovers/handover-options.ts';
import {
  AcceptLoanForm,
  AcceptReturnForm,
  EndUnacceptedLoanForm,
  GiveBackForm,
  GivenBackPanel,
  LoanNotice,
  PutBackNotice,
  RecordReturnForm,
  type LoanOnLot,
} from './on-lot.page.tsx';
import { hasLenderLeft, holderOf } from './describe-loan.ts';
import { mayRecordLoanReturn } from './return.page.tsx';
import { loanTasks } from './tasks.ts';

/** An offer that is packed, passes ownership or still needs a second person keeps the usual form. */
async function mayAcceptInOneTap({ visit, row, loan }: LoanOnLot, offer: TransferRow): Promise<boolean> {
  const { viewer, people, now } = visit;
  if (offer.passes !== 'custody' || row.container !== null) return false;
  const isForReader = loan.accepted
    ? offer.to === loan.lender && viewerActsFor(visit, offer.to, 'transfers')
    : offer.to === viewer.person;
  if (!isForReader) return false;
  const asking = { people, now, governance: await visit.read(protocolStatusView) };
  return missingConfirmationRoles(asking, { ...offer, madeOf: row.madeOf }, viewer.person).length === 0;
}

function mayEndUnacceptedLoan({ visit, row, loan }: LoanOnLot): boolean {
  if (loan.accepted || row.container !== null || viewerActsFor(visit, loan.borrower, 'transfers')) return false;
  return viewerActsFor(visit, loan.lender, 'transfers') || mayRecordLoanReturn(visit, row, loan);
}

const hasGivenBack = ({ visit, row, loan }: LoanOnLot): boolean =>
  row.offeredTo === loan.lender &&
  row.container === null &&
  viewerActsFor(visit, row.custodian, 'transfers') &&
  !viewerActsFor(visit, loan.lender, 'transfers');

async function showLoan(seen: LoanOnLot): Promise<LotParts> {
  const { visit, tables, row, loan } = seen;
  const notice = <LoanNotice {...seen} />;
  if (visit.isPast || findActiveHoldOnLot(await visit.read(holdsView), row, visit.now)) return { notice };
  const offer = tables.transfer.get(row.transfer ?? '');
  if (offer && (await mayAcceptInOneTap(seen, offer)))
    return {
      notice: loan.accepted ? <AcceptReturnForm {...seen} offer={offer} /> : <AcceptLoanForm {...seen} offer={offer} />,
      answersOffer: true,
    };
  if (mayEndUnacceptedLoan(seen))
    return { notice: <EndUnacceptedLoanForm {...seen} />, hasMainButton: true, answersOffer: true };
  if (hasGivenBack(seen)) return { notice: <GivenBackPanel {...seen} />, answersOffer: true };
  if (!loan.accepted || row.transfer !== null) return { notice };
  if (mayRecordLoanReturn(visit, row, loan)) return { notice: <RecordReturnForm {...seen} />, hasMainButton: true };
  const { waitsFor } = visit.words.custody.loans;
  const lender = { lender: visit.name(loan.lender) };
  if (visit.people.member.get(loan.lender)?.status === 'suspended')
    return { notice: <LoanNotice {...seen} note={waitsFor.suspension(lender)} /> };
  if (hasLenderLeft(visit, loan))
    return { notice: <LoanNotice {...seen} note={waitsFor.keeper({ lender: visit.capitalisedName(loan.lender) })} /> };
  if (isLotAvailable(visit, row) && viewerActsFor(visit, row.custodian, 'transfers'))
    return { notice: <GiveBackForm {...seen} />, hasMainButton: true };
  return isKeeper(visit) ? { notice: <LoanNotice {...seen} note={waitsFor.lender(lender)} /> } : { notice };
}

export const loansParts: StockParts = {
  tasks: loanTasks,
  async onLot(visit, row, tables) {
    const loans = await visit.read(loansView);
    const loan = loanOfLot(loans, visit.viewer, row.key);
    if (loan) return { ...(await showLoan({ visit, tables, row, loan })), holder: holderOf(visit, row, loan) };
    const putBack = loans.putBack.get(row.key);
    const transfer = putBack && transferById(tables, visit.viewer, putBack.transfer);
    const notice = transfer && (
      <PutBackNotice visit={visit} tables={tables} transfer={transfer} handover={loans.handover.get(transfer.key)} />
    );
    if (!isLotAvailable(visit, row) || !viewerActsFor(visit, row.custodian, 'transfers')) return { notice };
    // People lend tools and crates every week, but seldom a heap.
    const isBeside = dimensionOf(row.unit) === 'count';
    return { notice, links: [{ href: `/lots/${row.key}/loan`, text: visit.words.custody.loans.lend.title, isBeside }] };
  },
};
