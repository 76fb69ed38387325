// Decides on taking a vote back to correct its text. The proposal is withdrawn and a copy is drafted, in one append.
// That is allowed only while nobody else has a ballot in it, because it would otherwise be a veto.
import { communityRejections, isMember, type Membership } from '#community';
import {
  accept,
  decider,
  defineRejections,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Rejection,
} from '#kernel';
import type { Load } from '#runtime';
import { polling, stationsInRound } from '../paper-votes/paper-votes.ts';
import { pollingStream } from '../paper-votes/paper-votes.events.ts';
import { pollingView } from '../paper-votes/paper-votes.view.ts';
import { firstClaimStream, hasClaimFold, type ProvisionalEvent } from '../paper-votes/provisional.ts';
import { isElection, withAttachments } from '../proposal-state/measure.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { TakeBackVote } from '../proposals/proposal.commands.ts';
import { ballotStream } from '../voting/ballot.events.ts';
import type { EntryEvent, OfVoter } from '../voting/paper-mark.ts';
import { voteKey } from '../voting/vote-key.ts';
import { loadVoters } from '../voting/voting.context.ts';
import { attachmentIdOf } from './attachment.ts';

/** The append is guarded on the ballot stream of every voter, so the roll has to be small. */
const MAX_VOTERS_TO_TAKE_BACK = 200;

const rejections = defineRejections({
  SomebodyHasVoted: [
    409,
    'somebody else has already voted, so the vote cannot be taken back',
    'Point out the mistake in a comment. You can also vote against it, and propose it again.',
  ],
  TakenBackBefore: [
    409,
    'this proposal already corrects a vote that was taken back',
    'That is possible only once. Point out the mistake in a comment.',
  ],
  VoteCannotBeTakenBack: [
    409,
    'this kind of vote cannot be taken back',
    'That is possible only in a first vote by ballot, outside a meeting, with no random draw, no polling station and at most 200 voters.',
  ],
});

type AttachedFile = Extract<ProposalEvent, { type: 'AttachmentAdded' }>['data'];

interface Origin {
  /** Whether the proposal is itself the copy of one that was taken back. */
  readonly isCopy: boolean;
  readonly renews?: string | undefined;
  /** Every file that was ever attached, by its id. */
  readonly files: Readonly<Record<string, AttachedFile>>;
}

export const originFold: Fold<ProposalEvent, Origin> = {
  name: 'proposal-to-take-back',
  initial: { isCopy: false, files: {} },
  evolve(state, { type, data }) {
    if (type === 'ProposalDrafted') return { ...state, isCopy: data.corrects !== undefined, renews: data.renews };
    return type === 'AttachmentAdded' ? { ...state, files: { ...state.files, [data.attachment]: data } } : state;
  },
};

/** Any sign that the voter took part counts, even a paper mark that was struck, until they withdraw their ballot. */
const hasBallotFold: Fold<OfVoter | EntryEvent | ProvisionalEvent, boolean> = {
  name: 'has-ballot',
  initial: false,
  evolve(hasBallot, { type }) {
    if (type === 'BallotCast' || type === 'BallotEntered' || type === 'ProvisionalBallotCast') return true;
    if (type === 'MarkStated' || type === 'VoterMarked' || type === 'VoterMarkStruck') return true;
    return type === 'BallotWithdrawn' ? false : ignoreUnknown(hasBallot, type);
  },
};

const isOrdinarySmallVote = ({ frozen, round, roll, text: { measure } }: ExistingProposal): boolean =>
  round === 1 &&
  !frozen?.emergency &&
  !frozen?.meeting &&
  !frozen?.room &&
  !(isElection(measure) && measure.tie === 'lot') &&
  (roll?.size ?? 0) <= MAX_VOTERS_TO_TAKE_BACK;

/**
 * Loads the ballots of everybody but the proposer. If one arrives before the append, the append fails and the command
 * is decided again. One that arrives after it finds the proposal withdrawn, and is refused.
 */
export async function loadOtherBallots(vote: Proposal, load: Load, now: string) {
  if (vote.status === 'absent' || !vote.frozen || !vote.roll || !isOrdinarySmallVote(vote))
    return { hasStation: false, hasOtherBallots: false };
  const { proposal, proposer, frozen, round } = vote;
  const { voters } = await loadVoters(frozen, load);
  // Provisional ballots from before the `first` flag existed are only in the view. Those can no longer race with this.
  const claims = await load.closedSet(pollingView, load.positionAt(now), ({ claim }) =>
    claim.count({ vote: voteKey(proposal, round) }),
  );
  return {
    hasStation: stationsInRound(load(polling, pollingStream(proposal)), round).length > 0,
    hasOtherBallots:
      claims > 0 ||
      load(hasClaimFold, firstClaimStream(proposal)) ||
      voters.some((voter) => voter !== proposer && load(hasBallotFold, ballotStream(proposal, voter))),
  };
}

interface Context extends Act {
  /** The proposal whose vote is taken back. The command's own stream is that of the copy. */
  readonly vote: Proposal;
  readonly origin: Origin;
  readonly membership: Membership;
  readonly hasStation: boolean;
  readonly hasOtherBallots: boolean;
}

function whyCannotTakeBack(vote: ExistingProposal, context: Context): Rejection | undefined {
  const { status: phase, frozen, roll } = vote;
  if (vote.proposer !== context.actor) return proposalRejections.NotTheProposer();
  if (!isMember(context.membership)) return communityRejections.MembersOnly();
  if ((phase !== 'frozen' && phase !== 'voting') || !frozen || !roll)
    return proposalRejections.WrongPhase({ phase, needed: 'voting' });
  if (context.now >= frozen.closesAt) return proposalRejections.WrongPhase({ phase: 'polls-closed', needed: 'voting' });
  if (vote.takenOver) return proposalRejections.NotOnesOwn();
  if (context.origin.isCopy) return rejections.TakenBackBefore();
  if (!isOrdinarySmallVote(vote) || context.hasStation) return rejections.VoteCannotBeTakenBack();
  return context.hasOtherBallots ? rejections.SomebodyHasVoted() : undefined;
}

export const takingBackDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    TakeBackVote({ proposal }: TakeBackVote, _, context: Context): Decision<ProposalEvent> {
      const { vote, origin, actor: proposer, newId } = context;
      if (vote.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      const rejection = whyCannotTakeBack(vote, context);
      if (rejection) return refuse(rejection);
      const copy = newId();
      const files = (vote.text.attachments ?? [])
        .flatMap((id) => origin.files[id] ?? [])
        .map((file) => ({ ...file, proposal: copy, attachment: attachmentIdOf(copy, file.hash) }));
      const text = withAttachments(
        vote.text,
        files.map(({ attachment }) => attachment),
      );
      const { writtenAgainst } = vote;
      const links = { corrects: proposal, ...(origin.renews && { renews: origin.renews }) };
      // The withdrawal must come first. The copy's fold sees it too, and ignores it only while the copy is absent.
      return accept<ProposalEvent>(
        { type: 'ProposalWithdrawn', data: { proposal, admitted: true, correctedBy: copy } },
        { type: 'ProposalDrafted', data: { proposal: copy, proposer, writtenAgainst, ...links, ...text } },
        ...files.map((data) => ({ type: 'AttachmentAdded' as const, data })),
      );
    },
  },
});
