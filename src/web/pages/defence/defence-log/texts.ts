// Texts for recorded refusals and sabotage reports.
import { message, sentence, type Link } from '#messages';
import { defenceEvents } from './event.texts.ts';

export const defence = {
  telling: {
    title: 'Report sabotage',
    headline: ['What', 'did you see?'],
    membersOnly: 'Only members can report sabotage. If you are one, sign in first.',
    where: 'Where?',
    what: 'What happened?',
    whatHint:
      'Describe what you saw, not whom you suspect. All members can read it, and at a facility so can its representatives.',
    when: 'When did it happen?',
    stolen: 'This is a report of sabotage. Say what is missing, and how much. A keeper can then book the theft.',
    needsPlace: 'A report needs a place, and this incident has none yet.',
    joins:
      'The report joins the incident, and nobody is alerted. In printouts, it takes the place of your notes. Other members who saw it can then confirm the damage.',
    photo: 'A photo, video, recording or document, if you have one',
    act: 'Report it',
    next: 'This also raises the alarm. Other members who saw it can then confirm the damage.',
  },
  correct: {
    title: 'Correct my report',
    consequence: 'Witnesses and photos stay. Only you, auditors and arbiters can still read the earlier wording.',
    submit: 'Save the correction',
  },
  withdraw: {
    title: 'Withdraw my words',
    fields: {},
    consequence:
      'The report stays, with its witnesses and photos, and says that you withdrew your words. Only you, auditors and arbiters can still read them. You can write new words later.',
    submit: 'Withdraw my words',
  },
  withdrawAsWitness:
    'Your confirmation of the damage stays. The report says that you withdrew your words. Only you, auditors and arbiters can still read them.',
  sabotage: 'Reports of sabotage',
  sabotageList: {
    about: 'Each report is dated by the day on which it happened. Accidents and false alarms are left out.',
    counted: sentence<{ count: number; times: string; when?: string | undefined }>(
      'There {count, plural, =0 {are no reports} =1 {is <b>one report</b>} other {are <b>{times} reports</b>}} of sabotage{hasWhen, select, true { {when}} other {}}.',
    ),
  },
  wholeList: 'Show the whole list',
  lately: 'Lately',
  older: 'Show older',
  report: { title: 'Report something', attempt: 'Report a siphon attempt' },
  upheld: {
    mark: 'Complaint upheld',
    says: 'The judges upheld a complaint about this refusal. It stays on record.',
    counts: 'It still counts towards a lockout.',
    see: 'Read the ruling',
  },
  kept: {
    upheld: message<{ count: number }>(
      'The judges upheld a complaint about {count, plural, =1 {one siphon attempt} other {{count} siphon attempts}}.',
    ),
    none: message<{ days: number }>('No attempt to get our material was recorded in the last {days} days.'),
    reported: 'Reported by members',
    thefts: 'Thefts',
    breaches: 'Breaches',
    waiting: 'Unconfirmed reports',
    toOutsiders: 'To outsiders',
    /** `parts` follows it. */
    total: message<{ count: number; times: string; party: string }>(
      'We have refused {party} {count, plural, =1 {once} other {{times} times}} so far:',
    ),
    parts: sentence<{
      attemptCount: number;
      attempts: string;
      toAttempts: Link;
      offerCount: number;
      offers: string;
      toOffers: Link;
      isBoth: boolean;
    }>(
      '{attemptCount, plural, =0 {} =1 {<toAttempts>1 siphon attempt</toAttempts>} other {<toAttempts>{attempts} siphon attempts</toAttempts>}}{isBoth, select, true { and } other {}}{offerCount, plural, =0 {} =1 {<toOffers>1 blocked offer</toOffers>} other {<toOffers>{offers} blocked offers</toOffers>}}.',
    ),
  },
  attempts: {
    title: 'Siphon attempts',
    about: 'A siphon attempt is an outsider’s attempt to get material that a protocol or a barrier keeps here.',
    all: sentence<{ count: number; times: string }>(
      '{count, plural, =0 {No siphon attempt has} =1 {<b>One siphon attempt</b> has} other {<b>{times} siphon attempts</b> have}} been refused so far.',
    ),
    own: sentence<{ count: number; times: string }>(
      '{count, plural, =0 {None of your requests has} =1 {<b>One of your requests</b> has} other {<b>{times} of your requests</b> have}} been refused.',
    ),
    some: sentence<{
      count: number;
      times: string;
      when?: string | undefined;
      rule?: string | undefined;
      party?: string | undefined;
      material?: string | undefined;
    }>(
      '{count, plural, =0 {No siphon attempt} =1 {<b>One siphon attempt</b>} other {<b>{times} siphon attempts</b>}}{hasParty, select, true { by {party}} other {}}{hasMaterial, select, true { to get {material}} other {}} {count, plural, =0 {was} =1 {was} other {were}} refused{hasRule, select, true { under {rule}} other {}}{hasWhen, select, true { {when}} other {}}.',
    ),
    someOwn: sentence<{
      count: number;
      times: string;
      when?: string | undefined;
      rule?: string | undefined;
      material?: string | undefined;
    }>(
      '{count, plural, =0 {None of your requests} =1 {<b>One of your requests</b>} other {<b>{times} of your requests</b>}}{hasMaterial, select, true { for {material}} other {}} {count, plural, =0 {was} =1 {was} other {were}} refused{hasRule, select, true { under {rule}} other {}}{hasWhen, select, true { {when}} other {}}.',
    ),
    asked: message<{ party: string; goods: string; isTaken: boolean }>(
      '{party} {isTaken, select, true {tried to take} other {asked for}} {goods}',
    ),
    refusedAt: message<{ when: string }>('<capital>{when}</capital>. Refused.'),
    refusedBy: message<{ when: string; rules: string }>('<capital>{when}</capital>. Refused under {rules}.'),
    reportedBy: message<{ when: string; name: string }>('<capital>{when}</capital>. Reported by {name}.'),
    taken: message<{ goods: string }>('Somebody took {goods} without permission'),
    thefts: 'Material taken without permission',
  },
  blocked: {
    title: 'Blocked offers',
    about: 'A blocked offer is a sale or an offer of our own that a protocol or a barrier stopped.',
    counted: sentence<{
      count: number;
      times: string;
      when?: string | undefined;
      rule?: string | undefined;
      party?: string | undefined;
      material?: string | undefined;
      toOutsiders: boolean;
    }>(
      '{count, plural, =0 {No offer} =1 {<b>One offer</b>} other {<b>{times} offers</b>}}{hasMaterial, select, true { of {material}} other {}}{hasParty, select, true { to {party}} other {{toOutsiders, select, true { to outsiders} other {}}}} {count, plural, =0 {was} =1 {was} other {were}} blocked{hasRule, select, true { by {rule}} other {}}{hasWhen, select, true { {when}} other {}}.',
    ),
    one: 'This offer was blocked.',
    offered: message<{ name: string; goods: string; receiver: string }>('{name} offered {goods} to {receiver}'),
    by: message<{ when: string; rules: string }>('<capital>{when}</capital>. Blocked by {rules}.'),
  },
  witnessed: { reported: 'Unconfirmed', confirmed: 'Damage confirmed' },
  withdrawn: 'Words withdrawn',
  severalReports: message<{ count: number }>('{count} reports'),

  refusedTitle: 'A siphon attempt',
  asked: 'Asked',
  staysHere: sentence<{ material: string }>('<b>We are keeping the {material}</b>'),
  wasRefused: 'This was refused by a rule that has since ended or changed.',
  barrierThen: message<{ when: string }>('It was in force at the time, and due to end on {when}.'),
  youAsked: message<{ goods: string; party: string; isTaken: boolean }>(
    'You {isTaken, select, true {tried to take} other {asked for}} {goods} for {party}.',
  ),
  partyAsked: message<{ goods: string; party: string; isTaken: boolean }>(
    '{party} {isTaken, select, true {tried to take} other {asked for}} {goods}.',
  ),
  lot: 'See the lot',
  rule: { protocol: 'The protocol:', barrier: 'The barrier:' },
  checkCount: 'Check the count',
  instead: 'What you can ask for',
  nothingElse: 'Nothing at the moment: we have nothing in stock that the rules let you have.',
  wrongRule: 'If you disagree',
  wrongRuleNext: 'Talk to a member. Any member can propose an exception, and all of them vote on it.',
  seen: 'Members can see that you asked.',
  allOf: message<{ party: string }>('All siphon attempts by {party}'),

  endings: {
    confirmed: 'Witnesses have confirmed the damage',
    unconfirmed: 'Not enough witnesses confirmed the damage',
    unfounded: 'What was first reported',
  },
  onlyTheDamage: 'Witnesses confirm the damage, not who did it.',
  withdrawnBy: message<{ name: string; when: string }>('{name} withdrew the words of this report, {when}.'),
  correctedAt: message<{ when: string }>('Corrected {when}.'),
  ofEarlierWording: 'The report had an earlier wording then.',
  earlier: 'Earlier wordings, which no longer stand',
  happened: message<{ when: string }>('It happened on {when}.'),
  picture: message<{ number: number }>('Picture {number}, filed as evidence'),
  file: message<{ kind: string; kilobytes: string }>(
    '{kind, select, image {Picture} audio {Sound} video {Video} text {Text} application {Document} other {File}}, {kilobytes} kB',
  ),
  withheld: 'It may reveal where it was made, so only whoever added it, auditors and judges can open it.',
  adding: { title: 'Add evidence', label: 'A photo, video, recording or document', act: 'Add to the report' },
  filedBy: message<{ name: string; when: string }>('Filed by {name}, {when}'),
  reportedBy: message<{ name: string; when: string }>('Reported by {name}, {when}.'),
  confirmedBy: message<{ name: string; when: string }>('Confirmed by {name}, {when}.'),
  missing: message<{ count: number }>(
    '<capital><spelled>{count}</spelled></capital> more {count, plural, =1 {witness is} other {witnesses are}} needed',
  ),
  didYouSee: 'Did you see it too?',
  whatYouKnow: 'What do you know about it?',
  whatYouKnowHint:
    'You can leave this empty. It is sent only if you confirm the damage, and becomes a note if others were faster. Members see your name and what you write. Do not name a suspect.',
  corroborate: 'I can confirm the damage',
  sawNothing: 'I saw nothing',
  addNoteInstead: 'Add a note without confirming',
  ...defenceEvents,
};
