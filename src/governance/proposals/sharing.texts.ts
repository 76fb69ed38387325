// Texts for sharing a vote or a meeting in the group's chat.
import { message } from '#messages';

export const sharing = {
  title: 'Share',
  how: 'A message for your group’s chat:',
  send: 'Send it',
  copy: 'Copy the text',
  vote: message<{ title: string; until: string }>('Please vote on “{title}” by {until}.'),
  localTime: message<{ when: string; place: string }>('{when} ({place} time)'),
  meeting: message<{ title: string }>('Meeting: {title}'),
  emergency: message<{ title: string }>('Emergency meeting: {title}'),
};
