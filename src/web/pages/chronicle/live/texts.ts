// Texts for live pages.
import { message } from '#messages';
import { liveEvents } from './event.texts.ts';

export const live = {
  title: 'Live',
  page: 'Live page',
  incident: 'An incident',
  about: 'Tell the public what is happening in short posts and photos, with a delay if you need one.',
  read: 'Read the live page',
  states: { starting: 'This page is about to start.', on: 'Live now', ended: 'This live page has ended.' },
  behind: message<{ count: number }>('This page is delayed by {count, plural, =1 {1 minute} other {{count} minutes}}.'),
  list: {
    none: 'Nothing is live at the moment.',
    earlier: 'Earlier live pages',
    all: 'All live pages',
    how: 'To open a live page, go to a gathering or an incident.',
  },
  figures: {
    refusals: message<{ count: number }>(
      '{count, plural, =1 {siphon attempt refused} other {siphon attempts refused}}',
    ),
    deniedOffers: message<{ count: number }>('{count, plural, =1 {offer blocked} other {offers blocked}}'),
    takenIn: 'taken in',
    helpers: message<{ count: number }>('{count, plural, =1 {person came to help} other {people came to help}}'),
    since: message<{ when: string }>(
      'Counted from our record since {when}. Material is counted for the whole community.',
    ),
  },
  lastStatus: message<{ sentence: string }>('It last said: “{sentence}”'),
  lines: 'What is happening',
  pastLines: 'What happened',
  noLines: 'Nothing has been posted yet.',
  older: 'Older posts',
  latest: 'Back to the latest posts',
  fresh: { one: 'Show 1 new post', many: 'Show # new posts', other: 'Show what has changed' },
  desk: {
    title: 'Write on the live page',
    asPublic: 'See what the public sees',
    text: 'What is happening?',
    hint: 'Never say or show where material is stored.',
    post: 'Post it',
    atOnce: 'It is public at once.',
    later: message<{ count: number }>(
      'It becomes public after {count, plural, =1 {1 minute} other {{count} minutes}}. If you take it down before then, the public never sees it.',
    ),
    waits: message<{ time: string }>('Public at {time}'),
    takeDown: 'Take it down',
    share: 'Share the page',
    code: 'QR code of the link to this live page',
    again: 'Open it again',
  },
  fields: {
    sentence: {
      label: 'How do things stand, in one sentence?',
      hint: 'For example: The gate is blocked, but the fair goes on. You can replace it later, but not take it back.',
    },
    delayMinutes: {
      label: 'Delay in minutes',
      hint: 'The public sees the sentence, figures, posts and photos this much later. Enter 0 for no delay. If your totals are public, the Totals page is not delayed.',
    },
  },
  open: {
    title: 'Open a live page',
    consequence:
      'Anybody can read it, even without an account. It reveals only what you write about an incident. It shows totals only if the charter makes them public.',
    submit: 'Open the live page',
  },
  change: {
    title: 'Change the sentence or the delay',
    consequence: 'A new delay also applies to posts that are waiting. A shorter one can make them public at once.',
    submit: 'Save the changes',
  },
  end: {
    title: 'End the live page',
    consequence: 'The page stays public, and its figures stop counting. Posts that are waiting still appear.',
    submit: 'End the live page',
  },
  ...liveEvents,
};
