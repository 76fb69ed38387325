// What loans add to the reader's tasks and to a lot's page.
import {
  findActiveHoldOnLot,
  hasNoAccount,
  holdsView,
  loanOfLot,
  loansView,
  missingConfirmationRoles,
  viewerActsFor,
} from '#custody';
import { protocolStatusView } from '#governance';
import { dimensionOf, quantityOf } from '#kernel';
import { isOutsider } from '../../lots/pages/community-stock.ts';
import type { LotParts, StockParts } from '../../lots/pages/custody-pages.ts';
import { isKeeper, isLotAvailable } from '../../sales/pages/sale-options.ts';
import {
  AcceptLoanForm,
  AcceptReturnForm,
  GiveBackForm,
  LoanNotice,
  RecordReturnForm,
  type LoanOnLot,
} from './on-lot.page.tsx';
import { loanTasks } from './tasks.ts';

/** An offer that is packed, passes ownership or still needs a second person keeps the usual form. */
async function mayAcceptInOneTap({ visit, tables, row, loan }: LoanOnLot): Promise<boolean> {
  const { viewer, people, now } = visit;
  const offer = tables.transfer.get(row.transfer ?? '');
  if (offer?.passes !== 'custody' || row.container !== null) return false;
  const isForReader = loan.accepted
    ? offer.to === loan.lender && viewerActsFor(visit, offer.to, 'transfers')
    : offer.to === viewer.person;
  if (!isForReader) return false;
  const asking = { people, now, governance: await visit.read(protocolStatusView) };
  return missingConfirmationRoles(asking, { ...offer, madeOf: row.madeOf }, viewer.person).length === 0;
}

/** The command still checks for itself. */
function mayRecordLoanReturn({ visit, row, loan: { lender, borrower } }: LoanOnLot): boolean {
  if (!isKeeper(visit) || !isLotAvailable(visit, { ...row, inTrustFor: null })) return false;
  if (visit.people.member.get(borrower)?.status === 'suspended') return false;
  if (viewerActsFor(visit, lender, 'transfers') || hasNoAccount(visit, lender)) return true;
  return !isOutsider(visit, lender) && !viewerActsFor(visit, borrower, 'transfers');
}

async function showLoan(seen: LoanOnLot): Promise<LotParts> {
  const { visit, row, loan } = seen;
  const notice = <LoanNotice {...seen} />;
  if (visit.isPast || findActiveHoldOnLot(await visit.read(holdsView), row, visit.now)) return { notice };
  if (await mayAcceptInOneTap(seen))
    return {
      notice: loan.accepted ? <AcceptReturnForm {...seen} /> : <AcceptLoanForm {...seen} />,
      answersOffer: true,
    };
  if (mayRecordLoanReturn(seen)) return { notice: <RecordReturnForm {...seen} />, hasMainButton: true };
  if (isLotAvailable(visit, row) && viewerActsFor(visit, row.custodian, 'transfers'))
    return { notice: <GiveBackForm {...seen} />, hasMainButton: true };
  return { notice };
}

export const loansParts: StockParts = {
  tasks: loanTasks,
  async onLot(visit, row, tables) {
    const loan = loanOfLot(await visit.read(loansView), visit.viewer, row.key);
    if (loan) return showLoan({ visit, tables, row, loan });
    if (!isLotAvailable(visit, row) || !viewerActsFor(visit, row.custodian, 'transfers')) return {};
    // People lend tools and crates every week, but seldom a heap.
    const isBeside = dimensionOf(quantityOf(row).unit) === 'count';
    return { acts: [{ href: `/lots/${row.key}/loan`, text: visit.words.custody.loans.lend.title, isBeside }] };
  },
};
