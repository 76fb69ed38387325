// Provisional ballots let someone who is not on the roll vote while claiming a place on it. The ballot stays unread
// until the claim is decided.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Recorded,
} from '#kernel';
import type { Encrypted } from '#runtime';
import { isConcealed, isSecretChoice } from '../voting/secrecy.ts';
import { ballotRejections, votingNotOpenRejection } from '../voting/rejections.ts';
import { hasBallotIn, isBallotFixed, type Ballot } from '../voting/ballot.ts';
import { canonicalChoice, allowedChoicesFor } from '../proposal-state/choice.ts';
import { currentElectionOf, VOTING_STATES, type Proposal } from '../proposal-state/proposal.ts';
import type { CastProvisionalBallot } from './claim.commands.ts';
import { claimRejections, type ClaimFinding } from './claim.ts';

/**
 * `choice` is concealed until the claim is upheld, then stored like any ballot in this vote. `grounds` is the voter's
 * own account of why they belong on the roll.
 */
export type ProvisionalEvent = Event<
  'ProvisionalBallotCast',
  {
    readonly proposal: string;
    readonly round: number;
    readonly voter: string;
    readonly choice: string;
    readonly grounds: Encrypted;
    /** Set on the first provisional ballot on this proposal. */
    readonly first?: true;
  }
>;

/**
 * Only the first provisional ballot touches this stream. A command can thus be guarded on there being none, and
 * claimants still do not wait for each other.
 */
export const firstClaimStream = (proposal: string): string => `firstclaim-${proposal}`;

export const hasClaimFold: Fold<ProvisionalEvent, boolean> = {
  name: 'has-claim',
  initial: false,
  evolve: (hasClaim, { type }) => (type === 'ProvisionalBallotCast' ? true : ignoreUnknown(hasClaim, type)),
};

export const provisionalEvents = describeEvents<ProvisionalEvent>({
  ProvisionalBallotCast: {
    wire: 'governance.provisional-ballot-cast.v1',
    visibility: ({ voter, choice }) => [isConcealed(choice) ? { role: 'steward' } : 'community', { person: voter }],
    isSecret: ({ choice }) => isSecretChoice(choice),
    touches: ({ proposal, first }) => (first ? [firstClaimStream(proposal)] : []),
  },
});

const provisionalRejections = defineRejections({
  NoProvisionalBallots: [
    409,
    'this vote does not take provisional ballots',
    'It is sealed, or has no period for checking them. Tell a steward if you should be on the roll.',
  ],
  OnRollAlready: [
    409,
    'you do not need a provisional ballot',
    'You are on the roll or have already voted. Use the ordinary ballot.',
  ],
});

/** A person's latest provisional ballot. */
export type Provisional = { readonly round: number; readonly choice: string; readonly position: number } | undefined;

export const provisionalBallotFold: Fold<ProvisionalEvent, Provisional> = {
  name: 'provisional-ballot',
  initial: undefined,
  evolve: (state: Provisional, event: Recorded<ProvisionalEvent>): Provisional =>
    // Ignore the paper marks and ordinary ballots that share this stream.
    event.type === 'ProvisionalBallotCast'
      ? { round: event.data.round, choice: event.data.choice, position: event.position }
      : ignoreUnknown(state, event.type),
};

interface Context {
  readonly proposal: Proposal;
  /**
   * Whether the voter was on the roll when it was fixed. Someone who has left since loses their vote, but still counts
   * towards the roll's size.
   */
  readonly isOnRoll: boolean;
  readonly ballot: Ballot;
  readonly isFirstClaim?: boolean;
  /** The outcome of the claim, if it has been decided. */
  readonly finding?: ClaimFinding | undefined;
  /** The polling station at which the person was marked as having voted on paper. */
  readonly votedAt?: string | undefined;
  readonly conceal: (choice: string) => string;
  /** The log position at which the voter's new sign-in took over. */
  readonly ballotsFixedAt?: number | undefined;
}

export const provisionalBallotDecider = decider<ProvisionalEvent, Provisional>()({
  ...provisionalBallotFold,
  decide: {
    /** Replaces any earlier provisional ballot. */
    CastProvisionalBallot(command: CastProvisionalBallot, before, context: Context & Act): Decision<ProvisionalEvent> {
      const { proposal, isOnRoll, ballot, votedAt, finding, conceal, actor, now, onBehalfOf, rehearsed } = context;
      if (onBehalfOf !== undefined) return refuse(ballotRejections.VotesInOwnName());
      if (proposal.status === 'absent' || !VOTING_STATES.includes(proposal.status) || !proposal.frozen)
        return refuse(votingNotOpenRejection(proposal));
      const { frozen, round } = proposal;
      if (now >= frozen.closesAt) return refuse(ballotRejections.VotingNotOpen({ closesAt: frozen.closesAt }));
      if (!frozen.canvass || frozen.sealing) return refuse(provisionalRejections.NoProvisionalBallots());
      if (rehearsed) return refuse(ballotRejections.BallotNotTried());
      // Someone who has left the community is no longer on the roll, but may have voted before leaving.
      if (votedAt !== undefined) return refuse(ballotRejections.HasVotedOnPaper({ station: votedAt }));
      if (isOnRoll || hasBallotIn(ballot, round)) return refuse(provisionalRejections.OnRollAlready());
      if (finding === 'rejected') return refuse(claimRejections.ClaimIsSettled());
      if (before?.round === round && isBallotFixed(before.position, context.ballotsFixedAt))
        return refuse(ballotRejections.BallotFixed());
      const election = currentElectionOf(proposal);
      const choice = canonicalChoice(election, command.choice);
      if (choice === undefined)
        return refuse(ballotRejections.InvalidChoice({ choice: command.choice, ...allowedChoicesFor(election) }));
      return accept({
        type: 'ProvisionalBallotCast',
        data: {
          proposal: proposal.proposal,
          round,
          voter: actor,
          choice: conceal(choice),
          grounds: command.grounds,
          ...(context.isFirstClaim && { first: true }),
        },
      });
    },
  },
});
