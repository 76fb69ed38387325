// Moves a proposal's deadline after an outage. That happens when the service is back, and at the latest at the deadline.
import { accept, decider, laterOf, msOf, refuse, type Act, type Decision } from '#kernel';
import { outageWatchFlag } from '../proposal-state/extensions.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { undertakingSettledEvent } from '../proposal-state/undertaking.events.ts';
import type { MakeUpForOutage } from './availability.commands.ts';
import { currentPeriodOf, newDeadlineFor, type Downtime, type NewDeadline, type Period } from './periods.ts';

export const makeUpKey = (subject: string): string => `make up ${subject}`;

/** Ends the task of making up an outage, if the deadline has been moved already or no longer matters. */
export const nothingToMakeUp = (subject: string): Decision<never> =>
  refuse(proposalRejections.WrongPhase({ phase: 'made up' }), undertakingSettledEvent(makeUpKey(subject)));

interface Circumstances {
  /** Whether this is the decision that should have ended the period on time. */
  readonly isDue: boolean;
  /** Whether a dispute delays the end of the contest period. */
  readonly isDisputed?: boolean;
}

function toExtension(
  state: ExistingProposal,
  kind: Period['kind'],
  { until, missed }: NewDeadline,
  isDisputed: boolean,
): ProposalEvent | undefined {
  const { proposal, round, certificate, timelock, pollsClosedAt = 0 } = state;
  switch (kind) {
    case 'vote':
    case 'room':
      return {
        type: 'VotingExtended',
        data: {
          proposal,
          pollsClosedAt,
          reason: 'Outage',
          ...(missed.length > 0 && { missed }),
          closesAt: until,
          ...outageWatchFlag(state),
        },
      };
    case 'canvass':
      return { type: 'CanvassExtended', data: { proposal, reason: 'Outage', canvassUntil: until } };
    case 'keys':
      return { type: 'UnsealingBegan', data: { proposal, round, until, again: true } };
    case 'contest':
      return (
        certificate && {
          type: 'ProposalContestable',
          data: {
            proposal,
            until,
            outcome: certificate.outcome,
            again: true,
            ...(certificate.outcome !== 'passed' && { renewable: true }),
            ...(isDisputed && { disputed: true }),
          },
        }
      );
    case 'veto':
      return (
        timelock && {
          type: 'ProposalTimelocked',
          data: {
            proposal,
            reason: timelock.reason,
            until: laterOf(timelock.until, until),
            vetoUntil: until,
            again: true,
          },
        }
      );
    case 'ruling':
      return undefined;
  }
}

/** The event that moves the proposal's deadline, if an outage or a restore has cost people time. */
export function extensionFor(
  state: ExistingProposal,
  downtime: Downtime,
  { isDue, isDisputed = false }: Circumstances,
): ProposalEvent | undefined {
  const period = currentPeriodOf(state, downtime.outage);
  const moved = period && newDeadlineFor(period, state, downtime, { isDue });
  if (!moved || (period.kind === 'room' && !moved.isAfterRestore)) return undefined;
  return toExtension(state, period.kind, moved, isDisputed);
}

/** Sends a vote in the room back to discussion if an outage interrupted it. Extending it could count an empty room. */
export function endIfInterrupted(state: ExistingProposal, downtime: Downtime): ProposalEvent[] | undefined {
  const period = currentPeriodOf(state, downtime.outage);
  if (period?.kind !== 'room' || period.limitMs === undefined) return undefined;
  const moved = newDeadlineFor(period, state, downtime, { isDue: false });
  const isOverdue = msOf(downtime.now) - msOf(period.until) > period.limitMs;
  if (moved ? moved.isAfterRestore : !isOverdue) return undefined;
  const { proposal } = state;
  return [
    { type: 'PollsClosed', data: { proposal } },
    { type: 'ProposalReturned', data: { proposal, reason: 'Interrupted' } },
  ];
}

interface Context extends Downtime, Act {
  readonly isDisputed: boolean;
  /** Whether the trustees have released enough keys, so that nobody waits for them any longer. */
  readonly hasKeys: boolean;
}

export const makingUpDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    MakeUpForOutage({ proposal }: MakeUpForOutage, state, context: Context): Decision<ProposalEvent> {
      // Once the polls have closed, `CloseVoting` decides.
      if (state.status === 'absent' || state.status === 'polls-closed' || context.hasKeys)
        return nothingToMakeUp(proposal);
      const ending = endIfInterrupted(state, context);
      if (ending) return accept(...ending);
      const extension = extensionFor(state, context, { isDue: false, isDisputed: context.isDisputed });
      return extension ? accept(extension) : nothingToMakeUp(proposal);
    },
  },
});
