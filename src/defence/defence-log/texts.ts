// Texts for recorded refusals and sabotage reports.
import { strong, type Sentence } from '#web/kit/phrase.tsx';
import { count, first, spelled } from '#web/words/en/grammar.ts';

export const defence = {
  telling: {
    title: 'Report sabotage',
    link: 'Report sabotage',
    headline: ['What', 'did you see?'],
    membersOnly: 'Members report sabotage. Sign in first, if you are one.',
    noFacility: 'No facility is registered yet, so there is nothing to report on.',
    where: 'Where?',
    choose: 'Choose a place',
    what: 'What happened?',
    whatHint: 'As you saw it. Members can read it.',
    photo: 'A photo, video, recording or document, if you have one',
    act: 'Report it',
    next: 'Other members who saw it can then confirm it.',
  },
  sabotage: 'Sabotage',
  noSabotage: 'Nobody has reported any. Any member can, with what they saw and a photo of it.',
  refused: 'Refused requests',
  refusedOf: (party: string) => `Refused requests from ${party}`,
  noneRefused: 'No request has been refused. Requests that a protocol blocks appear here.',
  what: 'What',
  who: 'Who asked',
  byRule: 'Refused by',
  when: 'When',
  deniedOffers: 'Offers of our own that a protocol stopped',
  noneDenied: 'No offer has been stopped so far.',
  offeredBy: (name: string, receiver: string, when: string) => `${name} offered it to ${receiver}, ${when}`,
  next: {
    title: 'What can be done now',
    ways: 'A barrier keeps material from leaving, and a rally calls everybody to the site. Any member can propose either. A guardian can order a barrier at once.',
    emergency:
      'If it cannot wait, an emergency session can decide such a proposal within hours, once it has been admitted. The charter says who can call one.',
    noEmergency: 'The charter does not allow emergency sessions, so a proposal takes an ordinary vote.',
    call: 'Call an emergency session',
  },
  thisWeek: (n: number, times: string, isOwn: boolean): Sentence => [
    'In the last seven days ',
    strong(isOwn ? `${times} of your requests` : `${times} ${count(n, 'request', 'requests')}`),
    ` ${count(n, 'was', 'were')} refused.`,
  ],
  ownStopped: (n: number) =>
    `Protocols stopped ${n === 1 ? 'one' : n} of our own sales or offers in the last seven days.`,
  noneThisWeek: ['No outsider’s request was refused in the last seven days.'] as Sentence,
  noneOfYours: ['None of your requests were refused in the last seven days.'] as Sentence,
  confirmedState: 'Confirmed',

  refusedTitle: 'A refused request',
  asked: 'Asked',
  staysHere: (stuff: string): Sentence => [strong(`${first(stuff)} stays here`)],
  youAsked: (what: string, party: string, isTaken: boolean) =>
    `You ${isTaken ? 'wanted to take over' : 'asked for'} ${what} for ${party}.`,
  partyAsked: (what: string, party: string, isTaken: boolean) =>
    `${party} ${isTaken ? 'wanted to take over' : 'asked for'} ${what}.`,
  keptByVote: 'The community has decided to keep it.',
  lot: 'See the lot',
  rule: 'The rule:',
  decidedOn: (day: string, days: number) =>
    `Decided on ${day}, ${days === 0 ? 'on the day of the request' : `${days} ${count(days, 'day', 'days')} before the request`}.`,
  checkCount: 'Check the count',
  instead: 'What you can ask for',
  nothingElse: 'Nothing at the moment: what is in force keeps every material here.',
  wrongRule: 'If you think the rule is wrong',
  wrongRuleNext: 'Talk to a member. Any member can propose an exception, and all of them vote on it.',
  seen: 'Members can see that you asked.',
  allOf: (party: string) => `All refused requests from ${party}`,

  sabotageAt: (facility: string) => `Sabotage at ${facility}`,
  isConfirmed: (facility: string): Sentence => ['Sabotage at ', strong(facility), ' is confirmed.'],
  waitsForWitnesses: (facility: string, missing: number): Sentence => [
    `Sabotage at ${facility}: `,
    strong(`${spelled(missing)} more ${count(missing, 'witness', 'witnesses')}`),
    ` ${count(missing, 'is', 'are')} needed.`,
  ],
  happened: (when: string) => `of what happened on ${when}`,
  evidence: 'Evidence',
  picture: (n: number) => `Picture ${n}, filed as evidence`,
  file: (mediaType: string, kilobytes: string) =>
    `${{ image: 'Picture', audio: 'Sound', video: 'Video', text: 'Text', application: 'Document' }[mediaType.split('/', 1)[0] as 'text'] ?? 'File'}, ${kilobytes} kB`,
  unchanged: 'The unchanged file. It may reveal where it was made.',
  adding: {
    label: 'Add a photo, video, recording or document',
    act: 'Add to the report',
    who: 'The reporter and those who confirmed the report can add files.',
  },
  filedBy: (name: string, when: string) => `Filed by ${name}, ${when}`,
  witnesses: 'Who confirms it',
  reported: (when: string) => `Reported it, ${when}`,
  confirms: 'Confirms it.',
  missing: (n: number) => `${first(spelled(n))} more ${count(n, 'witness', 'witnesses')} needed`,
  thenConfirmed: 'Then the report is confirmed.',
  didYouSee: 'Did you see it, too?',
  whatYouKnow: 'What you know about it',
  whatYouKnowHint: 'You can leave this empty. Members see your name and what you write.',
  corroborate: 'I can confirm it',
  noWitness: {
    reporter: 'You reported this. Others have to confirm it.',
    witness: 'You have confirmed this.',
    stranger: 'Members confirm what they saw.',
  },
};
