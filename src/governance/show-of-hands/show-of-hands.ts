// Rules for deciding a proposal by a show of hands at a session. The proposal stays in the `frozen` state, so no
// ballots are taken. It is certified once the tellers agree on a count, and goes back to deliberation if the session
// ends first.
import { accept, after, decider, defineRejections, refuse, type Act, type Decision } from '#kernel';
import { type Rules, isForCouncil } from '#community';
import { commandToRun, process } from '#runtime';
import type { PollingEvent } from '../paper-votes/paper-votes.events.ts';
import { privacyOf, type PrivacyAsked } from '../proposal-state/privacy.ts';
import { decideFreeze, type FreezeContext } from '../proposals/freezing.ts';
import { decisionClassOf, isElection } from '../proposal-state/measure.ts';
import { proposalIdOf } from '../proposal-state/proposal-id.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import { findActiveSession, type SessionEvent, type Sessions } from '../sessions/session.events.ts';
import { sessionRejections } from '../sessions/rejections.ts';
import { earliestMeetingTime } from '../sessions/notice-period.ts';
import type { CallShowOfHands, ConcludeShowOfHands } from './show-of-hands.commands.ts';
import { councilRejections } from '../proposal-state/council.ts';

export const showOfHandsRejections = defineRejections({
  NoShowOfHands: [
    409,
    'the charter does not let a show of hands decide',
    'Put the proposal to an online vote, or propose changing the charter.',
  ],
  NotForShowOfHands: [
    422,
    'a show of hands cannot decide this proposal',
    'It can only decide an open yes-or-no vote that leaves the charter as it is. Put this one to an online vote.',
  ],
  NotOnSessionAgenda: [
    409,
    'the proposal is not on the agenda of this ordinary meeting',
    'Put it on the agenda first.',
  ],
  SessionTooSoon: [
    422,
    'the meeting begins too soon to decide this',
    'Members need three days’ notice of a show of hands, and the charter’s reading time. Choose a later meeting.',
  ],
  NoHandsAwaited: [409, 'this proposal is not waiting for a show of hands', 'Open it to see where it stands.'],
  NotATeller: [403, 'you are not a teller for this proposal', 'Its page says who is. Stewards name the tellers.'],
  TellerIsParty: [
    422,
    'someone you named cannot be a teller',
    'Choose two members other than yourself who are not arbiters, did not make the proposal and are not its subject.',
  ],
  NotAllPresent: [
    422,
    'someone you listed is not recorded as present, or is not on the roll',
    'Check the list again. A steward can tick off anybody who is missing.',
  ],
  HandsDoNotFit: [
    422,
    'there must be at least one hand, and no more hands than people present',
    'Count again, or ask a steward to tick off anybody who is missing.',
  ],
  HandsCounted: [409, 'the tellers have already agreed on the count', 'If it is wrong, dispute the result.'],
});

export const isForShowOfHands = (text: PrivacyAsked, rules: Rules): boolean =>
  !isForCouncil(text) &&
  decisionClassOf(text.measure) === 'ordinary' &&
  !isElection(text.measure) &&
  privacyOf(text, rules) === 'open';

interface Context extends Act {
  readonly sessions: Sessions;
}

export const showOfHandsDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    CallShowOfHands(command: CallShowOfHands, state, context: Context & FreezeContext): Decision<ProposalEvent> {
      const { sessions, now } = context;
      return decideFreeze(command, state, context, ({ present, rules, leeway }) => {
        if (!rules.showOfHands) return showOfHandsRejections.NoShowOfHands();
        if (!isForShowOfHands(present.text, rules)) return showOfHandsRejections.NotForShowOfHands();
        const session = findActiveSession(sessions, command.session);
        if (!session) return sessionRejections.NoSuchSession();
        const { kind, agenda, beginsAt: opensAt, endsAt: closesAt } = session;
        const isListed = agenda.some((item) => 'proposal' in item && item.proposal === present.proposal);
        if (kind !== 'ordinary' || !isListed) return showOfHandsRejections.NotOnSessionAgenda();
        if (session.council) return councilRejections.ForTheOtherBody({ decidedBy: 'members' });
        const earliest = earliestMeetingTime(rules, now);
        if (opensAt < earliest) return showOfHandsRejections.SessionTooSoon({ earliest });
        const latest = after(earliest, leeway);
        if (opensAt > latest) return proposalRejections.VotingTooFar({ latest, opensAt });
        return { opensAt, closesAt, meeting: session.session };
      });
    },
  },
});

export const concludeShowOfHandsDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    ConcludeShowOfHands(
      _: ConcludeShowOfHands,
      state,
      { sessions, isCounted }: Context & { readonly isCounted: boolean },
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'frozen', ({ proposal: id, frozen, roll }) => {
        if (frozen?.meeting === undefined) return refuse(showOfHandsRejections.NoHandsAwaited());
        if (!roll) return refuse(proposalRejections.RollNotSealed());
        if (isCounted) return accept({ type: 'PollsClosed', data: { proposal: id } });
        return findActiveSession(sessions, frozen.meeting)
          ? refuse(proposalRejections.NotYetDue({ due: frozen.closesAt }))
          : accept({ type: 'ProposalReturned', data: { proposal: id, reason: 'NotCounted' } });
      });
    },
  },
});

const undecidedProposalTasks = ({ data }: { readonly data: { readonly undecided?: readonly string[] } }) =>
  data.undecided?.map((key) => ({ key }));

export const concludeShowOfHandsProcess = process<PollingEvent | ProposalEvent | SessionEvent>()({
  name: 'concluding-shows-of-hands',
  version: 1,
  opens: {
    BatchAgreed: ({ data }) => data.hands && { key: data.proposal },
    SessionClosed: undecidedProposalTasks,
    SessionCalledOff: undecidedProposalTasks,
  },
  discharges: { PollsClosed: proposalIdOf, ProposalReturned: proposalIdOf },
  run: ({ key }) => commandToRun<ConcludeShowOfHands>('ConcludeShowOfHands', { proposal: key }),
});
