// A proposal: the state that its events fold to.
import { after, instantOf, type Fold, type Instant, type Recorded } from '#kernel';
import type { FreezePoint } from '#community';
import { movesFrom, type ProposalState } from './machine.ts';
import { concerns, isElection, textIn, type ChooseOne, type ProposedText } from './measure.ts';
import type { RollCorrections } from '../voting/on-roll.ts';
import type { ProposalEvent, TimelockReason, Veto } from './proposal.events.ts';
import type { Certificate, Extended, Frozen } from '../voting/certificate.ts';
import { swingBefore, extendedBy } from '../voting/vote.ts';

export const proposalStream = (proposal: string): string => `proposal-${proposal}`;

/** An admitted one needs somebody in these who can write it anew. */
export const TENDED: readonly ProposalState[] = ['deliberation', 'needs-rebase'];

/** Ballots are cast in these. */
export const VOTING_STATES: readonly ProposalState[] = ['voting', 'override-voting'];

export type Proposal =
  | { readonly status: 'absent' }
  | {
      readonly status: ProposalState;
      readonly proposal: string;
      readonly proposer: string;
      /** The proposer is another one than who drafted it. */
      readonly takenOver?: true;
      /** When somebody last took it a step further, by the log's clock. */
      readonly pursuedAt: Instant;
      readonly text: ProposedText;
      /** How many texts it has had; this is the number of the present one. */
      readonly textRevision: number;
      readonly writtenAgainst: number;
      /** Whether it has come before the public. */
      readonly admitted: boolean;
      /** How many times it was voted on, from its freeze on: each vote is one of its own. */
      readonly round: number;
      /** The round that the roll was sealed for, where another one is decided by the same roll. */
      readonly rollRound?: number;
      /** What the freeze that comes with it changes of the roll. */
      readonly corrections?: RollCorrections;
      readonly frozen?: Frozen & { readonly at: FreezePoint };
      readonly roll?: { readonly size: number; readonly root: string; readonly eligible?: number };
      /** Position of the last `PollsClosed`. */
      readonly pollsClosedAt?: number;
      readonly closedEarly?: true;
      readonly extended?: Extended;
      /** Until when papers are counted, and the position up to which they count. */
      readonly canvassUntil?: Instant;
      readonly canvassedAt?: number;
      /** Until when trustees can open sealed ballots; absent where the service does, and before. */
      readonly unsealingUntil?: Instant;
      /** When the present vote was to open, and when it did, by the log's clock. */
      readonly opened?: { readonly due: Instant; readonly at: Instant };
      readonly certificate?: Certificate;
      /** The last vote that was certified, before a rebase or a veto. */
      readonly lastVote?: CertifiedVote;
      /** When there was nothing left between it and its enactment. */
      readonly passedAt?: Instant;
      readonly contestableUntil?: Instant;
      readonly timelock?: { readonly reason: TimelockReason; readonly until: Instant; readonly vetoUntil?: Instant };
      /** The time that people have now is their second: see `comesAnew`. */
      readonly again?: boolean;
      readonly vetoes?: readonly Veto[];
    };

export interface CertifiedVote {
  readonly round: number;
  /** What was voted on, and between which options, where there were any. */
  readonly text: ProposedText;
  readonly election?: ChooseOne;
  readonly frozen: Frozen & { readonly at: FreezePoint };
  readonly certificate: Certificate;
}

export type PresentProposal = Exclude<Proposal, { status: 'absent' }>;

/** Nobody judges the own case: who has proposed it, whom the measure is about, and the `representatives` of parties that it is about. */
export const isConcerned = (
  { proposer, text }: PresentProposal,
  person: string,
  representatives: readonly string[],
): boolean => proposer === person || concerns(text.measure, person, representatives);

/** How long a text that was admitted waits for a steward to freeze it. */
const UNFROZEN = { days: 30 };

/** From when on its proposer, too, may freeze a text that has stood since an instant. */
export const ownFreezeFrom = (since: Instant): Instant => after(since, UNFROZEN);

/**
 * Whether a member may freeze a proposal, and lay open its roll before, without being an impartial steward: the own one, when stewards have let its text lie.
 * Also in the own case: where all stewards stand for office, and who proposed that, there may be nobody else.
 */
