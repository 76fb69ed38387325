// Lets a guardian raise a barrier at once, for a short time. A session or an ordinary vote can then extend it.
import { accept, decider, instantOf, msOf, refuse, type Act, type Decision } from '#kernel';
import {
  charter,
  communityRejections,
  capByEmergencyLimit,
  holdsRole,
  isInForce,
  effectOfBarrierScope,
  findUnratifiedDecision,
  type Charter,
  type CharterEvent,
} from '#community';
import type { ProposalContext } from '../proposals/proposal.decider.ts';
import { checkProposedText, type TextReferences } from '../proposals/text-checks.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { OrderBarrier } from './mandate.commands.ts';
import { emergencyRejections } from '../enactment/emergency-limits.ts';

/** How long a guardian's order lasts without ratification: just long enough to hold an emergency session. */
const MAX_ORDER_DURATION = { hours: 72 };

interface Context extends Pick<ProposalContext, 'membership'>, TextReferences, Act {
  /** The ids of the parties that the guardian represents. */
  readonly represented: readonly string[];
}

export const barrierOrderDecider = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'barrier-order',
  decide: {
    OrderBarrier(
      { title, scope, transit, reasons, until }: OrderBarrier,
      state,
      context: Context,
    ): Decision<CharterEvent> {
      const { membership, represented, actor, onBehalfOf, now, newId } = context;
      if (!holdsRole(membership, 'guardian') || onBehalfOf !== undefined)
        return refuse(proposalRejections.GuardianRequired());
      if (!isInForce(state)) return refuse(communityRejections.CommunityNotInForce());
      const barrier = { scope, transit, reasons, until: instantOf(msOf(until)) };
      const fault = checkProposedText(
        { title, prose: reasons, measure: { kind: 'raise-barrier', ...barrier } },
        state,
        context,
      );
      if (fault) return refuse(fault);
      if (scope.exceptions.some((one) => represented.includes(one))) return refuse(proposalRejections.OwnCase());
      const before = findUnratifiedDecision(state, [effectOfBarrierScope('closes', scope)]);
      if (before) return refuse(emergencyRejections.AwaitsRatification({ decision: before.proposal }));
      return accept({
        type: 'BarrierRaised',
        data: {
          proposal: newId(),
          by: actor,
          title,
          ...barrier,
          ...capByEmergencyLimit(barrier.until, now, MAX_ORDER_DURATION),
          charterRevision: state.revision + 1,
        },
      });
    },
  },
});
