// The rules of polls: who opens, answers and closes one, and what its totals say.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { PollEvent, PollReplied } from '#governance/polls/poll.events.ts';
import { pollExpiryProcess } from '#governance/polls/poll.process.ts';
import { pollDecider, pollExpiryDecider, pollFold, pollReplyDecider } from '#governance/polls/poll.ts';
import { bestDatesOf } from '#governance/polls/polls.queries.ts';
import { pollsView } from '#governance/polls/polls.view.ts';
import { after, derivedId } from '#kernel';
import { COMMAND, folded, given, NOON } from '../../support/given.ts';
import { SEED } from '../../support/seed.ts';
import { ILMARI, member, NOOR, outsider, steward, ZARA } from '../village.ts';

const poll = derivedId(COMMAND);
const question = 'Which soup?';
const SOUPS = ['Leek', 'Lentil', 'Pea'];
const closesAt = after(NOON, { days: 14 });
const inDays = (days: number) => after(NOON, { days });

const opened = (answers = SOUPS, kind: 'words' | 'dates' = 'words'): PollEvent => ({
  type: 'PollOpened',
  data: { poll, by: ILMARI, question, kind, answers, closesAt },
});
const ended = (by?: string): PollEvent => ({ type: 'PollEnded', data: { poll, ...(by && { by }) } });
const replied = (person: string, ticked: number[]): PollReplied => ({
  type: 'PollReplied',
  data: { poll, person, ticked },
});

describe('opening a poll', () => {
  const asks = (choices: object, membership = member) =>
    given(pollDecider, { membership }).when('OpenPoll', { question, ...choices }, { actor: ILMARI });

  test('any member opens one at once, for 14 days', () => {
    asks({ answers: SOUPS }).then(opened());
  });

  test('dates are put in order of time, whatever their offset', () => {
    asks({ dates: [inDays(2), '2026-06-22T14:00:00+02:00'] }).then(opened([inDays(1), inDays(2)], 'dates'));
  });

  test('somebody who is not a member cannot', () => {
    asks({ answers: SOUPS }, outsider).thenRefused('MembersOnly');
  });

  test.each([
    ['nothing to choose from', {}, 'PollNeedsAnswers'],
    ['a single answer', { answers: ['Leek'] }, 'PollNeedsAnswers'],
    ['both answers and dates', { answers: ['Leek'], dates: [inDays(1)] }, 'PollMixesAnswersAndDates'],
    ['an answer twice', { answers: ['Leek', ' Leek '] }, 'PollRepeatsAnswer'],
    ['a moment twice', { dates: [inDays(1), '2026-06-22T14:00:00+02:00'] }, 'PollRepeatsAnswer'],
    ['a date that has passed', { dates: [NOON, inDays(1)] }, 'PollDateHasPassed'],
  ])('a poll with %s is refused', (_, choices, rejection) => {
    asks(choices).thenRefused(rejection);
  });
});

describe('replying', () => {
  const open = { membership: member, poll: folded(pollFold, opened()) };
  const ticks = (ticked: number[], now = NOON) => ['ReplyToPoll', { poll, ticked }, { actor: NOOR, now }] as const;

  test('a member ticks all that suit them, and each tick counts once', () => {
    given(pollReplyDecider, open)
      .when(...ticks([2, 0, 2]))
      .then(replied(NOOR, [0, 2]));
  });

  test('no tick at all is a reply too', () => {
    given(pollReplyDecider, open)
      .when(...ticks([]))
      .then(replied(NOOR, []));
  });

  test('a change is recorded, and a repeat is not', () => {
    const after0 = given(pollReplyDecider, open, replied(NOOR, [0]));
    after0.when(...ticks([1])).then(replied(NOOR, [1]));
    after0.when(...ticks([0])).thenNothing();
  });

  test.each([
    ['for an answer that is not listed', {}, ticks([3]), 'NoSuchPollAnswer'],
    ['from somebody who is not a member', { membership: outsider }, ticks([0]), 'MembersOnly'],
    ['in a poll that does not exist', { poll: pollFold.initial }, ticks([0]), 'NoSuchPoll'],
    ['in a closed poll', { poll: folded(pollFold, opened(), ended(ZARA)) }, ticks([0]), 'PollIsClosed'],
    ['once the time is up, even before that is recorded', {}, ticks([0], closesAt), 'PollIsClosed'],
  ])('a tick is refused %s', (_, context, command, rejection) => {
    given(pollReplyDecider, { ...open, ...context })
      .when(...command)
      .thenRefused(rejection);
  });
});

describe('closing', () => {
  const closes = (actor: string, membership = member, ...later: PollEvent[]) =>
    given(pollDecider, { membership }, opened(), later).when('EndPoll', { poll }, { actor });

  test('its author or a steward closes a poll, and nobody else', () => {
    closes(ILMARI).then(ended(ILMARI));
    closes(ZARA, steward).then(ended(ZARA));
    closes(NOOR).thenRefused('MayNotClosePoll');
    closes(ILMARI, outsider).thenRefused('MembersOnly');
  });

  test('a poll closes only once', () => {
    closes(ILMARI, member, ended(ZARA)).thenRefused('PollIsClosed');
    given(pollExpiryDecider, opened(), ended(ZARA)).when('ExpirePoll', { poll }).thenNothing();
    given(pollExpiryProcess, opened(), ended(ZARA)).thenOwed();
  });

  test('after 14 days the service closes it', () => {
    given(pollExpiryProcess, opened()).thenRuns(poll, { command: 'ExpirePoll', body: { poll } }, closesAt);
    given(pollExpiryDecider, opened()).when('ExpirePoll', { poll }, { now: closesAt }).then(ended());
  });
});

test('the totals are those of each member’s latest reply, however often people change their minds', async () => {
  const reply = fc.tuple(fc.constantFrom(ILMARI, NOOR, ZARA), fc.subarray([0, 1, 2]));
  await fc.assert(
    fc.property(fc.array(reply, { maxLength: 20 }), (replies) => {
      const latest = [...new Map(replies).values()];
      const ticks = SOUPS.map((_, i) => latest.filter((ticked) => ticked.includes(i)).length);
      const events = replies.map(([person, ticked]) => replied(person, ticked));
      given(pollsView, opened(), events).then('tally', { [poll]: { replies: latest.length, ticks } });
    }),
    { seed: SEED },
  );
});

test.each([
  ['is the one with the most ticks', [0, 1, 2], [2]],
  ['can be several', [0, 2, 2], [1, 2]],
  ['is never one that has passed', [3, 2, 1], [1]],
  ['is never one that suits nobody', [1, 0, 0], []],
])('the best date %s', (_, ticks, best) => {
  expect(bestDatesOf({ kind: 'dates', answers: [0, 1, 2].map(inDays), ticks }, NOON)).toEqual(best.map(inDays));
});
