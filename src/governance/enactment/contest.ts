// The steps between certification and enactment: contest period, timelock, guardians' veto and override vote.
import { accept, decider, defineRejections, refuse, type Act, type Decision } from '#kernel';
import { holdsRole, isForCouncil, type Membership } from '#community';
import type { EndContest, EndTimelock, VetoProposal } from './enactment.commands.ts';
import { blockingDisputes, type Disputes } from '../disputes/dispute.ts';
import { decidedTextOf, replacedRoleOf, type SingleMeasure } from '../proposal-state/measure.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { electedOptionOf, hasConflictOfInterest, proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import { undertakingSettledEvent } from '../proposal-state/undertaking.events.ts';
import type { FrozenTerms } from '../proposal-state/certificate.ts';
import { startTimelock, openOverrideVote } from '../counting/enactment-delays.ts';
import { extensionFor } from '../outages/making-up.ts';
import type { Downtime } from '../outages/periods.ts';

const vetoRejections = defineRejections({
  NoVeto: [
    409,
    'this proposal cannot be vetoed',
    'The charter allows no veto on it, it concerns the guardians, or a vote has overridden the veto. You can propose reversing it instead.',
  ],
  GroundNotListed: [422, 'the charter does not allow a veto on this ground', 'Choose one of the grounds it lists.'],
  VetoedAlready: [409, 'you have already vetoed this proposal', 'You do not need to do anything else.'],
  VetoWindowOver: [409, 'the deadline for a veto has passed', 'You can propose reversing the decision instead.'],
});

/**
 * Whether a measure removes a guardian or changes only the veto rules. Guardians cannot veto such a measure. They can
 * veto one that also changes other rules, so that nobody can avoid a veto by bundling.
 */
function targetsGuardians(measure: SingleMeasure, membershipOf: (person: string) => Membership): boolean {
  if (measure.kind === 'change-rules') return Object.keys(measure.rules).every((rule) => rule === 'veto');
  if (!('person' in measure)) return false;
  switch (measure.kind) {
    case 'recall-role':
      return measure.role === 'guardian';
    case 'expel-member':
      return membershipOf(measure.person).roles.includes('guardian');
    case 'grant-role':
      return false;
  }
}

interface VetoContext {
  readonly membership: Membership;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  readonly membershipOf: (person: string) => Membership;
  /** Returns the sealing settings for the next round, if this round's ballots were sealed. */
  readonly sealedFor?: () => FrozenTerms['sealing'];
}

/** The key of the scheduled task that ends a proposal's contest period. */
export const contestEndKey = (proposal: string): string => `contest ${proposal}`;

export const preEnactmentDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    EndContest(
      _: EndContest,
      state,
      context: { readonly disputes: Disputes } & Downtime & Act,
    ): Decision<ProposalEvent> {
      const { disputes, now } = context;
      return withProposalInPhase(state, ['contestable', 'failed', 'veto-upheld'], (present) => {
        const { status, contestableUntil: until } = present;
        if (until === undefined || now < until) return refuse(proposalRejections.NotYetDue({ due: until ?? null }));
        if (blockingDisputes(disputes, present.round).length > 0)
          return refuse(proposalRejections.NotYetDue({ due: 'the end of its disputes' }));
        // If the vote was disputed, being late is no sign of an outage.
        const extension = extensionFor(present, context, {
          isDue: disputes.every(({ round }) => round !== present.round),
        });
        if (extension) return accept(extension);
        // The proposal failed, so there is nothing to release. Just mark the scheduled task as done.
        if (status !== 'contestable')
          return refuse(
            proposalRejections.WrongPhase({ phase: status }),
            undertakingSettledEvent(contestEndKey(present.proposal)),
          );
        return accept(
          startTimelock(present, present.rollRound === undefined ? 'ContestOver' : 'VetoOverridden', now) ?? {
            type: 'ProposalReleased',
            data: { proposal: present.proposal, reason: 'ContestOver' },
          },
        );
      });
    },

    EndTimelock(_: EndTimelock, state, context: Downtime & Act): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'timelocked', (present) => {
        const { until: due, vetoUntil } = present.timelock as NonNullable<typeof present.timelock>;
        if (context.now < due) return refuse(proposalRejections.NotYetDue({ due }));
        const extension = extensionFor(present, context, { isDue: due === vetoUntil });
        if (extension) return accept(extension);
        return accept({ type: 'ProposalReleased', data: { proposal: present.proposal, reason: 'TimelockOver' } });
      });
    },

    VetoProposal(
      { ground, reasons }: VetoProposal,
      state,
      { membership, representatives, membershipOf, sealedFor, actor, now }: VetoContext & Act,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'timelocked', (present) => {
        const { proposal: id, text, frozen, timelock, vetoes = [] } = present;
        const { veto } = frozen?.aftermath ?? {};
        const vetoUntil = timelock?.vetoUntil;
        if (!holdsRole(membership, 'guardian')) return refuse(proposalRejections.GuardianRequired());
        // Guardians cannot use the veto to keep each other in office or to protect their own powers.
        if (
          !veto ||
          vetoUntil === undefined ||
          replacedRoleOf(text.measure) === 'guardian' ||
          targetsGuardians(decidedTextOf(text, electedOptionOf(present)).measure, membershipOf)
        )
          return refuse(vetoRejections.NoVeto());
        if (now >= vetoUntil) return refuse(vetoRejections.VetoWindowOver({ vetoUntil }));
        if (hasConflictOfInterest(present, actor, representatives)) return refuse(proposalRejections.OwnCase());
        if (!veto.grounds.includes(ground)) return refuse(vetoRejections.GroundNotListed({ grounds: veto.grounds }));
        if (vetoes.some(({ guardian }) => guardian === actor)) return refuse(vetoRejections.VetoedAlready());
        const cast: ProposalEvent = { type: 'VetoCast', data: { proposal: id, guardian: actor, ground, reasons } };
        const guardians = [...vetoes.map(({ guardian }) => guardian), actor];
        if (guardians.length < veto.guardians) return accept(cast);
        const sealing = frozen?.sealing && sealedFor?.();
        return accept<ProposalEvent>(
          cast,
          { type: 'ProposalVetoed', data: { proposal: id, guardians } },
          // The council would be overriding a veto on itself.
          ...(isForCouncil(text)
            ? [{ type: 'VetoUpheld' as const, data: { proposal: id } }]
            : openOverrideVote(present, now, sealing)),
        );
      });
    },
  },
});
