// The processes that take a frozen proposal through its remaining steps: sealing the roll, opening and closing the
// vote, certifying the result and enacting it. The list at the end adds the processes for expiry and heartbeats.
import type { CharterEvent, MembershipEvent, PartyEvent } from '#community';
import { commandToRun, process, type Process } from '#runtime';
import type {
  CarryOutOnParty,
  CarryOutOnPerson,
  ConcludeEnactment,
  EnactMeasure,
} from '../enactment/enactment.commands.ts';
import type { CertifyProposal, ClosePolls, CloseVoting, OpenVoting, SealRoll } from '../counting/counting.commands.ts';
import { availabilityProcesses } from '../outages/availability.process.ts';
import { inactivityProcess } from './inactivity.ts';
import { sunsetAnnouncementProcess, sunsetProcess } from './renewal.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { TrusteeEvent } from '../privacy/trustee.ts';
import type { UnsealingEvent } from '../privacy/unsealing.ts';
import { proposalIdOf, type AboutProposal } from '../proposal-state/proposal-id.ts';
import { undertakingKeyOf, type UndertakingEvent } from '../proposal-state/undertaking.events.ts';
import { seatOrderKey } from '../enactment/orders.ts';

const immediateTask = (event: AboutProposal) => ({ key: proposalIdOf(event) });

export const sealRollProcess = process<ProposalEvent>()({
  name: 'roll-sealing',
  version: 1,
  opens: { ProposalFrozen: immediateTask },
  discharges: { RollSealed: proposalIdOf },
  run: ({ key }) => commandToRun<SealRoll>('SealRoll', { proposal: key }),
});

export const openVotingProcess = process<ProposalEvent>()({
  name: 'opening',
  version: 2,
  opens: { RollSealed: ({ data }) => (data.byHands ? undefined : { key: data.proposal, due: data.opensAt }) },
  discharges: {
    VotingOpened: proposalIdOf,
    ProposalLapsed: proposalIdOf,
    ProposalReturned: proposalIdOf,
    ProposalNeedsRebase: proposalIdOf,
    ProposalSuperseded: proposalIdOf,
    ProposalWithdrawn: proposalIdOf,
  },
  run: ({ key }) => commandToRun<OpenVoting>('OpenVoting', { proposal: key }),
});

export const closePollsProcess = process<ProposalEvent>()({
  name: 'polls-closing',
  version: 3,
  opens: {
    VotingOpened: (event) => ({ key: proposalIdOf(event), due: event.data.closesAt }),
    VotingExtended: (event) => ({ key: proposalIdOf(event), due: event.data.closesAt }),
    OverrideVotingOpened: (event) => ({ key: proposalIdOf(event), due: event.data.closesAt }),
  },
  discharges: { PollsClosed: proposalIdOf, ProposalWithdrawn: proposalIdOf },
  run: ({ key }) => commandToRun<ClosePolls>('ClosePolls', { proposal: key }),
});

export const closeVotingProcess = process<ProposalEvent>()({
  name: 'voting-closing',
  version: 2,
  opens: { PollsClosed: immediateTask },
  discharges: { VotingClosed: proposalIdOf, VotingExtended: proposalIdOf, ProposalReturned: proposalIdOf },
  run: ({ key }) => commandToRun<CloseVoting>('CloseVoting', { proposal: key }),
});

export const certificationProcess = process<ProposalEvent | TrusteeEvent | UnsealingEvent>()({
  name: 'certification',
  version: 3,
  opens: {
    VotingClosed: (event) => (event.data.canvassUntil === undefined ? immediateTask(event) : undefined),
    CanvassClosed: immediateTask,
    // Sealed ballots must be opened before the count. If the trustees do not open them, certify at their deadline.
    UnsealingBegan: (event) =>
      event.data.until === undefined ? undefined : { key: proposalIdOf(event), due: event.data.until },
    BallotsUnsealed: (event) => (event.data.complete ? immediateTask(event) : undefined),
  },
  discharges: {
    ProposalCertified: proposalIdOf,
    UnsealingBegan: proposalIdOf,
    TrusteeKeyReleased: ({ data }) => (data.complete ? data.proposal : []),
  },
  run: ({ key }) => commandToRun<CertifyProposal>('CertifyProposal', { proposal: key }),
});

