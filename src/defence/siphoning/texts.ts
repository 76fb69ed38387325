// Texts for siphoning patterns: which parties seek which materials. They state what the record shows, never a motive.
import type { Part, Sentence } from '#web/kit/phrase.tsx';
import { count } from '#web/words/en/grammar.ts';

interface Observed {
  /** The party that was refused. */
  readonly party: string;
  /** The refused party's affiliate, if it was the affiliate that later requested or received the material. */
  readonly later: string | undefined;
  readonly stuff: string;
  readonly days: number;
}

export const siphoning = {
  title: 'Who is after what',
  ownTitle: 'Your requests so far',
  none: 'No outside party has asked for anything or received anything yet.',
  others: (n: number) => `${n} more ${count(n, 'party', 'parties')}`,
  togetherWith: (affiliates: string) => `Together with ${affiliates}`,
  asked: 'Asked for',
  refused: 'Refused',
  received: 'Received',
  nothing: 'nothing',
  never: 'never',
  andMore: (n: number) => `and ${n} more`,
  times: (n: number, shown: string) => (n === 1 ? 'once' : n === 2 ? 'twice' : `${shown} times`),
  /** Appended to a list of materials. */
  byRule: (rule: Part, times: string): Sentence => [', by ', rule, ` (${times})`],
  timesByRule: (times: string, rule: Part): Sentence => [`${times}, by `, rule],
  trendTitle: 'Trend',
  trend: (n: number, lately: string, before: string) =>
    `${lately} ${count(n, 'refusal', 'refusals')} in the last four weeks, ${before} in the four weeks before.`,
  noTrend: 'No refusals in the last eight weeks.',

  includes: (affiliates: string) => `The figures include ${affiliates}.`,
  refusedOf: (n: number, refused: string, all: number, asked: string) =>
    `${refused} of ${asked} ${count(all, 'request', 'requests')} ${count(n, 'was', 'were')} refused.`,
  toParty: 'Representatives, affiliates and lots',
  fromParty: 'Summary of its requests and refusals',
  byMaterial: 'By material',
  noDealings: 'The record has no request from this party, and no handover to it.',
  handovers: 'Latest handovers',

  patterns: {
    title: 'Patterns',
    about: 'This is what the record shows. There may be a good reason for it, so ask before you draw conclusions.',
    see: (n: number): string => (n === 1 ? 'See the entries' : `See all ${n} patterns and their entries`),
    told: {
      'repeated-tries': ({ party, stuff }: Observed) => `${party} asked for ${stuff} again after a refusal.`,
      'asked-by-affiliate': ({ party, later, stuff }: Observed) =>
        `${later} asked for ${stuff} after its affiliate ${party} had been refused it.`,
      'through-a-member': ({ party, later, stuff, days }: Observed) =>
        `${later ?? party} received ${stuff} from a member within ${days} days of ${later ? `a refusal to ${party}` : 'a refusal'}.`,
    },
    entry: {
      request: (party: string, what: string) => `${party} asked for ${what}`,
      refusal: (party: string, what: string) => `${party} was refused ${what}`,
      handover: (party: string, what: string, member: string) => `${party} received ${what} from ${member}`,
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
    count: (n: number) => `${n} ${count(n, 'report by a member', 'reports by members')}`,
    all: 'All reports',
    unknown: 'Unknown or unlisted party',
    by: (name: string) => `Reported by ${name}`,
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

  acts: {
    AttemptReportWithdrawn: 'Withdrew a report of an attempt',
    AttemptReported: 'Recorded an outsider’s attempt',
  },
  recordSentences: {
    AttemptReported: '{reporter} reported an [attempt](/reported-attempts) by an unknown or unlisted party.',
    'AttemptReported party': '{reporter} reported an [attempt](/reported-attempts) by {party}.',
    AttemptReportWithdrawn: '{actor} withdrew their report of an attempt.',
  },
};
