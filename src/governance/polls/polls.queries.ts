// Reads polls with their totals. Callers must check that the reader is a member.
import { hasLeft, type CommunityTables } from '#community';
import type { Instant } from '#kernel';
import type { Read, ReaderOf } from '#runtime';
import type { pollsView } from './polls.view.ts';

type T = typeof pollsView.tables;
export type PollTables = ReaderOf<T>;
export type PollRow = Read<T['poll']['columns']>;
export type ReplyRow = Read<T['reply']['columns']>;
export type TalliedPoll = PollRow & { readonly replies: number; readonly ticks: readonly number[] };

export function withTally({ tally }: PollTables, row: PollRow): TalliedPoll {
  const { replies, ticks, since } = tally.require(row.key);
  return { ...row, replies, ticks, since: Math.max(row.since, since) };
}

/** The poll's totals without the ticks of people who have left since. */
export function ticksOfMembers({ reply }: PollTables, people: CommunityTables, poll: TalliedPoll): number[] {
  const ofLeavers = [...reply.scan({ poll: poll.key })].filter(({ person }) => hasLeft(people, person));
  return poll.ticks.map((count, i) => count - ofLeavers.filter(({ ticked }) => ticked.includes(i)).length);
}

/** The dates with the most ticks, among those still ahead. A date that suits nobody is never the best. */
export function bestDatesOf(poll: Pick<TalliedPoll, 'kind' | 'answers' | 'ticks'>, now: Instant): Instant[] {
  if (poll.kind !== 'dates') return [];
  const ahead = poll.answers.map((date, i) => ({ date, count: poll.ticks[i] ?? 0 })).filter(({ date }) => date > now);
  const most = Math.max(1, ...ahead.map(({ count }) => count));
  return ahead.filter(({ count }) => count === most).map(({ date }) => date);
}
