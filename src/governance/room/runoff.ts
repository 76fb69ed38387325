// The second round of a meeting's election. It is a proposal of its own, for the seats that the first left empty.
import { communityRejections, holdsRole, isInForce, pickNoticeLanguage } from '#community';
import { accept, decider, defined, refuse, type Act, type Decision, type Fold, type Rejection } from '#kernel';
import { message, translatable, withoutIsolates } from '#messages';
import type { Certificate } from '../proposal-state/certificate.ts';
import { DECIDED_STATES, type ProposalState } from '../proposal-state/machine.ts';
import {
  isElection,
  personsConcernedBy,
  sharedTermOf,
  type ChooseOne,
  type Measure,
} from '../proposal-state/measure.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { RunoffEvent } from '../proposal-state/runoff.events.ts';
import { grantsTo, seatsOf, winnersOf } from '../proposal-state/seats.ts';
import { decideFreeze } from '../proposals/freezing.ts';
import { whyMeetingCannotVoteNow } from './notice.ts';
import { roomRejections } from './rejections.ts';
import type { RunAgain, WithdrawCandidacy } from './room.commands.ts';
import { roomBallotTerms, type RoomContext } from './vote-now.ts';

const wordsIn = translatable('runoff', { title: message<{ title: string }>('Second round: {title}') });

/** An election's proposal, or its row. */
interface FirstRound {
  readonly key: string;
  readonly state: ProposalState;
  readonly measure: Measure;
  readonly room: string | null | undefined;
  readonly certificate: Certificate | null | undefined;
}

export interface Runoff {
  readonly withdrawn: readonly string[];
  /** The second round's ProposalId, once it is called. */
  readonly second: string | null;
}

export const NO_RUNOFF: Runoff = { withdrawn: [], second: null };

/** The election that a second round would hold now, or why there can be none. */
export function planRunoff(
  { key, state, measure, room, certificate }: FirstRound,
  { withdrawn, second }: Runoff,
  hasLeft: (person: string) => boolean,
): ChooseOne | Rejection {
  const isFirstRound = isElection(measure) && sharedTermOf(measure) && !measure.runoff;
  const hasResult = DECIDED_STATES.includes(state) && certificate && 'election' in certificate;
  if (!isFirstRound || !hasResult || !room || second) return roomRejections.NoSeatToFill();
  const winners = winnersOf(certificate.election);
  const seats = seatsOf(measure) - winners.length;
  if (seats === 0) return roomRejections.NoSeatToFill();
  const elected = grantsTo(measure, winners).map(({ person }) => person);
  const stands = (person: string) => !elected.includes(person) && !withdrawn.includes(person) && !hasLeft(person);
  const options = measure.options.filter((option) => 'person' in option.measure && stands(option.measure.person));
  if (options.length === 0) return roomRejections.NoCandidateLeft();
  const { seats: _, ...terms } = measure;
  return { ...terms, options, ...(seats > 1 && { seats }), runoff: { of: key, elected } };
}

export const runoffFold: Fold<RunoffEvent | ProposalEvent, Runoff> = {
  name: 'runoff',
  initial: NO_RUNOFF,
  evolve(state, { type, data }) {
    if (type === 'CandidacyWithdrawn') return { ...state, withdrawn: [...state.withdrawn, data.person] };
    return type === 'ProposalDrafted' ? { ...state, second: data.proposal } : state;
  },
};

interface Candidates {
  readonly first: Proposal;
  /** The candidates who are no longer members. */
  readonly gone: readonly string[];
}

function planFor(first: ExistingProposal, runoffState: Runoff, gone: readonly string[]) {
  const { proposal: key, status: state, text, frozen, certificate } = first;
  const round = { key, state, measure: text.measure, room: frozen?.room, certificate };
  return planRunoff(round, runoffState, (person) => gone.includes(person));
}

export const candidacyDecider = decider<RunoffEvent | ProposalEvent, Runoff>()({
  ...runoffFold,
  decide: {
    /** Only the candidate can say so. Otherwise a steward who stands could drop a rival. */
    WithdrawCandidacy({ proposal }: WithdrawCandidacy, runoffState, context: Candidates & Act): Decision<RunoffEvent> {
      const { first, gone, actor } = context;
      if (first.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      const runoff = planFor(first, runoffState, gone);
      if (runoff instanceof Error) return refuse(runoff);
      if (!personsConcernedBy(runoff).includes(actor)) return refuse(roomRejections.NotACandidate());
      return accept({ type: 'CandidacyWithdrawn', data: { proposal, person: actor } });
    },
  },
});

interface Context extends Candidates, RoomContext {
  readonly runoffState: Runoff;
}

export const runoffDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    /** It needs no admission and no notice, and any steward can start it, because they have nothing to choose. */
    RunAgain({ minutes }: RunAgain, _, context: Context): Decision<ProposalEvent> {
      const { charter, membership, meeting, first, runoffState, gone, actor, now, newId } = context;
      if (first.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
      if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
      const measure = planFor(first, runoffState, gone);
      if (measure instanceof Error) return refuse(measure);
      const closed = whyMeetingCannotVoteNow(meeting, charter.rules, now);
      if (closed || !meeting) return refuse(closed ?? roomRejections.NoSeatToFill());
      const title = withoutIsolates(wordsIn(pickNoticeLanguage(charter.language)).title(first.text));
      // The first round's winners may have to wait for disputes, and nobody is replaced before they are seated.
      const requires = first.certificate?.outcome === 'passed' ? [first.proposal] : undefined;
      const { topic, privacy } = first.text;
      const text = { title, prose: title, measure, ...defined({ requires, topic, privacy }) };
      const proposal = newId();
      const drafted = { proposal, proposer: actor, writtenAgainst: charter.revision };
      const admitted = { ...drafted, text, textRevision: 1, pursuedAt: now, admitted: true, round: 0 };
      const freeze = decideFreeze(
        admitted,
        { ...admitted, status: 'deliberation' },
        { ...context, required: { [first.proposal]: first } },
        (asked) => roomBallotTerms(asked, meeting.key, now, minutes),
      );
      if (!freeze.accepted) return freeze;
      return accept<ProposalEvent>(
        { type: 'ProposalDrafted', data: { ...drafted, ...text } },
        { type: 'ProposalSubmitted', data: { proposal } },
        { type: 'ProposalAdmitted', data: { proposal, by: actor } },
        ...freeze.events,
      );
    },
  },
});
