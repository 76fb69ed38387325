// The proposal's state machine: every state, and where each event leads from it. The fold changes state only by this
// table.
import type { ProposalEvent } from './proposal.events.ts';

type Moves = { readonly [Type in ProposalEvent['type']]?: ProposalState | readonly ProposalState[] };

/**
 * An event that is not listed for a state is ignored. Where several states are listed, the event's data picks one. A
 * state with no events is final.
 */
export const PROPOSAL_MACHINE: Readonly<Record<'absent' | ProposalState, Moves>> = {
  absent: { ProposalDrafted: 'draft' },
  draft: {
    ProposalRevised: 'draft',
    AttachmentAdded: 'draft',
    AttachmentRemoved: 'draft',
    ProposalSubmitted: 'submitted',
    ProposalWithdrawn: 'withdrawn',
    ProposalExpired: 'expired',
  },
  submitted: {
    ProposalRevised: 'submitted',
    AttachmentAdded: 'submitted',
    AttachmentRemoved: 'submitted',
    ProposalAdmitted: 'deliberation',
    ProposalFoundInadmissible: 'inadmissible',
    ProposalWithdrawn: 'withdrawn',
    ProposalExpired: 'expired',
  },
  inadmissible: { ProposalAdmitted: 'deliberation', ProposalWithdrawn: 'withdrawn', ProposalExpired: 'expired' },
  deliberation: {
    ProposalRevised: 'deliberation',
    AttachmentAdded: 'deliberation',
    AttachmentRemoved: 'deliberation',
    ProposalRebased: 'deliberation',
    ProposalTakenOver: 'deliberation',
    RollCorrected: 'deliberation',
    CouncilListed: 'deliberation',
    ProposalFrozen: 'frozen',
    ProposalWithdrawn: 'withdrawn',
  },
  frozen: {
    RollSealed: 'frozen',
    VotingOpened: 'voting',
    // A vote by show of hands skips the `voting` state: its polls close once the hands are counted.
    PollsClosed: 'polls-closed',
    ProposalLapsed: 'lapsed',
    ProposalReturned: 'deliberation',
    ProposalNeedsRebase: 'needs-rebase',
    ProposalSuperseded: 'superseded',
    ProposalWithdrawn: 'withdrawn',
  },
  voting: { VotingExtended: 'voting', PollsClosed: 'polls-closed', ProposalWithdrawn: 'withdrawn' },
  'polls-closed': {
    VotingExtended: ['voting', 'override-voting'],
    VotingClosed: ['voting-closed', 'canvass'],
    ProposalReturned: 'deliberation',
  },
  canvass: { CanvassExtended: 'canvass', CanvassClosed: 'voting-closed' },
  'voting-closed': { UnsealingBegan: 'unsealing', ProposalCertified: ['passed', 'failed'] },
  unsealing: { UnsealingBegan: 'unsealing', ProposalCertified: ['passed', 'failed'] },
  passed: {
    ProposalContestable: 'contestable',
    ProposalTimelocked: 'timelocked',
    ProposalEnacted: 'enacted',
    EnactmentFailed: 'enactment-failed',
    ProposalNeedsRebase: 'needs-rebase',
    ProposalSuperseded: 'superseded',
    ProposalExpired: 'expired',
    ProposalDisputable: 'passed',
  },
  failed: {
    ProposalContestable: 'failed',
    ProposalAnnulled: 'annulled',
    VetoUpheld: 'veto-upheld',
    ProposalReturned: 'deliberation',
  },
  contestable: {
    ProposalContestable: 'contestable',
    ProposalTimelocked: 'timelocked',
    ProposalReleased: 'passed',
    ProposalAnnulled: 'annulled',
    ProposalReturned: 'deliberation',
  },
  timelocked: {
    ProposalTimelocked: 'timelocked',
    VetoCast: 'timelocked',
    ProposalVetoed: 'vetoed',
    ProposalReleased: 'passed',
  },
  vetoed: { OverrideVotingOpened: 'override-voting', VetoUpheld: 'veto-upheld' },
  'override-voting': { VotingExtended: 'override-voting', PollsClosed: 'polls-closed' },
  'needs-rebase': {
    ProposalRebased: 'deliberation',
    ProposalTakenOver: 'needs-rebase',
    ProposalWithdrawn: 'withdrawn',
    ProposalLapsed: 'lapsed',
  },
  enacted: { ProposalAnnulled: 'annulled' },
  'enactment-failed': {},
  'veto-upheld': { ProposalContestable: 'veto-upheld', ProposalAnnulled: 'annulled' },
  // An annulled override vote is held again.
  annulled: { OverrideVotingOpened: 'override-voting' },
  expired: {},
  superseded: {},
  lapsed: {},
  withdrawn: {},
};

/** The states that an event can lead to from `state`. Empty if the machine has no such transition. */
export const nextStatesFor = (state: 'absent' | ProposalState, type: ProposalEvent['type']): readonly ProposalState[] =>
  [PROPOSAL_MACHINE[state][type] ?? []].flat();

export const PROPOSAL_STATES = [
  'draft',
  'submitted',
  'deliberation',
  'frozen',
  'voting',
  'polls-closed',
  'voting-closed',
  'passed',
  'failed',
  'lapsed',
  'withdrawn',
  'enacted',
  'needs-rebase',
  'contestable',
  'timelocked',
  'vetoed',
  'override-voting',
  'veto-upheld',
  'inadmissible',
  'enactment-failed',
  'annulled',
  'expired',
  'superseded',
  'canvass',
  'unsealing',
] as const;

export type ProposalState = (typeof PROPOSAL_STATES)[number];

/** Phases in which a proposal waits for sponsors. */
export const SPONSORABLE: readonly ProposalState[] = ['submitted', 'inadmissible'];

/** The states in which a vote's result stands. */
export const DECIDED_STATES: readonly ProposalState[] = ['failed', 'contestable', 'timelocked', 'passed', 'enacted'];

/** The states of proposals that have been submitted and may still be enacted. */
export const PENDING_STATES: readonly ProposalState[] = [
  'submitted',
  'deliberation',
  'needs-rebase',
  'frozen',
  'voting',
  'polls-closed',
  'canvass',
  'voting-closed',
  'unsealing',
  'contestable',
  'timelocked',
  'vetoed',
  'override-voting',
  'passed',
];
