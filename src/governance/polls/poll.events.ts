// What happens to a poll. Only members see any of it.
import { describeEvents, type Event, type Instant } from '#kernel';

export const pollStream = (poll: string): string => `poll-${poll}`;

/** Each member's replies have their own stream, so that replying costs the same however many others have. */
export const pollReplyStream = (poll: string, person: string): string => `poll-reply-${poll}-${person}`;

export const POLL_KINDS = ['words', 'dates'] as const;
export type PollKind = (typeof POLL_KINDS)[number];

interface OfPoll {
  /** The poll's id. */
  readonly poll: string;
}

export type PollEvent =
  /** A member asked the group a question. A poll decides nothing. */
  | Event<
      'PollOpened',
      OfPoll & {
        readonly by: string;
        /** What the group is asked. */
        readonly question: string;
        /** Whether the answers are texts or timestamps. */
        readonly kind: PollKind;
        /** What members can tick. Dates are in order of time. */
        readonly answers: readonly string[];
        /** When it closes, unless somebody closes it earlier. */
        readonly closesAt: Instant;
      }
    >
  | Event<
      'PollEnded',
      OfPoll & {
        /** Who closed it. Missing if its time was up. */
        readonly by?: string;
      }
    >;

/** Replaces the member's earlier reply, if there is one. */
export type PollReplied = Event<
  'PollReplied',
  OfPoll & {
    readonly person: string;
    /** The indexes of the answers that suit them, from 0. Empty if none does. */
    readonly ticked: readonly number[];
  }
>;

export const pollEvents = describeEvents<PollEvent | PollReplied>({
  PollOpened: { wire: 'governance.poll-opened.v1', visibility: 'community' },
  PollReplied: { wire: 'governance.poll-replied.v1', visibility: 'community' },
  PollEnded: { wire: 'governance.poll-ended.v1', visibility: 'community' },
});
