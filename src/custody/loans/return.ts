// Decides on a keeper's word that a loan came back. It is recorded as a handover to the lender that the borrower did
// not confirm. A loan that the borrower never accepted is withdrawn instead.
import {
  charter,
  CHARTER_STREAM,
  holdsRole,
  memberStream,
  membership,
  type Membership,
  type PartyId,
} from '#community';
import { decider, defined, refuse, type Act, type Decision } from '#kernel';
import type { Load } from '#runtime';
import { loadDestination } from '../movements/destination.ts';
import { actsFor, isInNameOf, isOutside, isUnrepresented, loadHolder, type Holder } from '../lot-state/holder.ts';
import { lotFold, type AnyLotEvent, type Lot } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { loadHolderIfAny, loadOfferContext } from '../lots/transfer.context.ts';
import { endOffer } from '../lots/transfer.ts';
import { recordBothSides, type HandoverContext } from '../recorded-handovers/recorded-handover.ts';
import { isOwnLoan } from './extension.ts';
import type { RecordLoanReturn } from './loan.commands.ts';
import { borrowerOf, loanOf } from './loan.ts';
import { findHome } from './putting-back.ts';
import { loanRejections as rejections } from './rejections.ts';

interface ReturnContext extends HandoverContext {
  /** The lot's holder, the person for whom it is held in trust, or the party that has yet to accept the loan. */
  readonly borrower: Holder;
  /** The lender's membership, if the lender is a member. */
  readonly lendingMember: Membership | undefined;
}

/** The lender or, for one who has left, the community. */
function findWhoTakesBack(lender: PartyId, load: Load): PartyId {
  const rules = load(charter, CHARTER_STREAM);
  return rules.status !== 'absent' && loadHolder(lender, rules, load).kind === 'former' ? rules.community : lender;
}

export function loadReturnContext(
  { quantity, place, occurredAt }: RecordLoanReturn,
  load: Load,
  act: Act,
  lot: Lot,
): Omit<ReturnContext, keyof Act> {
  const held = lot.status === 'held' ? lot : undefined;
  // Without a loan the command is refused, whoever is loaded as the recipient.
  const lender = (held && loanOf(held)?.lender) ?? act.actor;
  const to = findWhoTakesBack(lender, load);
  const offer = loadOfferContext(
    lot,
    { to, passes: 'custody', transfer: act.newId(), ...defined({ quantity, occurredAt }) },
    load,
    act,
  );
  const home = place ?? (held && to === lender ? findHome(held, offer.loanSource)?.place : undefined);
  return {
    ...offer,
    isLoanReturn: true,
    destination: home === undefined ? undefined : loadDestination(home, load),
    borrower: loadHolderIfAny(held && borrowerOf(held), offer.charter, load),
    lendingMember: offer.recipient.kind === 'member' ? load(membership, memberStream(to)) : undefined,
  };
}

export const returnDecider = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    RecordLoanReturn(
      { quantity, place, occurredAt }: RecordLoanReturn,
      lot: Lot,
      context: ReturnContext,
    ): Decision<AnyLotEvent> {
      const { borrower, recipient: lender, lendingMember, membership: keeper, now } = context;
      if (lot.status === 'absent') return refuse(custodyRejections.NoSuchLot());
      if (!holdsRole(keeper, 'keeper')) return refuse(rejections.OnlyKeepersRecordReturns());
      if (!loanOf(lot)) return refuse(rejections.NotOnLoan());
      if (!isInNameOf(context, lender)) return refuse(custodyRejections.InAnotherName());
      const absent = [borrower, lender].filter(
        (side) => !actsFor(side, { act: context, membership: keeper }, 'transfers'),
      );
      // Nobody clears their own debt, and an outside lender with an account answers for itself.
      const couldAccept = absent.includes(lender) && !isUnrepresented(lender, now);
      if (couldAccept && (isOutside(lender) || !absent.includes(borrower)))
        return refuse(rejections.LenderMustAccept());
      if (occurredAt && isOwnLoan(borrower, context)) return refuse(rejections.OwnLoan());
      if (lot.offer?.loan)
        return (quantity ?? place ?? occurredAt)
          ? refuse(rejections.LoanNotAccepted())
          : endOffer('OfferWithdrawn', { lot, offer: lot.offer }, context);
      const terms = { to: lender.id, passes: 'custody', ...defined({ quantity, occurredAt }) } as const;
      return recordBothSides(lot, terms, { absent, taker: lendingMember ?? keeper }, context);
    },
  },
});
