// Texts for who brought what.
import { message, sentence } from '#messages';
import { broughtEvents } from './event.texts.ts';

export const brought = {
  ...broughtEvents,
  title: 'Who brought what',
  heading: sentence<{ sum: string; when: string }>('We took in <b>{sum}</b> {when}.'),
  nothing: message<{ when: string }>('Nothing was taken in {when}.'),
  ever: 'so far',
  how: 'Each figure opens its loads.',
  member: 'Member',
  sources: 'Other sources',
  noSource: 'No source given',
  total: 'Total',
  loads: 'Loads',
  loadsOf: sentence<{ who: string; sum: string; when: string }>('{who}: <b>{sum}</b> {when}.'),
  noLoads: 'no loads',
  statements: {
    title: 'Lists of loads',
    one: 'List of loads',
    heading: message<{ count: number }>(
      '{count, plural, =0 {No member brought a load in this period.} =1 {One list is ready to print.} other {{count} lists are ready to print, one to a page.}}',
    ),
    print: 'Print',
    period: message<{ from: string; to: string }>('Loads brought from {from} to {to}'),
    stillOwned: message<{ name: string }>('Still owned by {name}'),
    notGiven: 'Not given to the community',
    tooMany: 'The loads do not fit on this page. Choose a shorter period to list them.',
    asOf: message<{ day: string }>('As recorded on {day}, with all corrections.'),
  },
  mine: { title: 'What you brought', latest: 'Your latest loads', all: 'See all your loads' },
  lot: {
    by: message<{ name: string }>('Brought by {name}'),
    firstBy: message<{ name: string }>('First load brought by {name}'),
    nobody: 'No member is named',
    before: message<{ name: string }>('Before: {name}'),
    changed: message<{ name: string; when: string }>('Changed by {name}, {when}'),
    next: 'Take in the next load',
  },
  form: {
    title: 'Correct who brought it',
    fields: { member: { label: 'Which member brought this load?' } },
    consequence:
      'Totals and the next payday will follow, and the change stays in the load’s history. Only members see it.',
    submit: 'Save',
  },
};