export const isOnesToFreeze = ({ proposer, pursuedAt }: PresentProposal, member: string, now: Instant): boolean =>
  proposer === member && now >= ownFreezeFrom(pursuedAt);

/** The last vote on a proposal that was certified. */
export const certifiedVote = (state: PresentProposal): CertifiedVote | undefined => {
  const { round, text, frozen, certificate, lastVote } = state;
  if (!frozen || !certificate) return lastVote;
  const election = electionIn(state);
  return { round, text, frozen, certificate, ...(election ? { election } : {}) };
};

/** The options that the present vote is between; undefined where it is of yes and no, as every override is. */
export const electionIn = ({ text: { measure }, rollRound }: PresentProposal): ChooseOne | undefined =>
  rollRound === undefined && isElection(measure) ? measure : undefined;

/** The option that was elected, where there were several: whoever overrides a veto decides nothing else. */
export function electedIn({ certificate, lastVote }: PresentProposal): string | undefined {
  const decided = certificate?.override ? lastVote?.certificate : certificate;
  return decided && 'election' in decided ? decided.election.elected : undefined;
}

/** Another vote on the same roll. */
type OverrideVote = Extract<ProposalEvent, { type: 'OverrideVotingOpened' }>['data'];

/** A veto is always overridden by ballot, even if a show of hands decided the proposal. */
function byBallot(frozen: CertifiedVote['frozen']): CertifiedVote['frozen'] {
  const { meeting: _, ...terms } = frozen;
  return terms;
}

function overriding(
  state: PresentProposal,
  { round, rule, closesAt, sealing }: OverrideVote,
  at: Instant,
): PresentProposal {
  const {
    certificate: _,
    pollsClosedAt: __,
    extended: ___,
    canvassUntil: ____,
    canvassedAt: _____,
    unsealingUntil: ______,
    closedEarly: _early,
    frozen,
    ...rest
  } = state;
  // What was vetoed, however often it is voted on whether the veto stands.
  const lastVote = state.rollRound === undefined ? certifiedVote(state) : state.lastVote;
  return {
    ...rest,
    round,
    opened: { due: at, at },
    rollRound: state.rollRound ?? state.round,
    ...(frozen
      ? {
          frozen: {
            ...byBallot(frozen),
            rule,
            closesAt,
            ...swingBefore(closesAt, frozen),
            ...(sealing ? { sealing } : {}),
          },
        }
      : {}),
    ...(lastVote ? { lastVote } : {}),
  };
}

/** What gives a proposal that waits for somebody its whole time anew. */
const PURSUED: ReadonlySet<ProposalEvent['type']> = new Set([
  'ProposalRevised',
  'ProposalSubmitted',
  'ProposalFoundInadmissible',
  'ProposalAdmitted',
  'ProposalNeedsRebase',
  'ProposalRebased',
]);

