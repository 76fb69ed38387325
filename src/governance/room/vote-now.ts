// Starts a vote in the room. It is an ordinary vote, with the ordinary roll, that lasts minutes.
import { communityRejections, isInForce } from '#community';
import { accept, after, decider, refuse, type Act, type Decision, type Instant, type Rejection } from '#kernel';
import { decisionRuleFor } from '../proposal-state/measure.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase } from '../proposal-state/rejections.ts';
import {
  ballotSettingsFor,
  decideFreeze,
  type FreezeContext,
  type TermsInput,
  type VotingTerms,
} from '../proposals/freezing.ts';
import { whyCannotAdmit } from '../proposals/proposal.decider.ts';
import { isForShowOfHands, showOfHandsRejections } from '../show-of-hands/show-of-hands.ts';
import { whyMeetingCannotVoteNow, whyNotForTheRoom, type Announcement, type Meeting, checkBody } from './notice.ts';
import { roomRejections } from './rejections.ts';
import { USUAL_MINUTES, type VoteNow } from './room.commands.ts';

export interface RoomContext extends FreezeContext, Act {
  readonly meeting: Meeting | undefined;
}

interface Context extends RoomContext {
  /** Undefined if the proposal is not on the agenda. */
  readonly announcement: Announcement | undefined;
  readonly isProposerPresent: boolean;
}

/** There is no late swing, paper, or early close by a steward. An outage does not extend the vote, but ends it. */
export function roomBallotTerms(
  asked: TermsInput,
  room: string,
  now: Instant,
  minutes = USUAL_MINUTES,
): VotingTerms | Rejection {
  if (asked.privacy === 'sealed') return roomRejections.NotSealedInRoom();
  const settings = ballotSettingsFor(asked);
  const withProxies = settings.delegation && { delegation: { ...settings.delegation, session: room } };
  return { opensAt: now, closesAt: after(now, { minutes }), room, ...settings, ...withProxies };
}

function roomHandsTerms({ present, rules }: TermsInput, { key, endsAt }: Meeting, now: Instant) {
  if (!rules.showOfHands) return showOfHandsRejections.NoShowOfHands();
  if (!isForShowOfHands(present.text, rules)) return showOfHandsRejections.NotForShowOfHands();
  return { opensAt: now, closesAt: endsAt, room: key, meeting: key };
}

/** Delegates could not ask for instructions, so only people's own votes count towards the majority of all. */
function needingMajorityOfAll(terms: VotingTerms, { present, rules }: TermsInput): VotingTerms {
  const { delegation: _, ...rest } = terms;
  return { ...rest, rule: { ...decisionRuleFor(present.text.measure, rules), ofAllMembers: true } };
}

export const voteNowDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    VoteNow(command: VoteNow, state, context: Context): Decision<ProposalEvent> {
      const { charter, meeting, announcement, actor, now } = context;
      return withProposalInPhase(state, ['submitted', 'deliberation'], (present) => {
        if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
        const closed = whyMeetingCannotVoteNow(meeting, charter.rules, now);
        if (closed) return refuse(closed);
        if (!meeting || !announcement) return refuse(showOfHandsRejections.NotOnSessionAgenda());
        const needsAdmission = present.status === 'submitted';
        // Otherwise a few could vote an absent member's proposal down, unseen.
        const isUndefended = announcement === 'floor' && !context.isProposerPresent;
        const fault =
          checkBody(present.text, meeting) ??
          whyNotForTheRoom(present.text.measure, announcement) ??
          (isUndefended ? roomRejections.ProposerNotPresent() : undefined) ??
          (needsAdmission ? whyCannotAdmit(command, present, context) : undefined);
        if (fault) return refuse(fault);
        const admission: ProposalEvent[] = needsAdmission
          ? [{ type: 'ProposalAdmitted', data: { proposal: present.proposal, by: actor } }]
          : [];
        const freeze = decideFreeze(command, { ...present, status: 'deliberation' }, context, (asked) => {
          const terms = command.byHands
            ? roomHandsTerms(asked, meeting, now)
            : roomBallotTerms(asked, meeting.key, now, command.minutes);
          // The council always needs the majority of all its councillors.
          const isPlain = announcement === 'announced' || meeting.council;
          return terms instanceof Error || isPlain ? terms : needingMajorityOfAll(terms, asked);
        });
        return freeze.accepted ? accept(...admission, ...freeze.events) : freeze;
      });
    },
  },
});
