// Texts for siphoning patterns: which parties seek which materials. They state what the record shows, never a motive.
import { message, sentence, type Part } from '#messages';
import { siphoningEvents } from './event.texts.ts';

export const siphoning = {
  title: 'Who is after what',
  ownTitle: 'Your requests so far',
  none: 'No outside party has asked for anything or received anything yet.',
  others: message<{ count: number }>('{count} more {count, plural, =1 {party} other {parties}}'),
  togetherWith: message<{ affiliates: string }>('Together with {affiliates}'),
  asked: 'Asked for',
  refused: 'Refused',
  received: 'Received',
  nothing: 'nothing',
  never: 'never',
  andMore: message<{ count: number }>('and {count} more'),
  times: message<{ count: number; formatted: string }>(
    '{count, plural, =1 {once} =2 {twice} other {{formatted} times}}',
  ),
  /** Appended to a list of materials. */
  byRule: sentence<{ rule: Part; times: string }>(', by {rule} ({times})'),
  timesByRule: sentence<{ times: string; rule: Part }>('{times}, by {rule}'),
  trendTitle: 'Trend',
  trend: message<{ count: number; lately: string; before: string }>(
    '{lately} {count, plural, =1 {refusal} other {refusals}} in the last four weeks, {before} in the four weeks before.',
  ),
  noTrend: 'No refusals in the last eight weeks.',

  includes: message<{ affiliates: string }>('The figures include {affiliates}.'),
  refusedOf: message<{ refusedCount: number; refused: string; askedCount: number; asked: string }>(
    '{refused} of {asked} {askedCount, plural, =1 {request} other {requests}} {refusedCount, plural, =1 {was} other {were}} refused.',
  ),
  toParty: 'Representatives, affiliates and lots',
  fromParty: 'Summary of its requests and refusals',
  byMaterial: 'By material',
  noDealings: 'The record has no request from this party, and no handover to it.',
  handovers: 'Latest handovers',

  patterns: {
    title: 'Patterns',
    about: 'This is what the record shows. There may be a good reason for it, so ask before you draw conclusions.',
    see: message<{ count: number }>(
      '{count, plural, =1 {See the entries} other {See all {count} patterns and their entries}}',
    ),
    /**
     * One sentence for each pattern. `party` is the party that was refused.
     * `later` is set if one of its affiliates then asked for or received the material.
     */
    told: {
      'repeated-tries': message<{ party: string; material: string }>(
        '{party} asked for {material} again after a refusal.',
      ),
      'asked-by-affiliate': message<{ party: string; later?: string | undefined; material: string }>(
        '{later} asked for {material} after its affiliate {party} had been refused it.',
      ),
      'through-a-member': message<{ party: string; later?: string | undefined; material: string; days: number }>(
        '{hasLater, select, true {{later} received {material} from a member within {days} days of a refusal to {party}} other {{party} received {material} from a member within {days} days of a refusal}}.',
      ),
    },
    entry: {
      request: message<{ party: string; goods: string }>('{party} asked for {goods}'),
      refusal: message<{ party: string; goods: string }>('{party} was refused {goods}'),
      handover: message<{ party: string; goods: string; member: string }>('{party} received {goods} from {member}'),
    },
    more: 'Some older entries are left out. The History has them all.',
  },

  respond: {
    rule: 'A rule keeps materials from this party for good, if members vote for it. You can change the party and the materials in the form.',
    propose: 'Propose a rule',
    barrier: 'A barrier does the same for a limited time.',
  },

  reports: {
    title: 'At the gate and by phone',
    short: 'Reported',
    about: 'What members say outsiders tried. These reports shut nobody out, and do not count as refusals.',
    none: 'Nobody has recorded an attempt yet.',
    count: message<{ count: number }>('{count} {count, plural, =1 {report by a member} other {reports by members}}'),
    all: 'All reports',
    unknown: 'Unknown or unlisted party',
    by: message<{ name: string }>('Reported by {name}'),
  },
  form: {
    title: 'Record an attempt',
    fields: {
      channel: {
        label: 'Where was it?',
        options: { gate: 'At the gate', phone: 'By phone', other: 'Somewhere else' },
      },
      statement: { label: 'What happened?', hint: 'Who was it, what did they want, and what did you tell them?' },
      party: { label: 'Who were they acting for?', hint: 'Skip this if you do not know, or they are not on the list.' },
      material: { label: 'Which material did they want?' },
      occurredAt: { label: 'When was it?', hint: 'Leave this empty if it was just now.' },
    },
    consequence:
      'Members will see this as your report, with your name. The party will not see it, and is not shut out.',
    submit: 'Record it',
  },
  withdrawal: {
    title: 'Withdraw my report',
    fields: {},
    consequence:
      'It will no longer be listed or counted, but stays in the History. To correct it, record the attempt again.',
    submit: 'Withdraw it',
  },

  ...siphoningEvents,
};