function evolve(state: Proposal, event: Recorded<ProposalEvent>): Proposal {
  const moves = movesFrom(state.status, event.type);
  if (event.type === 'ProposalDrafted') {
    const { proposal, proposer, writtenAgainst, renews: _, ...text } = event.data;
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
  if (state.status === 'absent' || moves[0] === undefined) return state;
  return {
    ...changedBy(state, event),
    ...(PURSUED.has(event.type) ? { pursuedAt: instantOf(event.time) } : {}),
    status: moves.find((one) => one === chosenBy(event, state)) ?? moves[0],
  };
}

/** Of several states that an event can lead to, the one that it says; a vote that goes on is the one that it was. */
function chosenBy(event: ProposalEvent, { rollRound }: PresentProposal): ProposalState | undefined {
  if (event.type === 'VotingClosed') return event.data.canvassUntil === undefined ? 'voting-closed' : 'canvass';
  if (event.type === 'ProposalCertified') return event.data.outcome === 'passed' ? 'passed' : 'failed';
  return event.type === 'VotingExtended' && rollRound !== undefined ? 'override-voting' : undefined;
}

/** As before its freeze: what is left of that is the vote, if it was certified. */
function unfrozen(state: PresentProposal): PresentProposal {
  const { status, proposal, proposer, takenOver, pursuedAt, text, textRevision, writtenAgainst, admitted, round } =
    state;
  const lastVote = certifiedVote(state);
  return {
    status,
    proposal,
    proposer,
    ...(takenOver ? { takenOver } : {}),
    pursuedAt,
    text,
    textRevision,
    writtenAgainst,
    admitted,
    round,
    ...(lastVote ? { lastVote } : {}),
  };
}

/** What an event changes besides the state of the machine. */
function changedBy(
  state: PresentProposal,
  event: Recorded<Exclude<ProposalEvent, { type: 'ProposalDrafted' }>>,
): PresentProposal {
  switch (event.type) {
    case 'ProposalRevised': {
      const { textRevision, writtenAgainst } = event.data;
      return { ...state, text: textIn(event.data), textRevision, writtenAgainst };
    }
    case 'ProposalAdmitted':
      return { ...state, admitted: true };
    case 'ProposalTakenOver':
      return { ...state, proposer: event.data.proposer, takenOver: true };
    case 'RollCorrected': {
      const { proposal: _, ...corrections } = event.data;
      return { ...state, corrections };
    }
    case 'ProposalFrozen': {
      const { proposal: _, ...frozen } = event.data;
      const { corrections, ...rest } = state;
      return {
        ...rest,
        round: state.round + 1,
        frozen: {
          ...frozen,
          ...(corrections ? { corrections } : {}),
          at: { position: event.position, time: event.time },
        },
      };
    }
    case 'RollSealed':
      return {
        ...state,
        roll: {
          size: event.data.size,
          root: event.data.root,
          ...(event.data.eligible === undefined ? {} : { eligible: event.data.eligible }),
        },
      };
    case 'ProposalReturned':
      return unfrozen(state);
    case 'VotingOpened': {
      const at = instantOf(event.time);
      return { ...state, opened: { due: state.frozen?.opensAt ?? at, at } };
    }
    case 'PollsClosed':
      return { ...state, pollsClosedAt: event.position, ...(event.data.early ? { closedEarly: true } : {}) };
    case 'VotingExtended': {
      const { closesAt, reason } = event.data;
      const { frozen, pollsClosedAt: _, ...rest } = state;
      return {
        ...rest,
        extended: extendedBy(state.extended, reason),
        ...(frozen ? { frozen: { ...frozen, closesAt, ...swingBefore(closesAt, frozen) } } : {}),
      };
    }
    case 'VotingClosed': {
      const { canvassUntil } = event.data;
      return canvassUntil === undefined ? state : { ...state, canvassUntil, again: false };
    }
    case 'CanvassExtended':
      return { ...state, canvassUntil: event.data.canvassUntil, again: true };
    case 'CanvassClosed':
      return { ...state, canvassedAt: event.position };
    case 'UnsealingBegan': {
      const { until, again = false } = event.data;
      return until === undefined ? state : { ...state, unsealingUntil: until, again };
    }
    case 'ProposalCertified': {
      const { proposal: _, ...certificate } = event.data;
      return {
        ...state,
        certificate,
        ...(certificate.outcome === 'passed' ? { passedAt: instantOf(event.time) } : {}),
      };
    }
    case 'ProposalContestable':
      return { ...state, contestableUntil: event.data.until, again: event.data.again ?? false };
    case 'ProposalDisputable':
      return { ...state, contestableUntil: event.data.until };
    case 'ProposalTimelocked': {
      const { proposal: _, again = false, ...timelock } = event.data;
      return { ...state, timelock, again };
    }
    case 'ProposalReleased':
      return { ...state, passedAt: instantOf(event.time) };
    case 'VetoCast': {
      const { proposal: _, ...veto } = event.data;
      return { ...state, vetoes: [...(state.vetoes ?? []), veto] };
    }
    case 'OverrideVotingOpened':
      return overriding(state, event.data, instantOf(event.time));
    case 'ProposalRebased': {
      const { proposal: _, writtenAgainst, ...text } = event.data;
      return { ...unfrozen(state), text, textRevision: state.textRevision + 1, writtenAgainst, admitted: true };
    }
    default:
      return state;
  }
}

export const proposal: Fold<ProposalEvent, Proposal> = { name: 'proposal', initial: { status: 'absent' }, evolve };
