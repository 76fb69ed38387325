// Rules for reminding people to vote. The event names no recipients: they are worked out when the reminder is sent.
import { holdsRole, isMember, type Membership } from '#community';
import type { LogReader } from '#event-log';
import {
  accept,
  after,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  instantOf,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
} from '#kernel';
import { VOTING_STATES, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { ballotRejections } from './rejections.ts';
import type { RemindVoters } from './reminder.commands.ts';

export type ReminderEvent = Event<'VotersReminded', { readonly proposal: string; readonly by: string }>;

export const reminderEvents = describeEvents<ReminderEvent>({
  VotersReminded: { wire: 'governance.voters-reminded.v1', visibility: () => ['community'] },
});

const reminderRejections = defineRejections({
  NotYoursToRemind: [403, 'only a steward or the proposer can send a reminder', 'Ask one of them, or share the vote.'],
  NoRemindersInRoom: [
    409,
    'a vote in the room is over within minutes, so it sends no reminders',
    'Remind people aloud.',
  ],
  RemindedRecently: [
    409,
    'a reminder of this vote was sent less than a day ago',
    'The next one is possible 24 hours after it. Until then, you can share the vote.',
  ],
});

export const reminderStream = (proposal: string): string => `reminders-${proposal}`;

export const nextReminderFrom = (last: Instant): Instant => after(last, { days: 1 });

export interface Reminder {
  readonly by: string;
  readonly at: Instant;
}

/** A proposal's latest reminder, up to a log position. It has at most one for each day of voting. */
export function findLastReminder(
  log: Pick<LogReader, 'readStream'>,
  proposal: string,
  upTo: number,
): Reminder | undefined {
  const last = log.readStream(reminderStream(proposal), { upTo }).findLast((entry) => !entry.void);
  return last && { by: last.metadata.actor, at: instantOf(last.time) };
}

interface Context extends Act {
  readonly proposal: Proposal;
  readonly membership: Membership;
}

/** Its state is the time of the proposal's last reminder. */
export const reminderDecider = decider<ReminderEvent, Instant | null>()({
  name: 'reminders',
  initial: null,
  decide: {
    RemindVoters(_: RemindVoters, last, { proposal, membership, actor, now }: Context): Decision<ReminderEvent> {
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      const { status, proposer, frozen } = proposal;
      if (!holdsRole(membership, 'steward') && !(proposer === actor && isMember(membership)))
        return refuse(reminderRejections.NotYoursToRemind());
      if (!VOTING_STATES.includes(status) || !frozen || now >= frozen.closesAt)
        return refuse(ballotRejections.VotingNotOpen());
      if (frozen.room) return refuse(reminderRejections.NoRemindersInRoom());
      if (last !== null && now < nextReminderFrom(last))
        return refuse(reminderRejections.RemindedRecently({ from: nextReminderFrom(last) }));
      return accept({ type: 'VotersReminded', data: { proposal: proposal.proposal, by: actor } });
    },
  },
  evolve: (last, { type, time }) => (type === 'VotersReminded' ? instantOf(time) : ignoreUnknown(last, type)),
});
