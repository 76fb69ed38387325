// Two stewards enter the ballot of a member who has no sign-in. It is cast once both have given the same choice. All of
// it happens on the voter's ballot stream, so it cannot race with a vote on paper.
import { accept, decider, defineRejections, refuse, type Act, type Decision } from '#kernel';
import { communityRejections, holdsRole, type Membership } from '#community';
import { allowedChoicesFor, canonicalChoice } from '../proposal-state/choice.ts';
import {
  currentElectionOf,
  hasConflictOfInterest,
  VOTING_STATES,
  type ExistingProposal,
  type Proposal,
} from '../proposal-state/proposal.ts';
import { ballotRejections, votingNotOpenRejection } from '../voting/rejections.ts';
import { ballotInRound, MAX_CASTS, type Ballot } from '../voting/ballot.ts';
import { unconfirmedBallotFold, type EntryEvent, type OfVoter, type UnconfirmedBallot } from '../voting/paper-mark.ts';
import type { EnterBallot } from './paper-votes.commands.ts';

const enteringRejections = defineRejections({
  NoEnteredBallots: [
    409,
    'stewards cannot enter ballots in this vote',
    'That takes an open vote outside an emergency meeting, and a charter that allowed it when the vote was called.',
  ],
  StewardInvolved: [
    403,
    'you cannot enter or confirm ballots on a proposal that is yours or is about you',
    'Ask two other stewards.',
  ],
  VoterHasSignIn: [
    409,
    'this member had a sign-in when the vote was called, so nobody can enter a ballot for them',
    'Members with a sign-in cast their own ballots.',
  ],
  VoterNotPresent: [
    409,
    'in a meeting’s vote, a ballot can be entered only for somebody who is present',
    'If they are here, tick them off first.',
  ],
  SecondStewardNeeded: [409, 'you have already entered this ballot', 'Another steward has to confirm it.'],
  AlreadyEntered: [409, 'two stewards have already entered this ballot, and it counts', 'There is nothing more to do.'],
});

interface Context extends Act {
  readonly proposal: Proposal;
  /** The sender's membership. */
  readonly membership: Membership;
  /** The representatives of the parties that the proposal is about. */
  readonly representatives: readonly string[];
  readonly isOnRoll: boolean;
  /** Whether the voter had a sign-in when the vote was called. If not, no ballot in it can be their own. */
  readonly hadSignIn: boolean;
  /** Whether a meeting holds the vote, and the voter is not there. */
  readonly isAway?: boolean;
  readonly ballot: Ballot;
  /** The polling station at which the voter voted on paper. */
  readonly votedAt: string | undefined;
  /** The membership of whoever entered the unconfirmed ballot. */
  readonly enteredBy: Membership | undefined;
}

type Entering = Decision<OfVoter | EntryEvent>;

/** Runs `decide` if the vote is open and takes entered ballots, and the sender is a steward with no stake in it. */
function withImpartialSteward(
  { proposal, membership, representatives, actor, now }: Context,
  decide: (voted: ExistingProposal) => Entering,
): Entering {
  if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
  if (proposal.status === 'absent' || !VOTING_STATES.includes(proposal.status) || !proposal.frozen)
    return refuse(votingNotOpenRejection(proposal));
  const { closesAt, enteredBallots } = proposal.frozen;
  if (now >= closesAt) return refuse(ballotRejections.VotingNotOpen({ closesAt }));
  if (!enteredBallots) return refuse(enteringRejections.NoEnteredBallots());
  return hasConflictOfInterest(proposal, actor, representatives)
    ? refuse(enteringRejections.StewardInvolved())
    : decide(proposal);
}

export const enteringDecider = decider<OfVoter | EntryEvent, UnconfirmedBallot>()({
  ...unconfirmedBallotFold,
  decide: {
    EnterBallot({ proposal, voter, choice: said }: EnterBallot, waiting, context: Context): Entering {
      return withImpartialSteward(context, (voted) => {
        const { actor, isOnRoll, hadSignIn, ballot, votedAt, enteredBy } = context;
        if (!isOnRoll) return refuse(ballotRejections.NotOnRoll());
        if (hadSignIn) return refuse(enteringRejections.VoterHasSignIn());
        if (context.isAway) return refuse(enteringRejections.VoterNotPresent());
        if (votedAt !== undefined) return refuse(ballotRejections.HasVotedOnPaper({ station: votedAt }));
        const election = currentElectionOf(voted);
        const choice = canonicalChoice(election, said);
        if (choice === undefined)
          return refuse(ballotRejections.InvalidChoice({ choice: said, ...allowedChoicesFor(election) }));
        const { round } = voted;
        const before = ballotInRound(ballot, round);
        if (before?.choice === choice) return refuse(enteringRejections.AlreadyEntered());
        if (before && before.casts >= MAX_CASTS)
          return refuse(ballotRejections.BallotCastTooOften({ most: MAX_CASTS }));
        const data = { proposal, round, voter, choice };
        const agrees = waiting?.round === round && waiting.choice === choice;
        // An entry by somebody who has since stopped being a steward vouches for nothing.
        if (!agrees || !enteredBy || !holdsRole(enteredBy, 'steward'))
          return accept({ type: 'BallotEntered', data: { ...data, steward: actor } });
        if (waiting.steward === actor) return refuse(enteringRejections.SecondStewardNeeded());
        return accept({
          type: 'BallotCast',
          data: { ...data, enteredBy: [waiting.steward, actor], ...(before ? { replaces: before.revision } : {}) },
        });
      });
    },
  },
});
