// Texts for polls.
import { message, sentence } from '#messages';
import { pollsEvents } from './event.texts.ts';

export const polls = {
  title: 'Polls',
  ask: 'Ask the group',
  decidesNothing: 'A poll shows what suits people. It decides nothing.',
  heading: sentence<{ count: number }>(
    '{count, plural, =0 {No poll is} =1 {<b>One poll</b> is} other {<b>{count} polls</b> are}} open.',
  ),
  earlier: 'Closed polls',
  openUntil: message<{ when: string }>('Open until {when}.'),
  closedOn: message<{ day: string }>('Closed on {day}.'),
  replies: message<{ count: number; formatted: string }>(
    '{count, plural, =0 {Nobody has} =1 {One person has} other {{formatted} people have}} answered.',
  ),
  askedBy: message<{ name: string }>('Asked by {name}.'),
  task: message<{ question: string }>('Poll: {question}'),
  answer: 'Answer',
  asking: {
    question: 'Your question',
    answers: 'Answers to choose from',
    answersHint: 'One on each line.',
    dates: 'Or dates to choose from',
    date: message<{ number: number }>('Date {number}'),
    moreDates: 'More dates',
    consequence: 'Members can answer at once, for 14 days. They see who ticked what.',
    submit: 'Start the poll',
  },
  tick: 'Tick all that suit you',
  tickHint: 'If none does, send it without a tick. Members see what you ticked.',
  send: 'Send my answer',
  answered: 'Your answer is saved',
  changeHint: 'You can change your ticks until the poll closes.',
  change: 'Change my answer',
  result: 'Who ticked what',
  suits: message<{ count: number; formatted: string }>(
    '{count, plural, =0 {Suits nobody} =1 {Suits one person} other {Suits {formatted} people}}',
  ),
  noneSuits: message<{ names: string }>('None of these suits {names}.'),
  moreNames: 'Show the next names',
  bestDates: message<{ count: number }>('{count, plural, =1 {The best date} other {The best dates}}'),
  withoutLeavers: 'People who have left are not counted here.',
  callMeeting: message<{ when: string }>('Call a meeting for {when}'),
  close: 'Close the poll',
  closeHint: 'Nobody can answer after that. You cannot undo this.',
  ...pollsEvents,
};
