// Texts for reminding people to vote.
import { message } from '#messages';

export const reminders = {
  link: 'Remind those who have not voted',
  title: 'Who has not voted',
  missing: message<{ count: number; formatted: string }>(
    '{count, plural, =0 {Everybody has voted} =1 {1 person has not voted} other {{formatted} people have not voted}}',
  ),
  closes: message<{ when: string }>('Voting closes {when}.'),
  delegated: 'Some of them may have a delegate who votes for them.',
  reaches: message<{ count: number; formatted: string }>(
    'A reminder by email or alert reaches {count, plural, =1 {1 person} other {{formatted} people}}.',
  ),
  reachesMany: message<{ formatted: string }>('A reminder by email or alert reaches at least {formatted} people.'),
  reachesNobody: 'None of them gets emails or alerts.',
  tellThese: message<{ names: string }>('Tell {names} yourself.'),
  tellMany: 'The list shows whom you must tell yourself.',
  send: 'Send a reminder',
  once: 'You can send one a day.',
  sent: message<{ name: string; when: string }>('{name} sent a reminder {when}.'),
  again: message<{ when: string }>('The next one is possible from {when}.'),
  tooSoon: message<{ when: string }>('A reminder has been sent already. The next one is possible from {when}.'),
  alerts: 'To get reminders on their phone, members tap their own name in the menu, and then “Switch on alerts”.',
  notes: {
    you: 'You',
    reachable: 'Gets reminders',
    unreachable: 'Tell them yourself',
    paperOnly: 'Can vote only on paper this time',
    entered: 'Two stewards can enter their ballot',
    unable: 'Cannot vote this time',
    gone: 'Can no longer vote',
    left: 'No longer a member',
  },
  nobodyFound: 'Nobody on this list has that name.',
  acts: { VotersReminded: 'Sent a reminder to vote' },
  recordSentences: { VotersReminded: '{by} reminded those who had not voted on {proposal}.' },
};
