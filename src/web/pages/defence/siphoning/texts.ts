// Texts for siphoning patterns: which parties seek which materials. They state what the record shows, never a motive.
import { message, sentence } from '#messages';
import { siphoningEvents } from './event.texts.ts';

export const siphoning = {
  title: 'Who is after what',
  ownTitle: 'Your requests so far',
  others: message<{ count: number }>('{count} more {count, plural, =1 {party} other {parties}}'),
  togetherWith: message<{ affiliates: string }>('with {affiliates}'),
  who: 'Who',
  mostlyAfter: 'Mostly after',
  byMonth: 'Refusals by month',
  chart: message<{ figures: string }>('Refusals in each of the last twelve months, oldest first: {figures}'),
  asked: 'Asked',
  refused: 'Refused',
  received: message<{ amounts: string }>('Received {amounts}'),

  includes: message<{ affiliates: string }>('The figures include {affiliates}.'),
  refusedOf: message<{ refusedCount: number; refused: string; askedCount: number; asked: string }>(
    '{refused} of {asked} {askedCount, plural, =1 {request} other {requests}} {refusedCount, plural, =1 {was} other {were}} refused.',
  ),
  toParty: 'Representatives, affiliates and lots',
  fromParty: 'Summary of its requests and refusals',
  restedOnAnnulled: 'A refusal rested on a vote that was annulled.',
  byRule: 'Why it was refused',
  byMaterial: 'By material',
  noDealings: 'This party has not asked for anything or received anything.',
  handovers: 'Latest handovers',

  patterns: {
    title: 'Worth a look',
    about: 'This is what the record shows. There may be a good reason for it, so ask before you draw conclusions.',
    kinds: {
      'repeated-tries': 'Asked again after a refusal',
      'asked-by-affiliate': 'Asked again through an affiliate',
      'through-a-member': 'Got it from a member after a refusal',
    },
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
    more: 'Some older entries are left out. The record has them all.',
  },

  respond: {
    title: 'Keep material from this party',
    rule: 'If members vote for it, a protocol keeps materials from this party for good. You can change the party and the materials in the form.',
    propose: 'Propose a protocol',
    barrier: 'A barrier does the same for a limited time.',
  },

  reports: {
    title: 'At the gate and by phone',
    about: 'Attempts that members have reported. They do not count as refusals, and shut nobody out.',
    counted: sentence<{ count: number; times: string; when?: string | undefined }>(
      'Members have reported {count, plural, =0 {no attempts} =1 {<b>one attempt</b>} other {<b>{times} attempts</b>}}{hasWhen, select, true { made {when}} other {}}.',
    ),
    all: 'All reports',
    unknown: 'Unknown or unlisted party',
    by: message<{ name: string }>('Reported by {name}'),
  },
  form: {
    title: 'Report an attempt',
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
    submit: 'Report it',
  },
  withdrawal: {
    title: 'Withdraw my report',
    fields: {},
    consequence:
      'It will no longer be listed or counted, but stays in the record. To correct it, report the attempt again.',
    submit: 'Withdraw it',
  },

  ...siphoningEvents,
};
