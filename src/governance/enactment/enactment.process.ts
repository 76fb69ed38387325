// Processes that end a certified proposal's contest period and timelock, and that carry out an election to a role.
import type { CharterEvent, MembershipEvent } from '#community';
import type { Instant } from '#kernel';
import { commandToRun, process, type Process } from '#runtime';
import type { CarryOutOnSeat, EndContest, EndTimelock } from './enactment.commands.ts';
import { contestEndKey } from './contest.ts';
import { seatOrderKey } from './seating.ts';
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
    ProposalContestable: (event) =>
      event.data.outcome === 'passed' || event.data.renewable ? scheduleContestEnd(event, event.data.until) : undefined,
    DisputeRuled: rescheduleContestEnd,
    DisputeLapsed: rescheduleContestEnd,
    VoteRecounted: rescheduleContestEnd,
  },
  discharges: {
    ProposalContestable: contestKeyOf,
    ProposalTimelocked: contestKeyOf,
    ProposalReleased: contestKeyOf,
    ProposalAnnulled: contestKeyOf,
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

const seatingProcess = process<CharterEvent | MembershipEvent | UndertakingEvent, CarryOutOnSeat>()({
  name: 'carrying-out-election',
  version: 1,
  opens: {
    MeasureOrdered: ({ data: { proposal, orders = [] } }) =>
      orders.map((order) => ({ key: seatOrderKey(proposal, order), data: { proposal, person: order.person } })),
  },
  discharges: {
    RoleGranted: ({ data: { proposal, person } }) => seatOrderKey(proposal, { kind: 'grant-role', person }),
    RoleRecalled: ({ data: { proposal, person } }) => seatOrderKey(proposal, { kind: 'recall-role', person }),
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data }) => commandToRun<CarryOutOnSeat>('CarryOutOnSeat', data),
});

export const enactmentProcesses: readonly Process[] = [contestEndProcess, timelockEndProcess, seatingProcess];
