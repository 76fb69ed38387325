// Why a ballot is refused.
import { defineRejections, msOf, Rejection } from '#kernel';
import type { Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';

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
  NoLongerCouncillor: [
    403,
    'you are no longer on the council, so you cannot vote on this',
    'A ballot that you cast while in office still counts.',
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

/** The refusal for a proposal that is not being voted on. It says when voting opens, if that is known. */
export function votingNotOpenRejection(proposal: Proposal): Rejection {
  if (proposal.status === 'absent') return proposalRejections.NoSuchProposal();
  const { status: phase, frozen } = proposal;
  return ballotRejections.VotingNotOpen({
    phase,
    ...(phase === 'frozen' && frozen && !frozen.meeting ? { opensAt: frozen.opensAt } : {}),
  });
}

/** Whether an error is that refusal, for a vote whose time to open has come. */
export function isOpeningDue(error: unknown, now: number): boolean {
  const opensAt = error instanceof Rejection && error.name === 'VotingNotOpen' && error.details['opensAt'];
  return typeof opensAt === 'string' && msOf(opensAt) <= now;
}
