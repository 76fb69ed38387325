// If the amount that arrived is outside the tolerance, the giver must explain the difference. The explanation is
// recorded but changes no stock.
import type { Membership, PartyId } from '#community';
import { accept, decider, describeEvents, refuse, type Act, type Event } from '#kernel';
import type { AccountEvent } from '../limits/account.events.ts';
import { actsFor, isInNameOf, type Holder } from '../lot-state/holder.ts';
import { membersAnd, type LotEvent, type LotId, type TransferId } from '../lot-state/lot.events.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import type { ExplainDifference } from './difference.commands.ts';
import { handoverRejections } from './rejections.ts';

interface Difference {
  readonly lot: LotId;
  readonly transfer: TransferId;
  readonly from: PartyId;
  readonly owner: PartyId;
  readonly to: PartyId;
}

export type DifferenceEvent = Event<
  'DifferenceExplained',
  Difference & { readonly agrees: boolean; readonly explanation: string }
>;

export const differenceEvents = describeEvents<DifferenceEvent>({
  DifferenceExplained: {
    wire: 'custody.difference-explained.v1',
    visibility: ({ from, owner, to }) => membersAnd(from, owner, to),
  },
});

interface ExplainingContext extends Act {
  readonly membership: Membership;
  readonly giver: Holder | undefined;
  /** Frees the missing amount in the receiver's ration, if it counts there. */
  readonly shortfallEnd: readonly AccountEvent[];
}

/** The state is the list of a lot's differences that are still unexplained. */
export const differenceDecider = decider<LotEvent | DifferenceEvent | AccountEvent, readonly Difference[]>()({
  name: 'open-differences',
  initial: [],
  evolve(open, event) {
    if (event.type === 'DifferenceExplained') return open.filter(({ transfer }) => transfer !== event.data.transfer);
    if (event.type !== 'OfferAccepted' || event.data.arrival?.difference !== 'open') return open;
    const { lot, transfer, from, owner, to } = event.data;
    return [...open, { lot, transfer, from, owner, to }];
  },
  decide: {
    ExplainDifference({ transfer, agrees, explanation }: ExplainDifference, open, context: ExplainingContext) {
      const { giver, membership } = context;
      const difference = open.find((one) => one.transfer === transfer);
      if (!difference || !giver) return refuse(handoverRejections.NoOpenDifference());
      if (!actsFor(giver, { act: context, membership }, 'transfers')) return refuse(handoverRejections.NotTheGiver());
      if (!isInNameOf(context, giver)) return refuse(custodyRejections.InAnotherName());
      const isConfirmed = agrees && context.actor !== difference.to;
      return accept<DifferenceEvent | AccountEvent>(
        { type: 'DifferenceExplained', data: { ...difference, agrees, explanation } },
        ...(isConfirmed ? context.shortfallEnd : []),
      );
    },
  },
});
