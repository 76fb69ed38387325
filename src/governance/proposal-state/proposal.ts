// A proposal's state, and the fold that builds it from the proposal's events.
import { after, instantOf, defined, type Fold, type Instant, type Recorded } from '#kernel';
import { type FreezePoint, isInForce, type Charter } from '#community';
import { nextStatesFor, type ProposalState } from './machine.ts';
import { accuses, measureConcerns, isElection, pickTextFields, type ChooseOne, type ProposedText } from './measure.ts';
import type { RollCorrections } from './on-roll.ts';
import type { ProposalEvent, TimelockReason, Veto } from './proposal.events.ts';
import { withoutProxies, type Certificate, type Extended, type FrozenTerms } from './certificate.ts';
import { shiftLateSwing, addExtensionReason } from './extensions.ts';
import { winnersOf } from './seats.ts';
import { councilRecordOf, curbsCouncil } from './council.ts';

export const proposalStream = (proposal: string): string => `proposal-${proposal}`;

/** The states in which an admitted proposal needs a proposer to edit it, and so can be taken over. */
export const TAKEOVER_STATES: readonly ProposalState[] = ['deliberation', 'needs-rebase'];

export const VOTING_STATES: readonly ProposalState[] = ['voting', 'override-voting'];

/** A sealed roll's size, and the Merkle root over its salted entries. */
export interface RollSummary {
  readonly size: number;
  readonly root: string;
  /** In an emergency vote, the number of people who could vote in an ordinary one. */
  readonly eligible?: number;
  /** In an election that replaces a role's holders, who held it at the freeze. */
  readonly holders?: readonly string[];
  readonly replacesDespiteLeavers?: true;
  readonly endsEarlierTerms?: true;
}

export type Proposal =
  | { readonly status: 'absent' }
  | {
      readonly status: ProposalState;
      readonly proposal: string;
      readonly proposer: string;
      /** Set if the current proposer did not draft it. */
      readonly takenOver?: true;
      /** The log time of the last activity on the proposal. */
      readonly pursuedAt: Instant;
      readonly text: ProposedText;
      /** The current revision number, counted from 1. */
      readonly textRevision: number;
      readonly writtenAgainst: number;
      /** Whether it has been admitted, and so is public. */
      readonly admitted: boolean;
      /** The number of the current round of voting. Each freeze and each override vote starts a new round. */
      readonly round: number;
      /** In an override vote, the earlier round whose roll it reuses. */
      readonly rollRound?: number;
      /** Corrections to the roll, held here until the freeze that follows them. */
      readonly corrections?: RollCorrections;
      /** The roll of a council's vote, held likewise. */
      readonly councillors?: readonly string[];
      readonly frozen?: CertifiedVote['frozen'];
      readonly roll?: RollSummary;
      /** The log position of the last `PollsClosed`. */
      readonly pollsClosedAt?: number;
      readonly closedEarly?: true;
      readonly extended?: Extended;
      /** The deadline for counting paper ballots. */
      readonly canvassUntil?: Instant;
      readonly canvassedAt?: number;
      /** The trustees' deadline for opening sealed ballots. Unset before unsealing, or if the service opens them. */
      readonly unsealingUntil?: Instant;
      /** When the current vote was due to open, and when it actually opened in log time. */
      readonly opened?: { readonly due: Instant; readonly at: Instant };
      readonly certificate?: Certificate;
      /** The last certified vote before a rebase or veto. */
      readonly lastVote?: CertifiedVote;
      /** Set if an accusation was replaced after its admission. No revision makes that public. */
      readonly hasAccused?: true;
      /** When the proposal became ready for enactment. */
      readonly passedAt?: Instant;
      readonly contestableUntil?: Instant;
      readonly timelock?: { readonly reason: TimelockReason; readonly until: Instant; readonly vetoUntil?: Instant };
      /** When the current vote or wait began, or an outage was last made up. Only later outages still count. */
      readonly countedFrom?: Instant;
      readonly vetoes?: readonly Veto[];
      /** If its vote was taken back, the copy that takes its place. */
      readonly correctedBy?: string;
    };

