// Decides on write-offs: material that was used up, disposed of, lost or stolen.
import { accept, decider, defined, negated } from '#kernel';
import { loanRejections } from '../loans/rejections.ts';
import { actsFor, isInNameOf } from '../lot-state/holder.ts';
import { isEmpty, type AnyLotEvent, type HeldLot } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { assertLotUnlocked, assertMayChangeLot } from '../movements/in-hand.ts';
import { Movement, requireValidQuantity } from '../movements/movement.ts';
import { movementRejections } from '../movements/rejections.ts';
import { statelessHeapFold, partId, type HeapContext } from './heap.ts';
import type { WriteOff, WriteOffCause } from './heaps.commands.ts';
import { heapRejections as rejections } from './rejections.ts';

/** Holding a lot gives no right to consume it. Facilities are the exception: they exist to process the community's material. */
function mayConsume(lot: HeldLot, context: HeapContext): boolean {
  const owner = context.holders.get(lot.owner);
  const custodian = context.holders.get(lot.custodian);
  if (owner?.kind === 'community' && custodian?.kind === 'facility') return true;
  return owner !== undefined && actsFor(owner, { act: context, membership: context.membership }, 'transfers');
}

/** A write-off ends a loan, so it is for the owner and not for the borrower. */
function assertMayWriteOffLoan(lot: HeldLot, context: HeapContext): void {
  const owner = context.holders.get(lot.owner);
  if (!owner || !actsFor(owner, { act: context, membership: context.membership }, 'transfers'))
    throw loanRejections.OnlyOwnerWritesOffLoan();
  if (!isInNameOf(context, owner)) throw custodyRejections.InAnotherName();
  assertLotUnlocked(lot);
}

const IS_DELIBERATE: Readonly<Record<WriteOffCause, boolean>> = {
  used: true,
  disposed: true,
  lost: false,
  taken: false,
};

function assertValidWriteOff({ cause, operation, reason }: WriteOff, lot: HeldLot, context: HeapContext): void {
  const isDeliberate = IS_DELIBERATE[cause];
  if (isDeliberate && !mayConsume(lot, context)) throw rejections.NotYoursToUse();
  if (!isDeliberate && reason === undefined) throw rejections.LossNeedsReason();
  if (cause === 'disposed' && operation === undefined) throw rejections.DisposalNeedsCode();
  if (cause !== 'disposed' && operation !== undefined) throw rejections.CodeIsForDisposal();
}

export const writeOffDecider = decider<AnyLotEvent, null>()({
  ...statelessHeapFold,
  decide: {
    WriteOff(command: WriteOff, _, context: HeapContext) {
      const { cause, operation, reason } = command;
      const movement = new Movement(context, context.lots, command.occurredAt);
      const lot = movement.lot(command.lot);
      if (lot.loan) assertMayWriteOffLoan(lot, context);
      else assertMayChangeLot(lot, context);
      if (isEmpty(lot) && !command.quantity) throw movementRejections.LotIsEmpty({ lot: lot.lot });
      assertValidWriteOff(command, lot, context);
      const gone = command.quantity ? requireValidQuantity(command.quantity) : lot.quantity;
      // A stolen part becomes a separate lot, so that it keeps its owner even if the rest changes hands.
      const from = cause === 'taken' && movement.hasMoreThan(lot.lot, gone) ? partId(context) : lot.lot;
      if (from !== lot.lot) movement.split(lot.lot, from, gone);
      movement.book(from, { cause, change: negated(gone), ...defined({ operation, reason }) });
      return accept(...movement.events);
    },
  },
});
