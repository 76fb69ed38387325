// Texts for sharing a vote, a poll or a meeting in the group's chat.
import { message } from '#messages';

export const sharing = {
  title: 'Share',
  how: 'A message for your group’s chat:',
  send: 'Send it',
  copy: 'Copy the text',
  vote: message<{ title: string; until: string }>('Please vote on “{title}” by {until}.'),
  poll: 'Please tick what suits you:',
  localTime: message<{ when: string; place: string }>('{when} ({place} time)'),
  nobodyTold: 'Nobody has been told yet, because this service cannot send email.',
  meeting: message<{ title: string }>('Please come to “{title}”.'),
  fullMinutes: message<{ objections: number }>(
    '{objections, plural, =0 {The full minutes:} =1 {The full minutes, with one objection:} other {The full minutes, with {objections} objections:}}',
  ),
  calledOff: message<{ title: string }>('“{title}” is called off.'),
  moved: message<{ title: string }>('“{title}” has a new time or place.'),
  emergency: message<{ title: string }>('Emergency meeting: {title}'),
};