export interface CertifiedVote {
  readonly round: number;
  /** The text that was voted on. */
  readonly text: ProposedText;
  readonly election?: ChooseOne;
  readonly frozen: FrozenTerms & { readonly at: FreezePoint; readonly councillors?: readonly string[] };
  readonly certificate: Certificate;
}

export type ExistingProposal = Exclude<Proposal, { status: 'absent' }>;

/** The parts of a proposal that give people an interest in it. */
interface Interests {
  readonly proposer: string;
  readonly text: Pick<ProposedText, 'measure'>;
  readonly roll?: { readonly holders?: readonly string[] | null };
}

/**
 * Whether a person is too involved to judge a proposal: they proposed it, it is about them, or they represent a party
 * that it is about. From the freeze on, an election is also about the holders whom it would replace.
 */
export const hasConflictOfInterest = (
  { proposer, text, roll }: Interests,
  person: string,
  representatives: readonly string[],
): boolean =>
  proposer === person || measureConcerns(text.measure, person, [...representatives, ...(roll?.holders ?? [])]);

/** How long an admitted text waits for a steward before its proposer may freeze it. */
const PROPOSER_FREEZE_DELAY = { days: 30 };

/** When the proposer may freeze a text that has been unchanged since `since`. */
export const proposerMayFreezeFrom = (since: Instant): Instant => after(since, PROPOSER_FREEZE_DELAY);

/**
 * Whether a member may freeze their own proposal, or open its roll, because stewards have left it waiting. They may do
 * so even if the proposal is about them. Otherwise nobody could call an election in which the proposer and all the
 * stewards are candidates. They need not wait if it curbs the council, since the stewards are that council.
 */
export const mayProposerFreeze = (
  { proposer, pursuedAt, text }: ExistingProposal,
  member: string,
  now: Instant,
  charter: Charter,
): boolean =>
  proposer === member &&
  (now >= proposerMayFreezeFrom(pursuedAt) || (isInForce(charter) && curbsCouncil(text, councilRecordOf(charter))));

/** The proposal's latest certified vote, if any. */
export const lastCertifiedVote = (state: ExistingProposal): CertifiedVote | undefined => {
  const { round, text, frozen, certificate, lastVote } = state;
  if (!frozen || !certificate) return lastVote;
  const election = currentElectionOf(state);
  return { round, text, frozen, certificate, ...(election ? { election } : {}) };
};

/** The terms of a proposal's vote. @throws Error before the freeze */
export function frozenTermsOf({ proposal, frozen }: ExistingProposal): CertifiedVote['frozen'] {
  if (!frozen) throw new Error(`proposal ${proposal} is not frozen`);
  return frozen;
}

/** The roll of a proposal's vote. @throws Error before it is sealed */
export function sealedRollOf({ proposal, roll }: ExistingProposal): RollSummary {
  if (!roll) throw new Error(`the roll of proposal ${proposal} is not sealed`);
  return roll;
}

/** The log position up to which ballots count. @throws Error before the polls close */
export function closingPositionOf({ proposal, pollsClosedAt }: ExistingProposal): number {
  if (pollsClosedAt === undefined) throw new Error(`the polls on proposal ${proposal} have not closed`);
  return pollsClosedAt;
}

/** The election in the current vote. Undefined for a yes/no vote, which includes every override vote. */
export const currentElectionOf = ({ text: { measure }, rollRound }: ExistingProposal): ChooseOne | undefined =>
  rollRound === undefined && isElection(measure) ? measure : undefined;

/** The winning options, if there was an election. An override vote keeps the winners of the vote that was vetoed. */
export function electedOptionsOf({ certificate, lastVote }: ExistingProposal): readonly string[] {
  const decided = certificate?.override ? lastVote?.certificate : certificate;
  return decided && 'election' in decided ? winnersOf(decided.election) : [];
}

export const electedOptionOf = (state: ExistingProposal): string | undefined => electedOptionsOf(state)[0];

/** A vote on overriding a veto, held on the same roll. */
type OverrideVote = Extract<ProposalEvent, { type: 'OverrideVotingOpened' }>['data'];

/** A veto is always overridden by an ordinary ballot, even if a meeting decided the proposal. */
function withoutMeeting(frozen: CertifiedVote['frozen']): CertifiedVote['frozen'] {
  const { meeting: _, room: __, ...terms } = frozen;
  return terms.delegation ? { ...terms, delegation: withoutProxies(terms.delegation) } : terms;
}

