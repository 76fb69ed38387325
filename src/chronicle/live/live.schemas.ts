// Response schemas for live pages.
import { instant, objectOf, orNull, textOrNull } from '#http';
import { UNITS, type Quantity } from '#kernel';
import { shownMedium } from '../media/media.schemas.ts';
import type { Page } from '#runtime';
import type { LiveFigures } from './figures.ts';
import { LIVE_OCCASIONS } from './live.events.ts';
import { LIVE_STATES, type LiveHeading, type LiveLine, type LiveReport } from './live.service.ts';

const heading = {
  key: { type: 'string', format: 'uuid', description: 'The id of the gathering or incident.' },
  occasion: { enum: LIVE_OCCASIONS, description: 'What the page reports on.' },
  title: textOrNull('The gathering’s name; null for an incident.'),
  isCancelled: { type: 'boolean', description: 'Whether its gathering is cancelled.' },
  state: {
    enum: LIVE_STATES,
    description:
      'A page is `starting` until it has been open for as long as its delay. One that has fallen quiet is `ended`, until the next post.',
  },
  sentence: textOrNull('How things stand; null while the page is starting.'),
  delayMinutes: { type: 'integer', description: 'How many minutes the page runs behind.' },
};

const figures = objectOf<LiveFigures>({
  from: instant('When the gathering or incident began. The figures count from then.'),
  refusals: { type: 'integer', description: 'The siphon attempts, as on the dashboard.' },
  deniedOffers: { type: 'integer', description: 'The blocked offers, as on the dashboard.' },
  takenIn: {
    ...objectOf<Quantity>({
      amount: { type: 'string', description: 'An exact decimal.' },
      unit: { enum: UNITS, description: 'Always kilograms.' },
    }),
    description: 'The mass that was taken in, as on the dashboard.',
  },
  helpers: { type: 'integer', description: 'The people who arrived after its calls for help.' },
});

const line = objectOf<LiveLine>({
  key: { type: 'string', format: 'uuid', description: 'The line’s id.' },
  at: instant('When it was posted.'),
  text: textOrNull('What it says; null for a picture alone.'),
  medium: orNull(shownMedium, 'Its picture, if it has one.'),
});

const lines = objectOf<Page<LiveLine>, 'next'>(
  { rows: { type: 'array', items: line, description: 'Newest first.' } },
  { next: { type: 'string', description: 'Pass it as `cursor` to get older lines.' } },
);

export const liveHeading = objectOf<LiveHeading>(heading);

export const liveReport = objectOf<LiveReport>({
  ...heading,
  figures: orNull(figures, 'Null unless the charter makes totals public.'),
  lines: { ...lines, description: 'The lines that are public.' },
  edition: { type: 'string', description: 'Changes whenever anything else in this response does.' },
});
