// Texts for who does what during an incident.
import { message } from '#messages';
import { responseEvents } from './event.texts.ts';

export const response = {
  title: 'Who does what',
  untaken: message<{ count: number }>(
    '<capital><spelled>{count}</spelled></capital> {count, plural, =1 {task needs} other {tasks need}} somebody.',
  ),
  coming: {
    heading: message<{ count: number }>(
      '{count, plural, =0 {Nobody is on their way yet} =1 {One person is coming} other {{count} people are coming}}',
    ),
    earlier: 'Who set out earlier',
    unanswered: 'Nobody has answered the latest alarm',
    next: message<{ to: 'officers' | 'members'; time: string }>(
      'If nobody answers, {to, select, members {all members} other {keepers and stewards}} are alerted at {time}.',
    ),
    noFurther: 'Nobody else will be alerted to this alarm.',
    dealWithIt: 'I can deal with it. Alert nobody else',
    since: message<{ name: string; when: string }>('{name} (since {when})'),
    setOut: {
      title: 'Say that you are coming',
      fields: {},
      consequence: 'The incident’s page shows that you are coming.',
      submit: 'I’m on my way',
    },
    turnBack: {
      title: 'Say that you cannot come',
      fields: {},
      consequence: 'The incident’s page no longer shows you as coming.',
      submit: 'I can’t come after all',
    },
  },
  status: {
    open: 'Nobody yet.',
    taken: message<{ name: string; due: string }>('{name} will report by {due}.'),
    yours: message<{ due: string }>('You will report by {due}.'),
    overdue: message<{ name: string; due: string }>('{name} did not report by {due}.'),
    left: message<{ name: string }>('{name} had taken this, but has left the community.'),
    yoursOverdue: message<{ due: string }>('You did not report by {due}.'),
    done: message<{ name: string; when: string }>('Done. {name}, {when}.'),
    unfinished: 'Not finished when the incident was closed.',
  },
  erased: 'This report has been erased.',
  whenReport: 'When will you report?',
  reportInMinutes: message<{ minutes: number }>('Report in {minutes} min'),
  reportInHours: message<{ hours: number }>('Report in {hours} h'),
  done: 'It’s done',
  add: {
    title: 'Add a task',
    fields: { title: { label: 'What needs doing?' } },
    consequence: 'Any member can take it.',
    submit: 'Add task',
  },
  correctOne: 'Correct a task',
  correct: {
    title: 'Correct the task',
    consequence: 'Only the wording changes. Other members no longer see the earlier one.',
    submit: 'Save the correction',
  },
  take: {
    title: 'Take this task',
    fields: { minutes: { label: 'In how many minutes will you report?' } },
    consequence: 'If you do not report by then, the task opens again for the others.',
    submit: 'I’ll do it',
  },
  report: {
    title: 'Report',
    fields: { report: { label: 'How is it going?' }, minutes: { label: 'In how many minutes will you report again?' } },
    consequence: 'You keep the task. All members can read your report.',
    submit: 'Send report',
  },
  finish: {
    title: 'Mark as done',
    fields: { report: { label: 'What should the others know?' } },
    consequence: 'The task is shown as done, with your name.',
    submit: 'It’s done',
  },
  giveBack: {
    title: 'Give it back',
    fields: {},
    consequence: 'The task opens again, so that somebody else can take it.',
    submit: 'Give it back',
  },
  countdown: {
    title: 'Time left',
    hours: 'h',
    minutes: 'min',
    alarm: 'First alarm',
    ranOut: 'The time ran out',
    closed: 'The incident was closed before the time ran out',
    stopped: 'The countdown was stopped in time',
    was: message<{ end: string; loss: string }>('It was set for {end}: {loss}'),
    change: 'Change the countdown',
    another: 'Set a new countdown',
    set: {
      title: 'Set a countdown',
      fields: {
        loss: { label: 'What is lost when the time runs out?', hint: 'For example: The starter culture dies' },
        endsAt: { label: 'When does the time run out?' },
      },
      consequence: 'The countdown appears on the incident’s page. Any member can change or stop it.',
      submit: 'Set the countdown',
    },
    stop: {
      title: 'Stop the countdown',
      fields: {},
      consequence: 'Stop it once the danger is over. The incident stays open.',
      submit: 'Stop the countdown',
    },
  },
  today: {
    yours: message<{ task: string }>('Your task: {task}'),
    report: 'Report or finish',
    openAgain: message<{ task: string; why: string }>('“{task}” is open again. {why}'),
    take: 'See the task',
  },
  ...responseEvents,
};
