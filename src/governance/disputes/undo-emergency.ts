// Ends an emergency decision when its vote is annulled, from that log position on. A decision that an ordinary vote has
// since ratified stays in force.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import {
  charter,
  findProtocolInForce,
  isInForce,
  findRemainingEffect,
  type Charter,
  type CharterEvent,
  type CharterInForce,
} from '#community';
import { commandToRun, process } from '#runtime';
import { proposalIdOf } from '../proposal-state/proposal-id.ts';
import type { UndoDecision } from './dispute.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { enactmentRejections } from '../proposal-state/rejections.ts';

/** The events that end whatever is still in force from an emergency decision, as if it had expired. */
function eventsEndingDecision(state: CharterInForce, proposal: string, { now }: Act): CharterEvent[] {
  const charterRevision = state.revision + 1;
  const lifted = state.barriers.find((one) => one.lifted?.by === proposal && now < one.lifted.until);
  if (lifted) return [{ type: 'BarrierRestored', data: { barrier: lifted.barrier, charterRevision } }];
  const decision = state.emergencies.find((one) => one.proposal === proposal);
  const stands = decision && findRemainingEffect(state, decision, now);
  switch (stands?.kind) {
    case 'protocol':
      return [{ type: 'ProtocolEnded', data: { proposal, protocol: stands.protocol, charterRevision } }];
    case 'barrier':
      return [{ type: 'BarrierEnded', data: { barrier: stands.barrier, charterRevision } }];
    default:
      return [];
  }
}

export const undoEmergencyDecider = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'undoing',
  decide: {
    UndoDecision({ proposal }: UndoDecision, state, act: Act): Decision<CharterEvent> {
      if (!isInForce(state)) return refuse(enactmentRejections.NotPassed());
      const annulled: CharterEvent = { type: 'EmergencyAnnulled', data: { proposal } };
      const suspension = state.suspensions.find(({ ratified, over }) => ratified?.by === proposal && !over);
      const text = suspension && findProtocolInForce(state, suspension.protocol);
      if (!suspension?.ratified || !text)
        return accept<CharterEvent>(...eventsEndingDecision(state, proposal, act), annulled);
      const { protocol, clause } = suspension;
      const { before: until } = suspension.ratified;
      const suspended = { protocol, clause, charterRevision: text.charterRevision };
      // The annulled vote had ratified a guardian's suspension. If that suspension's original end time has not passed,
      // it continues until then.
      if (act.now < until)
        return accept({ type: 'EmergencyAnnulled', data: { proposal, suspended: { ...suspended, until } } });
      return accept<CharterEvent>({ type: 'SuspensionEnded', data: suspended }, annulled);
    },
  },
});

export const undoEmergencyProcess = process<ProposalEvent | CharterEvent>()({
  name: 'annulled-undoing',
  version: 1,
  opens: { ProposalAnnulled: (event) => (event.data.enacted ? { key: proposalIdOf(event) } : undefined) },
  discharges: { EmergencyAnnulled: proposalIdOf },
  run: ({ key }) => commandToRun<UndoDecision>('UndoDecision', { proposal: key }),
});