function applyOverrideVote(
  state: ExistingProposal,
  { round, rule, closesAt, sealing }: OverrideVote,
  at: Instant,
): ExistingProposal {
  const {
    certificate: _,
    pollsClosedAt: __,
    extended: ___,
    canvassUntil: ____,
    canvassedAt: _____,
    unsealingUntil: ______,
    closedEarly: _early,
    contestableUntil: _contestable,
    frozen,
    ...rest
  } = state;
  // Keep the vote that was vetoed, even if the override vote is held more than once.
  const lastVote = state.rollRound === undefined ? lastCertifiedVote(state) : state.lastVote;
  return {
    ...rest,
    round,
    opened: { due: at, at },
    countedFrom: at,
    rollRound: state.rollRound ?? state.round,
    ...(frozen
      ? {
          frozen: {
            ...withoutMeeting(frozen),
            rule,
            closesAt,
            ...shiftLateSwing(closesAt, frozen),
            ...(sealing ? { sealing } : {}),
          },
        }
      : {}),
    ...(lastVote ? { lastVote } : {}),
  };
}

/** The events that count as activity, and restart the proposal's inactivity clock. */
const ACTIVITY_EVENTS: ReadonlySet<ProposalEvent['type']> = new Set([
  'ProposalRevised',
  'ProposalSubmitted',
  'ProposalFoundInadmissible',
  'ProposalAdmitted',
  'ProposalNeedsRebase',
  'ProposalRebased',
]);

function evolve(state: Proposal, event: Recorded<ProposalEvent>): Proposal {
  const nextStates = nextStatesFor(state.status, event.type);
  if (event.type === 'ProposalDrafted') {
    const { proposal, proposer, writtenAgainst, renews: _, corrects: __, forItem: ___, ...text } = event.data;
    return state.status === 'absent'
      ? {
          status: 'draft',
          proposal,
          proposer,
          pursuedAt: instantOf(event.time),
          text,
          textRevision: 1,
          writtenAgainst,
          admitted: false,
          round: 0,
        }
      : state;
  }
  if (state.status === 'absent' || nextStates[0] === undefined) return state;
  return {
    ...applyEventData(state, event),
    ...(ACTIVITY_EVENTS.has(event.type) ? { pursuedAt: instantOf(event.time) } : {}),
    status: nextStates.find((one) => one === chooseNextState(event, state)) ?? nextStates[0],
  };
}

/** Picks the next state when the machine allows several. An extended override vote stays an override vote. */
function chooseNextState(event: ProposalEvent, { rollRound }: ExistingProposal): ProposalState | undefined {
  if (event.type === 'VotingClosed') return event.data.canvassUntil === undefined ? 'voting-closed' : 'canvass';
  if (event.type === 'ProposalCertified') return event.data.outcome === 'passed' ? 'passed' : 'failed';
  return event.type === 'VotingExtended' && rollRound !== undefined ? 'override-voting' : undefined;
}

/** Resets a proposal to how it was before the freeze, keeping only its last certified vote. */
function unfreeze(state: ExistingProposal): ExistingProposal {
  const { status, proposal, proposer, takenOver, pursuedAt, text, textRevision, writtenAgainst, admitted, round } =
    state;
  const lastVote = lastCertifiedVote(state);
  return {
    status,
    proposal,
    proposer,
    ...(takenOver ? { takenOver } : {}),
    ...defined({ hasAccused: state.hasAccused }),
    pursuedAt,
    text,
    textRevision,
    writtenAgainst,
    admitted,
    round,
    ...(lastVote ? { lastVote } : {}),
  };
}

const rememberAccusation = ({ admitted, text }: ExistingProposal) =>
  admitted && accuses(text.measure) && { hasAccused: true as const };

