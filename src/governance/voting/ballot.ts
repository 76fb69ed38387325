// One member's ballot on one proposal: cast, replaced and withdrawn until the polls close.
import {
  accept,
  type Act,
  decider,
  type Decision,
  defineRejections,
  describeEvents,
  type Event,
  ignoreUnknown,
  type Instant,
  type Recorded,
  refuse,
  type Rejection,
} from '#kernel';
import type { Membership } from '#community';
import { hasVote, mayVoteOnline } from '../proposal-state/on-roll.ts';
import type { CastBallot, WithdrawBallot } from './ballot.commands.ts';
import { isWellFormedSealedBallot } from './sealing.ts';
import { canonicalChoice, allowedChoicesFor } from '../proposal-state/choice.ts';
import { wasPresentAt, type Presence } from './presence.ts';
import { currentElectionOf, VOTING_STATES, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';

export const ballotStream = (proposal: string, voter: string): string => `ballot-${proposal}-${voter}`;

export type BallotEvent =
  | Event<'BallotCast', BallotCastV1 & InRound & Entered>
  | Event<'BallotWithdrawn', BallotWithdrawnV1 & InRound>;

type InRound = {
  /** The round of voting, from 1. A proposal can be voted on more than once. */
  readonly round: number;
  /** Set in a meeting's vote, which this ballot may complete: when that vote opened. */
  readonly inRoomSince?: Instant;
};
type Entered = {
  /** Set if the voter has no sign-in: the steward who entered the ballot, and the one who confirmed it. */
  readonly enteredBy?: readonly [string, string];
};
type BallotWithdrawnV1 = {
  readonly proposal: string;
  readonly voter: string;
  /**
   * `yes`, `no` or `abstain`. In an election, the approved options (`shed,garden`) or a ranking
   * (`garden>shed=field`). It is encrypted if the vote is secret or sealed.
   */
  readonly choice: string;
};
type BallotCastV1 = BallotWithdrawnV1 & {
  /** If the voter had already voted, the `revision` of the event with their earlier ballot. */
  readonly replaces?: number;
};

/** Upgrades a version 1 event. Those have no round, because a proposal could then be voted on only once. */
const withFirstRound = <D>(before: D) => ({ ...before, round: 1 });

export const ballotEvents = describeEvents<BallotEvent>({
  BallotCast: {
    wire: 'governance.ballot-cast.v2',
    visibility: 'community',
    upcasters: { 'governance.ballot-cast.v1': (before: BallotCastV1) => withFirstRound(before) },
  },
  BallotWithdrawn: {
    wire: 'governance.ballot-withdrawn.v2',
    visibility: 'community',
    upcasters: { 'governance.ballot-withdrawn.v1': (before: BallotWithdrawnV1) => withFirstRound(before) },
  },
});

export const ballotRejections = defineRejections({
  VotingNotOpen: [
    409,
    'this proposal is not open for voting',
    'Voting has either not started or already closed. See the proposal for its dates or result.',
  ],
  NotOnRoll: [
    403,
    'this voter is not on the roll for this vote',
    'It lists the members who were eligible when the vote was called, and in an emergency only those present. ' +
      'If this seems wrong, ask a steward.',
  ],
  VotesOnPaper: [
    403,
    'you cannot vote online this time',
    'Your account was not yet confirmed when the vote was called. Ask a steward whether your ballot can be entered for you, or cast on paper.',
  ],
  VotesInOwnName: [403, 'you cannot vote on behalf of a party', 'Cast your ballot in your own name.'],
  SameChoice: [
    409,
    'you have already voted this way, and your ballot is on record',
    'You do not need to do anything else.',
  ],
  InvalidChoice: [
    422,
    'this is not a valid choice in this vote',
    'Choose yes, no or abstain. If the ballot lists options, select or rank them, each only once.',
  ],
  HasVotedOnPaper: [
    409,
    'this voter is already marked as having voted on paper',
    'If that is a mistake, tell the polling station’s officers before the polls close.',
  ],
  NotSealed: [
    422,
    'your ballot was not encrypted for this sealed vote',
    'Vote again on the proposal’s page with JavaScript turned on, or use `biolithic ballot`.',
  ],
  BallotNotTried: [
    422,
    'a confidential ballot cannot be sent as a dry run',
    'That could reveal how you voted. Cast it for real instead.',
  ],
  BallotCastTooOften: [
    409,
    'you have reached the limit of 1,000 ballots in this vote',
    'Your last one stands unless you withdraw it.',
  ],
  BallotFixed: [
    409,
    'your ballot was cast before your new sign-in took effect, so it cannot be changed or withdrawn',
    'It still counts. You can take part in every vote in which you have no ballot yet.',
  ],
  NoBallot: [409, 'you have no ballot on record in this vote', 'There is nothing to withdraw.'],
});

/**
 * The most ballots that one voter can cast in a round. Without a limit, one voter could slow down the count for
 * everybody.
 */
export const MAX_CASTS = 1_000;

/** `casts` counts every ballot cast in the round, including withdrawn ones. */
export type Ballot =
  | { readonly status: 'absent'; readonly round?: number; readonly casts?: number }
  | {
      readonly status: 'cast';
      readonly round: number;
      readonly choice: string;
      readonly revision: number;
      readonly position: number;
      readonly casts: number;
    };

interface VotingContext {
  readonly proposal: Proposal;
  readonly membership: Membership;
  /** The polling station at which the voter was marked as having voted on paper. */
  readonly votedAt?: string | undefined;
  /** When the voter joined and left the session, if only those present may vote. */
  readonly presence?: Presence | undefined;
  /** Encrypts the choice if the vote is secret. */
  readonly conceal?: ((choice: string) => string) | undefined;
  /** The log position at which the voter's new sign-in took over. Ballots cast before it cannot be changed. */
  readonly ballotsFixedAt?: number | undefined;
}

type Context = VotingContext & Act;

/** The refusal for a proposal that is not being voted on. It says when voting opens, if that is known. */
export function votingNotOpenRejection(proposal: Proposal): Rejection {
  if (proposal.status === 'absent') return proposalRejections.NoSuchProposal();
  const { status: phase, frozen } = proposal;
  return ballotRejections.VotingNotOpen({
    phase,
    ...(phase === 'frozen' && frozen && !frozen.meeting ? { opensAt: frozen.opensAt } : {}),
  });
}

/** Why this person cannot vote now; undefined if they can. */
function whyCannotVote({ proposal, membership, votedAt, presence = [], actor, now, onBehalfOf, rehearsed }: Context) {
  if (onBehalfOf !== undefined) return ballotRejections.VotesInOwnName();
  if (proposal.status === 'absent' || !VOTING_STATES.includes(proposal.status) || !proposal.frozen)
    return votingNotOpenRejection(proposal);
  const { at, closesAt, emergency, privacy = 'open' } = proposal.frozen;
  if (rehearsed && privacy !== 'open') return ballotRejections.BallotNotTried({ privacy });
  if (now >= closesAt) return ballotRejections.VotingNotOpen({ closesAt });
  if (!hasVote(proposal.frozen, actor, membership)) return ballotRejections.NotOnRoll({ frozenAt: at.position });
  if (!mayVoteOnline(at.position, membership.admissions))
    return ballotRejections.VotesOnPaper({ frozenAt: at.position });
  if (emergency && !wasPresentAt(presence, at.position))
    return ballotRejections.NotOnRoll({ frozenAt: at.position, session: emergency.session });
  return votedAt === undefined ? undefined : ballotRejections.HasVotedOnPaper({ station: votedAt });
}

const inRound = ({ round, frozen }: ExistingProposal): InRound =>
  frozen?.room ? { round, inRoomSince: frozen.opensAt } : { round };

/** The voter's ballot in this round. Ballots from earlier rounds no longer count. */
export const ballotInRound = (state: Ballot, round: number) =>
  state.status === 'cast' && state.round === round ? state : undefined;

const countCastsInRound = ({ round: last, casts = 0 }: Ballot, round: number): number => (last === round ? casts : 0);

/**
 * Whether a ballot is older than its voter's new sign-in. Whoever takes over an account must not undo its votes.
 * Deciders compare log positions, and views compare times.
 */
export const isBallotFixed = <At extends number | Instant>(castAt: At | null | undefined, fixedAt?: At): boolean =>
  castAt !== null && castAt !== undefined && fixedAt !== undefined && castAt < fixedAt;

/** Whether the voter has a ballot in this round. */
export const hasBallotIn = (state: Ballot, round: number): boolean => ballotInRound(state, round) !== undefined;

/** The event that withdraws a voter's online ballot when they vote on paper. Empty if they have none. */
export function ballotWithdrawalEvents(
  state: Ballot,
  of: { readonly proposal: string; readonly round: number; readonly voter: string },
): readonly BallotEvent[] {
  const before = ballotInRound(state, of.round);
  return before ? [{ type: 'BallotWithdrawn', data: { ...of, choice: before.choice } }] : [];
}

export const ballotDecider = decider<BallotEvent, Ballot>()({
  name: 'ballot',
  initial: { status: 'absent' },
  decide: {
    CastBallot({ proposal, choice: submitted }: CastBallot, state, context: Context): Decision<BallotEvent> {
      const rejection = whyCannotVote(context);
      if (rejection) return refuse(rejection);
      const voted = context.proposal as ExistingProposal;
      const { round } = voted;
      const before = ballotInRound(state, round);
      if (isBallotFixed(before?.position, context.ballotsFixedAt)) return refuse(ballotRejections.BallotFixed());
      if (countCastsInRound(state, round) >= MAX_CASTS)
        return refuse(ballotRejections.BallotCastTooOften({ most: MAX_CASTS }));
      const { sealing } = voted.frozen ?? {};
      // A sealed ballot can only be read and checked after the close.
      if (sealing && !isWellFormedSealedBallot(sealing, submitted))
        return refuse(ballotRejections.NotSealed({ trustees: sealing.trustees.length, length: sealing.length }));
      const election = currentElectionOf(voted);
      const choice = sealing ? submitted : canonicalChoice(election, submitted);
      if (choice === undefined)
        return refuse(ballotRejections.InvalidChoice({ choice: submitted, ...allowedChoicesFor(election) }));
      const { conceal } = context;
      const stored = conceal ? conceal(choice) : choice;
      const data = { proposal, ...inRound(voted), voter: context.actor, choice: stored };
      if (!before) return accept({ type: 'BallotCast', data });
      // Refuse a repeat of the same choice. This never triggers in a secret vote, where each ballot is encrypted
      // differently. That is intended: the refusal would reveal the earlier choice.
      if (before.choice === data.choice) return refuse(ballotRejections.SameChoice({ choice }));
      return accept({ type: 'BallotCast', data: { ...data, replaces: before.revision } });
    },

    WithdrawBallot({ proposal }: WithdrawBallot, state, context: Context): Decision<BallotEvent> {
      const rejection = whyCannotVote(context);
      if (rejection) return refuse(rejection);
      const voted = context.proposal as ExistingProposal;
      const before = ballotInRound(state, voted.round);
      if (!before) return refuse(ballotRejections.NoBallot());
      if (isBallotFixed(before.position, context.ballotsFixedAt)) return refuse(ballotRejections.BallotFixed());
      return accept({
        type: 'BallotWithdrawn',
        data: { proposal, ...inRound(voted), voter: context.actor, choice: before.choice },
      });
    },
  },
  evolve(state: Ballot, event: Recorded<BallotEvent>): Ballot {
    // This stream also holds the marks that record a vote on paper, and entries that wait for a second steward.
    if (event.type !== 'BallotCast' && event.type !== 'BallotWithdrawn') return ignoreUnknown(state, event);
    const { round, choice } = event.data;
    const casts = countCastsInRound(state, round);
    return event.type === 'BallotCast'
      ? { status: 'cast', round, choice, revision: event.revision, position: event.position, casts: casts + 1 }
      : { status: 'absent', round, casts };
  },
});
