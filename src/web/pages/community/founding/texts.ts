import { message, pair } from '#messages';
import type { Steps } from '../people/texts.ts';
import { foundingEvents } from './event.texts.ts';

export const founding = {
  few: message<{ count: number }>('<spelled>{count}</spelled>'),
  nothing: 'There is no community here yet',
  whoBegins: 'Whoever started this service has a link to set one up. It is in the terminal where the service runs.',
  another: 'Whoever runs the service can print another link with this command:',
  eachStart: 'Each start of the service prints another link.',
  start: 'Start a community',
  yours: 'You set it up, but you do not own it. Everybody has one vote.',
  name: 'Name of the community',
  nameHint: 'A vote can change it later.',
  founder: 'Your name',
  charter: 'What you all agree on',
  charterText: 'What we reclaim is ours to decide on.',
  rest: message<{ founders: string }>('<capital>{founders}</capital> founders'),
  founders: 'Founders, counting you',
  foundersHint: 'At least three.',
  language: 'Language',
  languageHint:
    'For minutes and public pages. It cannot be changed later, but everybody can read in their own language.',
  timeZone: 'Time zone',
  timeZoneHint: 'Days and deadlines go by it. It cannot be changed later.',
  howToDecide: 'How will you decide?',
  changeLater: 'These settings become part of your charter. You can change them later, by a vote.',
  presets: {
    small: {
      name: 'A small group',
      about:
        'Voting begins at once and lasts three days. When everybody has voted, a steward can close the vote early. Two stewards can enter the ballot of a member without a phone. Meetings can decide by a show of hands, and emergency meetings are allowed. Only members can read proposals and minutes.',
    },
    town: {
      name: 'A town',
      about:
        'Members have three days to read a proposal and seven to vote, online or on paper. Counting the papers takes up to two more days. Emergency meetings are allowed. Only members can read proposals and minutes.',
    },
  },
  adjust: 'Adjust these settings',
  keepers: 'The founders are keepers too',
  keepersHint: 'Keepers weigh material in, and sell it or hand it over.',
  publicity: 'What may you show the public?',
  publicityHint: 'In stories, reports and live pages. Where material is stored is never published.',
  readRules: 'Read the charter',
  nextSteps: 'See the next steps',
  begin: 'Start the community',
  next: 'What happens next',
  steps: [
    ['You invite the others', 'They open a link, or scan a code.'],
    ['All founders agree to the charter', 'With that, the community begins.'],
    ['You invite everybody else', 'From then on, only a vote can change the charter.'],
  ] satisfies Steps,
  needs: pair<{ name: string; missing: number }>(
    '{name} needs',
    '<spelled>{missing}</spelled> more {missing, plural, =1 {founder} other {founders}}.',
  ),
  invite: message<{ number: number }>(
    'Invite the {number, plural, =1 {first} =2 {second} =3 {third} =4 {fourth} =5 {fifth} =6 {sixth} other {next}} co-founder',
  ),
  subject: message<{ inviter: string; name: string }>('{inviter} invites you to found {name}'),
  oneEach: message<{ day: string }>('One person can use it, until {day}.'),
  isOver: 'This invitation expired before anybody used it.',
  offerAnew: 'Make a new link',
  replace: 'Sent it to the wrong person? Make a new link',
  begins: message<{ founders: string }>('The community begins when all {founders} of you have agreed.'),
  tryIt: 'To try it alone, choose “They are here with me” and join under another name.',
  youToo: 'You have not agreed yet',
  agree: 'I agree',
  begun: pair<{ founders: string; name: string }>('All {founders} founders are in.', '{name} has begun.'),
  inviteAll: 'Invite everybody else',
  wait: message<{ founders: string }>('You have agreed. The community begins when all {founders} founders have.'),
  visitor: 'The founders are still agreeing on this charter. Come back once they have.',
  ...foundingEvents,
};