/** Applies an event to every field except `status`, which the state machine sets. */
function applyEventData(state: ExistingProposal, event: Recorded<ProposalEvent>): ExistingProposal {
  switch (event.type) {
    case 'ProposalRevised': {
      const { textRevision, writtenAgainst } = event.data;
      return { ...state, ...rememberAccusation(state), text: pickTextFields(event.data), textRevision, writtenAgainst };
    }
    case 'ProposalAdmitted':
      return { ...state, admitted: true };
    case 'ProposalWithdrawn':
      return event.data.correctedBy ? { ...state, correctedBy: event.data.correctedBy } : state;
    case 'ProposalTakenOver':
      return { ...state, proposer: event.data.proposer, takenOver: true };
    case 'RollCorrected': {
      const { proposal: _, ...corrections } = event.data;
      return { ...state, corrections };
    }
    case 'CouncilListed':
      return { ...state, councillors: event.data.councillors };
    case 'ProposalFrozen': {
      const { proposal: _, ...frozen } = event.data;
      const { corrections, councillors, ...rest } = state;
      return {
        ...rest,
        round: state.round + 1,
        frozen: {
          ...frozen,
          ...defined({ corrections, councillors }),
          at: { position: event.position, time: event.time },
        },
      };
    }
    case 'RollSealed': {
      const { size, root, eligible, holders, replacesDespiteLeavers, endsEarlierTerms } = event.data;
      return {
        ...state,
        roll: { size, root, ...defined({ eligible, holders, replacesDespiteLeavers, endsEarlierTerms }) },
      };
    }
    case 'ProposalReturned':
      return unfreeze(state);
    case 'ProposalRebased': {
      const { proposal: _, writtenAgainst, ...text } = event.data;
      return {
        ...unfreeze(state),
        ...rememberAccusation(state),
        text,
        textRevision: state.textRevision + 1,
        writtenAgainst,
        admitted: true,
      };
    }
    default:
      return applyVoteData(state, event);
  }
}

/** Applies the events from the opening of a vote to enactment. */
function applyVoteData(state: ExistingProposal, event: Recorded<ProposalEvent>): ExistingProposal {
  const at = instantOf(event.time);
  switch (event.type) {
    case 'VotingOpened':
      return { ...state, opened: { due: state.frozen?.opensAt ?? at, at }, countedFrom: at };
    case 'PollsClosed':
      return { ...state, pollsClosedAt: event.position, ...(event.data.early ? { closedEarly: true } : {}) };
    case 'VotingExtended': {
      const { closesAt, reason, missed } = event.data;
      const { frozen, pollsClosedAt: _, ...rest } = state;
      const downSince = reason === 'Outage' ? (missed?.[0]?.from ?? frozen?.closesAt) : undefined;
      return {
        ...rest,
        extended: addExtensionReason(state.extended, reason),
        ...(reason === 'Outage' && { countedFrom: at }),
        ...(frozen ? { frozen: { ...frozen, closesAt, ...shiftLateSwing(closesAt, frozen, downSince) } } : {}),
      };
    }
    case 'VotingClosed': {
      const { canvassUntil } = event.data;
      return canvassUntil === undefined ? state : { ...state, canvassUntil, countedFrom: at };
    }
    case 'CanvassExtended':
      return { ...state, canvassUntil: event.data.canvassUntil, countedFrom: at };
    case 'CanvassClosed':
      return { ...state, canvassedAt: event.position };
    case 'UnsealingBegan': {
      const { until } = event.data;
      return until === undefined ? state : { ...state, unsealingUntil: until, countedFrom: at };
    }
    case 'ProposalCertified': {
      const { proposal: _, ...certificate } = event.data;
      return {
        ...state,
        certificate,
        ...(certificate.outcome === 'passed' ? { passedAt: at } : {}),
      };
    }
    case 'ProposalContestable':
      return { ...state, contestableUntil: event.data.until, countedFrom: at };
    case 'ProposalDisputable':
      return { ...state, contestableUntil: event.data.until };
    case 'ProposalTimelocked': {
      const { proposal: _, again: __, ...timelock } = event.data;
      return { ...state, timelock, countedFrom: at };
    }
    case 'ProposalReleased':
      return { ...state, passedAt: at };
    case 'VetoCast': {
      const { proposal: _, ...veto } = event.data;
      return { ...state, vetoes: [...(state.vetoes ?? []), veto] };
    }
    case 'OverrideVotingOpened':
      return applyOverrideVote(state, event.data, at);
    default:
      return state;
  }
}

export const proposalFold: Fold<ProposalEvent, Proposal> = { name: 'proposal', initial: { status: 'absent' }, evolve };
