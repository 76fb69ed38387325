// The view of polls, their running totals and each member's latest reply.
import { instantOf } from '#kernel';
import { json, oneOf, temporal, view } from '#runtime';
import type { PollEvent, PollKind, PollReplied } from './poll.events.ts';
import type { PollState } from './poll.ts';

export const replyKey = (poll: string, person: string): string => `${poll}.${person}`;

const tables = {
  poll: temporal(
    {
      question: 'text',
      kind: oneOf<PollKind>(),
      answers: json<readonly string[]>(),
      by: 'text',
      state: oneOf<PollState>(),
      openedAt: 'instant',
      closesAt: 'instant',
      closedBy: 'text?',
    },
    [['state']],
  ),
  /** Keyed by the poll's id. It is kept apart so that a reply does not copy the poll's texts again. */
  tally: temporal({ replies: 'integer', ticks: json<readonly number[]>() }),
  reply: temporal({ poll: 'text', person: 'text', ticked: json<readonly number[]>() }, [['poll']]),
};

export const pollsView = view<PollEvent | PollReplied>()({
  name: 'polls',
  version: 1,
  tables,
  project: {
    PollOpened({ data: { poll, question, kind, answers, by, closesAt }, time }, rows) {
      const openedAt = instantOf(time);
      rows.poll.open(poll, { question, kind, answers, by, state: 'open', openedAt, closesAt, closedBy: null });
      rows.tally.open(poll, { replies: 0, ticks: answers.map(() => 0) });
    },
    PollReplied({ data: { poll, person, ticked } }, rows) {
      const key = replyKey(poll, person);
      const before = rows.reply.current(key)?.ticked;
      rows.reply.put(key, { poll, person, ticked });
      const { replies, ticks } = rows.tally.require(poll);
      rows.tally.change(poll, {
        replies: before ? replies : replies + 1,
        ticks: ticks.map((count, i) => count + (ticked.includes(i) ? 1 : 0) - (before?.includes(i) ? 1 : 0)),
      });
    },
    PollEnded: ({ data: { poll, by }, time }, rows) =>
      rows.poll.change(poll, { state: 'closed', ...(by !== undefined && { closedBy: by, closesAt: instantOf(time) }) }),
  },
});
