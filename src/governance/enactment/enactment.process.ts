// Processes that end a certified proposal's contest period and timelock.
import type { Instant } from '#kernel';
import { commandToRun, process, type Process } from '#runtime';
import type { EndContest, EndTimelock } from './enactment.commands.ts';
import { contestEndKey } from './contest.ts';
import type { DisputeEvent } from '../disputes/dispute.events.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalIdOf, type AboutProposal } from '../proposal-state/proposal-id.ts';
import { undertakingKeyOf, type UndertakingEvent } from '../proposal-state/undertaking.events.ts';

const contestKeyOf = (event: AboutProposal): string => contestEndKey(proposalIdOf(event));
const scheduleContestEnd = (event: AboutProposal, due: Instant) => ({
  key: contestKeyOf(event),
  due,
  data: { proposal: proposalIdOf(event) },
});

/** A dispute delays enactment. When the last dispute is settled, this schedules the end of the contest period again. */
const rescheduleContestEnd = (event: AboutProposal & { readonly data: { readonly resumes?: Instant } }) =>
  event.data.resumes === undefined ? undefined : scheduleContestEnd(event, event.data.resumes);

export const contestEndProcess = process<ProposalEvent | DisputeEvent | UndertakingEvent, EndContest>()({
  name: 'contest-ending',
  version: 4,
  opens: {
    ProposalContestable(event) {
      const { outcome, renewable, disputed, until } = event.data;
      return (outcome === 'passed' || renewable) && !disputed ? scheduleContestEnd(event, until) : undefined;
    },
    DisputeRuled: rescheduleContestEnd,
    DisputeLapsed: rescheduleContestEnd,
    VoteRecounted: rescheduleContestEnd,
  },
  discharges: {
    ProposalContestable: contestKeyOf,
    ProposalTimelocked: contestKeyOf,
    ProposalReleased: contestKeyOf,
    ProposalAnnulled: contestKeyOf,
    ProposalReturned: contestKeyOf,
    DisputeOpened: contestKeyOf,
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data }) => commandToRun<EndContest>('EndContest', data),
});

export const timelockEndProcess = process<ProposalEvent>()({
  name: 'timelock-ending',
  version: 1,
  opens: { ProposalTimelocked: (event) => ({ key: proposalIdOf(event), due: event.data.until }) },
  discharges: { ProposalReleased: proposalIdOf, ProposalVetoed: proposalIdOf },
  run: ({ key }) => commandToRun<EndTimelock>('EndTimelock', { proposal: key }),
});

export const enactmentProcesses: readonly Process[] = [contestEndProcess, timelockEndProcess];
