// Decides on finds and recoveries. A find adds material that was not on the books. A recovery brings back stolen
// material.
import type { PartyId } from '#community';
import {
  accept,
  compare,
  decider,
  defined,
  isPositive,
  negated,
  subtract,
  type Act,
  type Fold,
  type Quantity,
} from '#kernel';
import { toRejection } from '../enforcement/check-transfer.ts';
import { canHold, isOutside } from '../lot-state/holder.ts';
import { findIntakeViolations, type IntakeContext } from '../lots/intake.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import { requireValidQuantity } from '../movements/movement.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { statelessHeapFold, beginLotMovement, type HeapContext } from './heap.ts';
import type { RecordFind, RecoverTaken } from './heaps.commands.ts';
import { heapRejections } from './rejections.ts';

/** The amounts stolen from a lot and not yet recovered, keyed by the owner at the time of the theft. */
type Missing = Readonly<Record<PartyId, Quantity>>;

export const missingFold: Fold<AnyLotEvent, Missing> = {
  name: 'missing',
  initial: {},
  evolve(missing, event) {
    if (event.type !== 'QuantityBooked' || event.data.cause !== 'taken') return missing;
    const { owner, change } = event.data;
    const before = missing[owner];
    return { ...missing, [owner]: before ? subtract(before, change) : negated(change) };
  },
};

interface FindContext extends HeapContext {
  readonly intake: Omit<IntakeContext, keyof Act>;
  readonly missing: Missing;
}

/** Found or recovered material is checked against the protocols like an intake. */
function assertMayAddMaterial(lot: HeldLot, context: FindContext): void {
  if (!canHold(context.intake.custodian)) throw custodyRejections.CannotHold({ party: lot.custodian });
  const violations = findIntakeViolations(lot, { ...context, ...context.intake });
  if (violations) throw toRejection(violations);
}

export const foundMaterialDecider = decider<AnyLotEvent, null>()({
  ...statelessHeapFold,
  decide: {
    RecordFind(command: RecordFind, _, context: FindContext) {
      const movement = beginLotMovement(command, context);
      const lot = movement.lot(command.lot);
      if (isOutside(context.intake.custodian)) throw custodyRejections.MayNotTakeIn();
      if (!canHold(context.intake.owner)) throw custodyRejections.CannotHold({ party: lot.owner });
      assertMayAddMaterial(lot, context);
      movement.book(lot.lot, {
        cause: 'found',
        change: requireValidQuantity(command.quantity),
        reason: command.reason,
      });
      return accept(...movement.events);
    },

    /**
     * A recovery is booked with the cause `taken`, so that the total for `taken` is always the amount still missing.
     */
    RecoverTaken(command: RecoverTaken, _, context: FindContext) {
      const movement = beginLotMovement(command, context);
      const lot = movement.lot(command.lot);
      const missing = context.missing[lot.owner];
      if (!missing || !isPositive(missing)) throw heapRejections.NothingIsMissing();
      const change = command.quantity ? requireValidQuantity(command.quantity) : missing;
      if (compare(change, missing) > 0) throw heapRejections.MoreThanWasTaken({ missing });
      assertMayAddMaterial(lot, context);
      movement.book(lot.lot, { cause: 'taken', change, ...defined({ reason: command.reason }) });
      return accept(...movement.events);
    },
  },
});