export const enactMeasureProcess = process<ProposalEvent | CharterEvent>()({
  name: 'enacting',
  version: 7,
  opens: {
    ProposalCertified: (event) => (event.data.outcome === 'passed' ? immediateTask(event) : undefined),
    ProposalReleased: immediateTask,
  },
  discharges: {
    // These two are appended together with the certificate, so they cancel the task before it can run.
    ProposalContestable: proposalIdOf,
    ProposalTimelocked: proposalIdOf,
    ProtocolEnacted: proposalIdOf,
    ProtocolRepealed: proposalIdOf,
    RulesChanged: proposalIdOf,
    CharterTextChanged: proposalIdOf,
    CommunityRenamed: proposalIdOf,
    ResolutionAdopted: proposalIdOf,
    MeasureOrdered: proposalIdOf,
    EnactmentRefused: proposalIdOf,
    BarrierRaised: proposalIdOf,
    BarrierLifted: proposalIdOf,
    RallyMandated: proposalIdOf,
    EmergencyRatified: proposalIdOf,
    SuspensionRatified: proposalIdOf,
    HoldRepeated: proposalIdOf,
    MeasureRefused: proposalIdOf,
  },
  run: ({ key }) => commandToRun<EnactMeasure>('EnactMeasure', { proposal: key }),
  waitsAfter: 'AwaitsAnother',
});

/** The event's proposal id, if it has one. A party can also be registered by a steward, without a vote. */
const optionalProposalIdOf = ({ data }: { readonly data: { readonly proposal?: string } }): readonly string[] =>
  data.proposal === undefined ? [] : [data.proposal];

/** Carries out a vote's order on the stream of the person or party, until it succeeds or is abandoned. */
export const carryOutOrderProcess = process<
  ProposalEvent | CharterEvent | MembershipEvent | PartyEvent | UndertakingEvent,
  CarryOutOnPerson | CarryOutOnParty
>()({
  name: 'carrying-out',
  version: 5,
  opens: {
    MeasureOrdered: ({ data: { proposal, order, orders } }) =>
      orders?.map((one) => ({ key: seatOrderKey(proposal, one), data: { proposal, person: one.person } })) ?? {
        key: proposal,
        data: { proposal, ...('person' in order ? { person: order.person } : { party: order.party }) },
      },
  },
  discharges: {
    RoleGranted: ({ data: { proposal, person } }) => [proposal, seatOrderKey(proposal, { kind: 'grant-role', person })],
    RoleRecalled: ({ data: { proposal, person } }) => [
      proposal,
      seatOrderKey(proposal, { kind: 'recall-role', person }),
    ],
    UndertakingSettled: undertakingKeyOf,
    MemberExpelled: proposalIdOf,
    PartyRegistered: optionalProposalIdOf,
    PartyAllied: proposalIdOf,
    PartyExpelled: proposalIdOf,
    EnactmentFailed: proposalIdOf,
  },
  run: ({ data }) =>
    'person' in data
      ? commandToRun<CarryOutOnPerson>('CarryOutOnPerson', data)
      : commandToRun<CarryOutOnParty>('CarryOutOnParty', data),
});

/** What is repeated after a restore has no enactment to conclude. */
const unlessRepeated = (event: { readonly data: { readonly proposal: string; readonly repeated?: true } }) =>
  event.data.repeated ? undefined : immediateTask(event);

export const concludeEnactmentProcess = process<ProposalEvent | CharterEvent | MembershipEvent | PartyEvent>()({
  name: 'concluding',
  version: 8,
  opens: {
    ProtocolEnacted: immediateTask,
    ProtocolRepealed: immediateTask,
    RulesChanged: immediateTask,
    CharterTextChanged: immediateTask,
    CommunityRenamed: immediateTask,
    ResolutionAdopted: immediateTask,
    EnactmentRefused: immediateTask,
    // A barrier ordered by a guardian has no proposal to conclude.
    BarrierRaised: (event) => (event.data.by === undefined ? immediateTask(event) : undefined),
    BarrierLifted: immediateTask,
    RallyMandated: immediateTask,
    EmergencyRatified: immediateTask,
    SuspensionRatified: immediateTask,
    HoldRepeated: immediateTask,
    MeasureRefused: immediateTask,
    // Try to conclude the enactment when the order is issued, in case it is already impossible. Try again once it has
    // been carried out.
    MeasureOrdered: immediateTask,
    RoleGranted: immediateTask,
    RoleRecalled: unlessRepeated,
    MemberExpelled: unlessRepeated,
    PartyAllied: immediateTask,
    PartyExpelled: unlessRepeated,
    PartyRegistered: (event) => optionalProposalIdOf(event).map((key) => ({ key })),
  },
  discharges: {
    ProposalEnacted: proposalIdOf,
    ProposalNeedsRebase: proposalIdOf,
    EnactmentFailed: proposalIdOf,
    ProposalSuperseded: proposalIdOf,
    ProposalExpired: proposalIdOf,
  },
  run: ({ key }) => commandToRun<ConcludeEnactment>('ConcludeEnactment', { proposal: key }),
});

export const proposalProcesses: readonly Process[] = [
  sealRollProcess,
  openVotingProcess,
  closePollsProcess,
  closeVotingProcess,
  certificationProcess,
  enactMeasureProcess,
  carryOutOrderProcess,
  concludeEnactmentProcess,
  sunsetProcess,
  sunsetAnnouncementProcess,
  inactivityProcess,
  ...availabilityProcesses,
];
