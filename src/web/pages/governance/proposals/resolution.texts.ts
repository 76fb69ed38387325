// Texts for replacing and ending resolutions, and for the rule book.
import type { Body } from '#community';
import { message, pair, sentence, type Link } from '#messages';

export const resolutions = {
  kind: {
    label: 'What kind of resolution is it?',
    standing: { label: 'A standing rule', hint: 'Such as “No dogs in the yard”. It lasts until a vote ends it.' },
    once: { label: 'Something to do once', hint: 'Such as “Buy a scale”. A steward marks it as done.' },
  },
  replacing: { link: 'Propose to replace it', headline: 'Replace a resolution' },
  ending: { headline: 'End a resolution' },
  standing: 'It is a standing rule, and lasts until a vote ends it.',
  read: sentence<{ link: Link; title: string }>('Read <link>“{title}”</link>.'),
  pending: sentence<{ link: Link; title: string }>(
    'A proposal under way would end or replace it: <link>{title}</link>.',
  ),
  gone: message<{ title: string }>('“{title}” is no longer in force, so this proposal cannot end or replace it.'),
  overtaken: message<{ title: string }>(
    'The council has since changed “{title}”. This vote still counts, and applies to anything that the council put in its place.',
  ),
  doneMeanwhile: message<{ title: string }>('“{title}” has been marked as done in the meantime.'),
  /** What became of a resolution. `title` is that of the proposal whose vote did it. */
  ended: sentence<{ link: Link; day: string; title: string; body: Body }>(
    'Ended on {day} by the {body, select, council {council’s} other {members’}} vote on <link>“{title}”</link>.',
  ),
  replaced: sentence<{ link: Link; day: string; title: string; body: Body }>(
    'Replaced on {day} by the {body, select, council {council’s} other {members’}} vote on <link>“{title}”</link>.',
  ),
  done: message<{ day: string; name: string; note: string }>('{name} marked it as done on {day}: “{note}”'),
  forms: {
    done: {
      title: 'Mark it as done',
      fields: { note: { label: 'What was done?', hint: 'Your note stays on record.' } },
      consequence: 'It moves to “No longer in force”. Any steward can take this back.',
      submit: 'Done',
    },
    reopen: {
      title: 'Mark it as not done',
      fields: {},
      consequence: 'It is in force again. The note stays on record.',
      submit: 'Put it back in force',
    },
  },
};

export const ruleBook = {
  headline: pair<{ name: string }>('The rule book of', '{name}'),
  asOf: message<{ day: string }>('What is in force on {day}.'),
  print: 'Print',
  contents: 'Contents',
  parts: { charter: 'Charter', protocols: 'Protocols', barriers: 'Barriers', resolutions: 'Resolutions' },
  settings: 'Voting times, majorities and other settings',
  notEnforced: 'Biolithic keeps these on record, but does not enforce them.',
};
