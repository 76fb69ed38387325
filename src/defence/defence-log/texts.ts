// Texts for recorded refusals and sabotage reports.
import { message, sentence } from '#messages';
import { defenceEvents } from './event.texts.ts';

export const defence = {
  telling: {
    title: 'Report sabotage',
    link: 'Report sabotage',
    headline: ['What', 'did you see?'],
    membersOnly: 'Members report sabotage. Sign in first, if you are one.',
    where: 'Where?',
    what: 'What happened?',
    whatHint: 'As you saw it. Members can read it.',
    photo: 'A photo, video, recording or document, if you have one',
    act: 'Report it',
    next: 'Other members who saw it can then confirm it.',
  },
  sabotage: 'Sabotage',
  noSabotage: 'Nobody has reported any. Any member can, with what they saw and a photo of it.',
  refused: 'Refused requests',
  refusedOf: message<{ party: string }>('Refused requests from {party}'),
  noneRefused: 'No request has been refused. Requests that a protocol blocks appear here.',
  what: 'What',
  who: 'Who asked',
  byRule: 'Refused by',
  when: 'When',
  deniedOffers: 'Offers of our own that a protocol stopped',
  noneDenied: 'No offer has been stopped so far.',
  offeredBy: message<{ name: string; receiver: string; when: string }>('{name} offered it to {receiver}, {when}'),
  next: {
    title: 'What can be done now',
    ways: 'A barrier keeps material from leaving, and a rally calls everybody to the site. Any member can propose either. A guardian can order a barrier at once.',
    emergency:
      'If it cannot wait, an emergency session can decide such a proposal within hours, once it has been admitted. The charter says who can call one.',
    noEmergency: 'The charter does not allow emergency sessions, so a proposal takes an ordinary vote.',
    call: 'Call an emergency session',
  },
  thisWeek: sentence<{ count: number; times: string; isOwn: boolean }>(
    'In the last seven days <b>{isOwn, select, true {{times} of your requests} other {{times} {count, plural, =1 {request} other {requests}}}}</b> {count, plural, =1 {was} other {were}} refused.',
  ),
  ownStopped: message<{ count: number }>(
    'Protocols stopped {count, plural, =1 {one} other {{count}}} of our own sales or offers in the last seven days.',
  ),
  noneThisWeek: 'No outsider’s request was refused in the last seven days.',
  noneOfYours: 'None of your requests were refused in the last seven days.',
  endings: { confirmed: 'Confirmed', unconfirmed: 'Closed without being confirmed', falseAlarm: 'False alarm' },

  refusedTitle: 'A refused request',
  asked: 'Asked',
  staysHere: sentence<{ material: string }>('<b><capital>{material}</capital> stays here</b>'),
  youAsked: message<{ goods: string; party: string; isTaken: boolean }>(
    'You {isTaken, select, true {wanted to take over} other {asked for}} {goods} for {party}.',
  ),
  partyAsked: message<{ goods: string; party: string; isTaken: boolean }>(
    '{party} {isTaken, select, true {wanted to take over} other {asked for}} {goods}.',
  ),
  keptByVote: 'The community has decided to keep it.',
  lot: 'See the lot',
  rule: 'The rule:',
  decidedOn: message<{ day: string; days: number }>(
    'Decided on {day}, {days, plural, =0 {on the day of the request} =1 {1 day before the request} other {{days} days before the request}}.',
  ),
  checkCount: 'Check the count',
  instead: 'What you can ask for',
  nothingElse: 'Nothing at the moment: what is in force keeps every material here.',
  wrongRule: 'If you think the rule is wrong',
  wrongRuleNext: 'Talk to a member. Any member can propose an exception, and all of them vote on it.',
  seen: 'Members can see that you asked.',
  allOf: message<{ party: string }>('All refused requests from {party}'),

  sabotageAt: message<{ facility: string }>('Sabotage at {facility}'),
  endingHeadlines: {
    confirmed: sentence<{ facility: string }>('Sabotage at <b>{facility}</b> is confirmed.'),
    unconfirmed: sentence<{ facility: string }>(
      'Sabotage at {facility} was <b>not confirmed</b>. The incident is closed.',
    ),
    falseAlarm: sentence<{ facility: string }>('The report of sabotage at {facility} was <b>a false alarm</b>.'),
  },
  waitsForWitnesses: sentence<{ facility: string; missing: number }>(
    'Sabotage at {facility}: <b><spelled>{missing}</spelled> more {missing, plural, =1 {witness} other {witnesses}}</b> {missing, plural, =1 {is} other {are}} needed.',
  ),
  happened: message<{ when: string }>('of what happened on {when}'),
  evidence: 'Evidence',
  picture: message<{ number: number }>('Picture {number}, filed as evidence'),
  file: message<{ kind: string; kilobytes: string }>(
    '{kind, select, image {Picture} audio {Sound} video {Video} text {Text} application {Document} other {File}}, {kilobytes} kB',
  ),
  unchanged: 'The unchanged file. It may reveal where it was made.',
  adding: {
    label: 'Add a photo, video, recording or document',
    act: 'Add to the report',
    who: 'The reporter and those who confirmed the report can add files.',
  },
  filedBy: message<{ name: string; when: string }>('Filed by {name}, {when}'),
  witnesses: 'Who confirms it',
  reported: message<{ when: string }>('Reported it, {when}'),
  confirms: 'Confirms it.',
  missing: message<{ count: number }>(
    '<capital><spelled>{count}</spelled></capital> more {count, plural, =1 {witness} other {witnesses}} needed',
  ),
  thenConfirmed: 'Then the report is confirmed.',
  didYouSee: 'Did you see it, too?',
  whatYouKnow: 'What you know about it',
  whatYouKnowHint: 'You can leave this empty. Members see your name and what you write.',
  corroborate: 'I can confirm it',
  sawNothing: 'I saw nothing',
  saidNothing: 'You said that you saw nothing, so you will not be asked again.',
  noWitness: {
    reporter: 'You reported this. Others have to confirm it.',
    witness: 'You have confirmed this.',
    stranger: 'Members confirm what they saw.',
  },
  ...defenceEvents,
};
