// Processes that end a certified proposal's contest period and timelock, plus those that handle its disputes.
import type { Instant } from '#kernel';
import { owes, process, type Process } from '#runtime';
import type { EndContest, EndTimelock } from './enactment.commands.ts';
import { contestOwed } from './contest.ts';
import { disputeProcesses } from '../disputes/dispute.process.ts';
import type { DisputeEvent } from '../disputes/dispute.events.ts';
import type { ProposalEvent } from '../proposals/proposal.events.ts';
import { proposalIdOf, type AboutProposal } from '../proposals/proposal-id.ts';
import { undertakingKeyOf, type UndertakingEvent } from '../proposals/undertaking.events.ts';
import { annulledUndoing } from '../disputes/undoing.ts';

const itsContest = (event: AboutProposal): string => contestOwed(proposalIdOf(event));
const contest = (event: AboutProposal, due: Instant) => ({
  key: itsContest(event),
  due,
  data: { proposal: proposalIdOf(event) },
});

/** A dispute delays enactment. Once the last dispute is settled, the end of the contest is scheduled again. */
const resumed = (event: AboutProposal & { readonly data: { readonly resumes?: Instant } }) =>
  event.data.resumes === undefined ? undefined : contest(event, event.data.resumes);

export const contestEnding = process<ProposalEvent | DisputeEvent | UndertakingEvent>()({
  name: 'contest-ending',
  version: 4,
  opens: {
    ProposalContestable: (event) =>
      event.data.outcome === 'passed' || event.data.renewable ? contest(event, event.data.until) : undefined,
    DisputeRuled: resumed,
    DisputeLapsed: resumed,
    VoteRecounted: resumed,
  },
  discharges: {
    ProposalContestable: itsContest,
    ProposalTimelocked: itsContest,
    ProposalReleased: itsContest,
    ProposalAnnulled: itsContest,
    DisputeOpened: itsContest,
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data }) => owes<EndContest>('EndContest', data as EndContest),
});

export const timelockEnding = process<ProposalEvent>()({
  name: 'timelock-ending',
  version: 1,
  opens: { ProposalTimelocked: (event) => ({ key: proposalIdOf(event), due: event.data.until }) },
  discharges: { ProposalReleased: proposalIdOf, ProposalVetoed: proposalIdOf },
  run: ({ key }) => owes<EndTimelock>('EndTimelock', { proposal: key }),
});

export const aftermathProcesses: readonly Process[] = [
  contestEnding,
  timelockEnding,
  ...disputeProcesses,
  annulledUndoing,
];
