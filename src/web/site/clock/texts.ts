// Texts for the page of a service that does not believe its clock.
import { message } from '#messages';

export const clockDoubt = {
  title: 'The service is waiting, because its clock may be wrong',
  dates: message<{ now: string; lastRan: string }>('Its clock says {now}. It last ran on {lastRan}.'),
  meanwhile: 'Until this is settled, only alarms work. No vote, rule or term of office ends.',
  unsureAlarm:
    'The service’s clock may be wrong, and so may the times here. Emails and alerts may have reached nobody, so call people too.',
  ifWrong: 'If the clock is wrong',
  correct: 'Ask whoever runs the service to set the machine’s clock. A minute later, the service goes on by itself.',
  ifRight: 'If the clock is right',
  stewardCan: 'A steward who is still signed in can confirm the date on this page, but not on a shared phone.',
  operatorCan: 'Whoever runs the service can confirm it with this command:',
  today: 'Today’s date',
  todayHint: 'Look at your phone or a calendar. Whatever fell due before this date then ends, for good.',
  confirm: 'Confirm the date',
  dateCheck: {
    title: 'Is the date right?',
    question: message<{ now: string }>('Is today {now}?'),
    ownDate: message<{ day: string }>('This device says {day}.'),
    why: 'The service was off, and on this date a rule or term of office ends for good. If the date is wrong, tell whoever runs the service.',
    later: 'Once both dates agree, reload this page to send what you entered.',
    yes: 'Yes, that is today',
    send: 'Yes, send it',
  },
};
