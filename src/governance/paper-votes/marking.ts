// Records who has voted on paper. Two polling officers mark the voter on the voter's ballot stream, so a mark cannot
// race with an online ballot.
import { accept, decider, defineRejections, refuse, type Act, type Decision } from '#kernel';
import type { Membership } from '#community';
import { ballotRejections, votingNotOpenRejection } from '../voting/rejections.ts';
import { ballotWithdrawalEvents, type Ballot } from '../voting/ballot.ts';
import { VOTING_STATES, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import type { MarkVoter, StrikeMark } from './paper-votes.commands.ts';
import { pollingRejections } from './rejections.ts';
import { whyCannotOfficiate, type Polling } from './paper-votes.ts';
import { type MarkSays, type Mark, type OfVoter, paperMarkFold, stationMarkedAt } from '../voting/paper-mark.ts';

const markRejections = defineRejections({
  OwnMark: [403, 'you cannot record or remove the mark for your own vote', 'Ask two other polling officers.'],
  NotMarked: [
    409,
    'this person is not marked as having voted at this station',
    'Check the name and the polling station.',
  ],
  MarksStand: [
    409,
    'the polls have closed, so marks can no longer be removed',
    'Anyone who lost their vote through a wrong mark can dispute the result once it is certified.',
  ],
});

interface Context {
  readonly proposal: Proposal;
  readonly polling: Polling;
  /** The acting officer's membership. */
  readonly officer: Membership;
  /** The voter's online ballot, which is withdrawn if they are marked as having voted on paper. */
  readonly ballot: Ballot;
  /** Whether the person is on the roll of the vote. */
  readonly isOnRoll: boolean;
  /** Whether the voter has an online identity. */
  readonly isLinked: boolean;
}

/** Runs `decide` if the polls are open and the actor is an officer of the station, other than the voter. */
function withAuthorisedOfficer(
  { station, voter }: MarkVoter,
  { proposal, polling, officer, actor, now }: Context & Act,
  decide: (present: ExistingProposal) => Decision<OfVoter>,
) {
  if (proposal.status === 'absent' || !VOTING_STATES.includes(proposal.status) || !proposal.frozen)
    return refuse(votingNotOpenRejection(proposal));
  if (now >= proposal.frozen.closesAt)
    return refuse(ballotRejections.VotingNotOpen({ closesAt: proposal.frozen.closesAt }));
  const fault = whyCannotOfficiate(polling, { round: proposal.round, station }, actor, officer);
  if (fault) return refuse(fault);
  return actor === voter ? refuse(markRejections.OwnMark()) : decide(proposal);
}

/** The officer who has already made the same statement at this station, if any. */
const findOfficerAwaitingConfirmation = (
  { stated }: Mark,
  says: MarkSays,
  round: number,
  station: string,
): string | undefined =>
  stated?.says === says && stated.round === round && stated.station === station ? stated.officer : undefined;

export const paperMarkDecider = decider<OfVoter, Mark>()({
  ...paperMarkFold,
  decide: {
    MarkVoter(command: MarkVoter, state, context: Context & Act): Decision<OfVoter> {
      return withAuthorisedOfficer(command, context, ({ proposal, round }) => {
        const { voter, station, assisted } = command;
        const { actor, isOnRoll, isLinked, ballot } = context;
        if (!isOnRoll) return refuse(ballotRejections.NotOnRoll());
        const at = stationMarkedAt(state, round);
        if (at !== undefined) return refuse(ballotRejections.HasVotedOnPaper({ station: at }));
        const of = { proposal, round, voter, station };
        const first = findOfficerAwaitingConfirmation(state, 'marked', round, station);
        const helped = assisted ? { assisted: true as const } : {};
        if (first === undefined)
          return accept({ type: 'MarkStated', data: { ...of, officer: actor, says: 'marked', ...helped } });
        if (first === actor) return refuse(pollingRejections.SecondOfficerNeeded());
        const withdrawal = ballotWithdrawalEvents(ballot, { proposal, round, voter });
        // Record that the voter had help if either officer says so, because only one of them may have seen it.
        const more = {
          ...(state.stated?.assisted ? { assisted: true as const } : helped),
          ...(withdrawal.length > 0 ? { withdrew: true as const } : {}),
          ...(isLinked ? { linked: true as const } : {}),
        };
        return accept<OfVoter>(...withdrawal, {
          type: 'VoterMarked',
          data: { ...of, officers: [first, actor], ...more },
        });
      });
    },

    StrikeMark(command: StrikeMark, state, context: Context & Act): Decision<OfVoter> {
      const { proposal: voted, now } = context;
      if (voted.status !== 'absent' && voted.frozen && now >= voted.frozen.closesAt)
        return refuse(markRejections.MarksStand({ closesAt: voted.frozen.closesAt }));
      return withAuthorisedOfficer(command, context, ({ proposal, round }) => {
        const { voter, station } = command;
        const { actor } = context;
        if (stationMarkedAt(state, round) !== station) return refuse(markRejections.NotMarked());
        const of = { proposal, round, voter, station };
        const first = findOfficerAwaitingConfirmation(state, 'struck', round, station);
        if (first === undefined) return accept({ type: 'MarkStated', data: { ...of, officer: actor, says: 'struck' } });
        return first === actor
          ? refuse(pollingRejections.SecondOfficerNeeded())
          : accept({ type: 'VoterMarkStruck', data: { ...of, officers: [first, actor] } });
      });
    },
  },
});
