// A poll asks the members what suits them. It decides nothing, so it has no roll, quorum, certificate or secrecy.
import { communityRejections, holdsRole, isMember, type Membership } from '#community';
import {
  accept,
  after,
  decider,
  defineRejections,
  ignoreUnknown,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Instant,
} from '#kernel';
import type { EndPoll, ExpirePoll, OpenPoll, ReplyToPoll } from './poll.commands.ts';
import type { PollEvent, PollReplied } from './poll.events.ts';

const MIN_ANSWERS = 2;
export const MAX_ANSWERS = 20;
export const MAX_ANSWER_LENGTH = 200;
export const MAX_QUESTION_LENGTH = 200;
const POLL_LIFETIME = { days: 14 };

const pollRejections = defineRejections({
  NoSuchPoll: [404, 'there is no such poll', 'Check the link, or look for it in the list.'],
  PollNeedsAnswers: [422, 'a poll needs something to choose from', 'Give 2 to 20 answers, or 2 to 20 dates.'],
  PollMixesAnswersAndDates: [422, 'a poll has either answers or dates', 'Remove one or the other.'],
  PollRepeatsAnswer: [422, 'an answer or a date is listed twice', 'List each only once.'],
  PollDateHasPassed: [422, 'one of the dates has passed', 'Offer only dates in the future.'],
  NoSuchPollAnswer: [422, 'this poll has no such answer', 'Tick only answers that it lists.'],
  PollIsClosed: [409, 'this poll is closed', 'Ask the group again if the question is still open.'],
  MayNotClosePoll: [403, 'only its author or a steward can close a poll', 'Ask one of them, or wait until it ends.'],
});

export const POLL_STATES = ['open', 'closed'] as const;
export type PollState = (typeof POLL_STATES)[number];

type Poll =
  | { readonly state: 'absent' }
  | { readonly state: PollState; readonly by: string; readonly answerCount: number; readonly closesAt: Instant };

export const pollFold: Fold<PollEvent, Poll> = {
  name: 'poll',
  initial: { state: 'absent' },
  evolve(poll, { type, data }) {
    if (type === 'PollOpened')
      return { state: 'open', by: data.by, answerCount: data.answers.length, closesAt: data.closesAt };
    if (type === 'PollEnded') return poll.state === 'absent' ? poll : { ...poll, state: 'closed' };
    return ignoreUnknown(poll, type);
  },
};

/** A poll is over when its time is up, even if the service has yet to record that. */
export const isPollOpen = (poll: { readonly state: PollState; readonly closesAt: Instant }, now: Instant): boolean =>
  poll.state === 'open' && now < poll.closesAt;

type Context = { readonly membership: Membership } & Act;

export const pollDecider = decider<PollEvent, Poll>()({
  ...pollFold,
  decide: {
    OpenPoll(command: OpenPoll, _, { membership, actor, now, newId, onBehalfOf }: Context): Decision<PollEvent> {
      if (!isMember(membership) || onBehalfOf !== undefined) return refuse(communityRejections.MembersOnly());
      const texts = (command.answers ?? []).map((answer) => answer.trim());
      const dates = (command.dates ?? []).map((date) => instantOf(msOf(date))).toSorted();
      const answers = [...texts, ...dates];
      if (texts.length > 0 && dates.length > 0) return refuse(pollRejections.PollMixesAnswersAndDates());
      if (answers.length < MIN_ANSWERS) return refuse(pollRejections.PollNeedsAnswers());
      if (new Set(answers).size < answers.length) return refuse(pollRejections.PollRepeatsAnswer());
      if (dates.some((date) => date <= now)) return refuse(pollRejections.PollDateHasPassed());
      return accept({
        type: 'PollOpened',
        data: {
          poll: newId(),
          by: actor,
          question: command.question,
          kind: dates.length > 0 ? 'dates' : 'words',
          answers,
          closesAt: after(now, POLL_LIFETIME),
        },
      });
    },

    EndPoll(command: EndPoll, poll, { membership, actor, now, onBehalfOf }: Context): Decision<PollEvent> {
      if (!isMember(membership) || onBehalfOf !== undefined) return refuse(communityRejections.MembersOnly());
      if (poll.state === 'absent') return refuse(pollRejections.NoSuchPoll());
      if (actor !== poll.by && !holdsRole(membership, 'steward')) return refuse(pollRejections.MayNotClosePoll());
      if (!isPollOpen(poll, now)) return refuse(pollRejections.PollIsClosed());
      return accept({ type: 'PollEnded', data: { poll: command.poll, by: actor } });
    },
  },
});

export const pollExpiryDecider = decider<PollEvent, Poll>()({
  ...pollFold,
  decide: {
    ExpirePoll: ({ poll }: ExpirePoll, { state }): Decision<PollEvent> =>
      state === 'open' ? accept({ type: 'PollEnded', data: { poll } }) : accept(),
  },
});

/** Its state is what the member last ticked, or null before their first reply. */
export const pollReplyDecider = decider<PollReplied, readonly number[] | null>()({
  name: 'poll-reply',
  initial: null,
  evolve: (ticked, { type, data }) => (type === 'PollReplied' ? data.ticked : ignoreUnknown(ticked, type)),
  decide: {
    ReplyToPoll(command: ReplyToPoll, before, context: Context & { readonly poll: Poll }): Decision<PollReplied> {
      const { membership, poll, actor, now, onBehalfOf } = context;
      if (!isMember(membership) || onBehalfOf !== undefined) return refuse(communityRejections.MembersOnly());
      if (poll.state === 'absent') return refuse(pollRejections.NoSuchPoll());
      if (!isPollOpen(poll, now)) return refuse(pollRejections.PollIsClosed());
      const ticked = [...new Set(command.ticked)].toSorted((a, b) => a - b);
      if (ticked.some((index) => index >= poll.answerCount)) return refuse(pollRejections.NoSuchPollAnswer());
      if (before?.join() === ticked.join()) return accept();
      return accept({ type: 'PollReplied', data: { poll: command.poll, person: actor, ticked } });
    },
  },
});
