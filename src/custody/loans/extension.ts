// Decides on changing the day on which a loan is due back. The day is only an agreement between lender and borrower, so
// a protocol's time limit runs on, and a breach of it stays on record.
import { holdsRole, loadCharterAndMembership, type Charter, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act, type Decision, type Rejection } from '#kernel';
import type { Load } from '#runtime';
import { actsFor, isInNameOf, isUnrepresented, speaksFor, type Holder } from '../lot-state/holder.ts';
import { isEmpty, lotFold, type AnyLotEvent, type Lot } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { loadHolderIfAny } from '../lots/transfer.context.ts';
import type { ExtendLoan } from './loan.commands.ts';
import { borrowerOf, endOfLastDay, loanOf } from './loan.ts';
import { loanRejections as rejections } from './rejections.ts';

interface ExtensionContext extends Act {
  readonly charter: Charter;
  /** The actor's membership. */
  readonly membership: Membership;
  readonly lender: Holder;
  readonly borrower: Holder;
}

export function loadExtensionContext(_: ExtendLoan, load: Load, act: Act, lot: Lot): Omit<ExtensionContext, keyof Act> {
  const { charter, membership } = loadCharterAndMembership(load, act);
  const held = lot.status === 'held' ? lot : undefined;
  return {
    charter,
    membership,
    lender: loadHolderIfAny(held && loanOf(held)?.lender, charter, load),
    borrower: loadHolderIfAny(held && borrowerOf(held), charter, load),
  };
}

/** What the community borrows is no keeper's own loan. */
export const isOwnLoan = (borrower: Holder, act: Act & { readonly membership: Membership }): boolean =>
  borrower.kind !== 'community' && speaksFor(borrower, { act, membership: act.membership }, 'transfers');

/** A keeper stands in for a lender who has no account, or has left. */
function whyActorCannotExtend(context: ExtensionContext): Rejection | undefined {
  const { lender, borrower, membership, now } = context;
  const actor = { act: context, membership };
  if (isOwnLoan(borrower, context)) return rejections.OwnLoan();
  const standsIn = holdsRole(membership, 'keeper') && (isUnrepresented(lender, now) || lender.kind === 'former');
  if (!standsIn && !actsFor(lender, actor, 'transfers')) return rejections.NotTheLender();
  return isInNameOf(context, lender) ? undefined : custodyRejections.InAnotherName();
}

export const extensionDecider = decider<AnyLotEvent, Lot>()({
  ...lotFold,
  decide: {
    ExtendLoan({ until }: ExtendLoan, state: Lot, context: ExtensionContext): Decision<AnyLotEvent> {
      if (state.status === 'absent') return refuse(custodyRejections.NoSuchLot());
      const loan = loanOf(state);
      if (!loan || isEmpty(state)) return refuse(rejections.NotOnLoan());
      const unauthorised = whyActorCannotExtend(context);
      if (unauthorised) return refuse(unauthorised);
      const returnBy = endOfLastDay(until, context.charter);
      if (returnBy <= context.now) return refuse(rejections.ReturnDayHasPassed());
      if (returnBy === loan.returnBy) return refuse(rejections.DueThatDayAlready());
      const { lot, material, owner, offer } = state;
      const parties = { owner, lender: loan.lender, borrower: borrowerOf(state) };
      const before = defined({ formerReturnBy: loan.returnBy, unaccepted: offer?.loan && (true as const) });
      return accept({ type: 'LoanExtended', data: { lot, material, ...parties, returnBy, ...before } });
    },
  },
});
