// One member's ballot on one proposal: cast, replaced and withdrawn until the polls close.
import { accept, type Act, decider, type Decision, ignoreUnknown, type Instant, type Recorded, refuse } from '#kernel';
import { isForCouncil, type Membership } from '#community';
import { isInOffice } from '../proposal-state/council.ts';
import { hasVote, mayVoteOnline } from '../proposal-state/on-roll.ts';
import type { CastBallot, WithdrawBallot } from './ballot.commands.ts';
import { isWellFormedSealedBallot } from './sealing.ts';
import { canonicalChoice, allowedChoicesFor } from '../proposal-state/choice.ts';
import { wasPresentAt, type Presence } from './presence.ts';
import { currentElectionOf, VOTING_STATES, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import type { BallotEvent, InRound } from './ballot.events.ts';
import { ballotRejections, votingNotOpenRejection } from './rejections.ts';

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

/** Why this person cannot vote now; undefined if they can. */
function whyCannotVote({ proposal, membership, votedAt, presence = [], actor, now, onBehalfOf, rehearsed }: Context) {
  if (onBehalfOf !== undefined) return ballotRejections.VotesInOwnName();
  if (proposal.status === 'absent' || !VOTING_STATES.includes(proposal.status) || !proposal.frozen)
    return votingNotOpenRejection(proposal);
  const { at, closesAt, emergency, privacy = 'open' } = proposal.frozen;
  if (rehearsed && privacy !== 'open') return ballotRejections.BallotNotTried({ privacy });
  if (now >= closesAt) return ballotRejections.VotingNotOpen({ closesAt });
  if (!hasVote(proposal.frozen, actor, membership)) return ballotRejections.NotOnRoll({ frozenAt: at.position });
  if (isForCouncil(proposal.frozen) && !isInOffice(membership, now)) return ballotRejections.NoLongerCouncillor();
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
