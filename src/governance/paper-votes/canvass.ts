// Ends a canvass (the count of paper ballots) once papers and marked voters match, or at its deadline.
import { accept, decider, defineRejections, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import { holdsRole, type Membership } from '#community';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { hasConflictOfInterest, proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import type { CloseCanvass } from './paper-votes.commands.ts';
import { pollingRejections } from './rejections.ts';
import { isOfficer, countPendingCorrections, type Polling } from './paper-votes.ts';
import type { PaperDifference } from '../proposal-state/certificate.ts';
import { extensionFor } from '../outages/making-up.ts';
import type { Downtime } from '../outages/periods.ts';

const canvassRejections = defineRejections({
  CanvassIncomplete: [
    409,
    'the count cannot be closed early yet',
    'First make sure the papers match the marked voters at every station, and that all corrections and claims are settled.',
  ],
});

interface Context extends Omit<Downtime, 'now'> {
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  readonly polling: Polling;
  /** The polling stations where the numbers of marked voters and papers differ. */
  readonly differences: readonly PaperDifference[];
  /** The number of undecided claims. */
  readonly undecided: number;
  /** The actor's membership. */
  readonly membership: Membership;
}

export const canvassDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    CloseCanvass(_: CloseCanvass, state, context: Context & Act): Decision<ProposalEvent> {
      const { polling, differences, undecided, membership, representatives, actor, now } = context;
      return withProposalInPhase(state, 'canvass', (present) => {
        const { proposal: id, round, canvassUntil = now } = present;
        const corrections = countPendingCorrections(polling, round);
        const isOpen = differences.length > 0 || undecided > 0 || corrections > 0;
        const extension = isOpen && now >= canvassUntil && extensionFor(present, context, { isDue: true });
        if (extension) return accept(extension);
        if (now >= canvassUntil)
          return accept({ type: 'CanvassClosed', data: { proposal: id, reason: isOpen ? 'TimeOver' : 'Complete' } });
        if (actor === SYSTEM_ACTOR) return refuse(proposalRejections.NotYetDue({ due: canvassUntil }));
        if (!isOfficer(polling, round, actor, membership) && !holdsRole(membership, 'steward'))
          return refuse(pollingRejections.NotAnOfficer());
        if (hasConflictOfInterest(present, actor, representatives)) return refuse(proposalRejections.OwnCase());
        return isOpen
          ? refuse(canvassRejections.CanvassIncomplete({ differences, undecided, corrections }))
          : accept({ type: 'CanvassClosed', data: { proposal: id, reason: 'Complete' } });
      });
    },
  },
});
