// Texts for the page of a service that does not believe its clock.
import { message } from '#messages';

export const clockDoubt = {
  title: 'The service is waiting, because its clock may be wrong',
  dates: message<{ now: string; lastRan: string }>('Its clock says {now}. It last ran on {lastRan}.'),
  meanwhile: 'Until this is settled, nothing can be read or entered, and no vote, rule or term of office ends.',
  ifWrong: 'If the clock is wrong',
  correct: 'Ask whoever runs the service to set the machine’s clock. A minute later, the service goes on by itself.',
  ifRight: 'If the clock is right',
  stewardCan: 'A steward who is still signed in can confirm the date on this page, but not on a shared phone.',
  operatorCan: 'Whoever runs the service can confirm it with this command:',
  today: 'Today’s date',
  todayHint: 'Look at your phone or a calendar. Whatever fell due before this date then ends, for good.',
  confirm: 'Confirm the date',
};
