// The calendar's wording for deadlines.
import { pickNoticeLanguage, type Outcome } from '#community';
import type { Instant } from '#kernel';
import { pair, translatable, isolate } from '#messages';
import { paperWordsIn } from '../sessions/record.words.ts';

export interface Deadline {
  /** Unique in the community. It stays the same when the deadline is rescheduled. */
  readonly id: string;
  readonly at: Instant;
  /** The end of a session. */
  readonly until?: Instant;
  readonly what: DeadlineKind;
  readonly title: string;
  readonly fact?: string;
  readonly isCalledOff?: boolean;
  /** The path of the page with the details. */
  readonly path: string;
  /** The log position at which the proposal, protocol or other thing with this deadline last changed. */
  readonly since: number;
}

/** A summary and a description for each kind of deadline. Some take one detail to show besides the title. */
const wordsIn = translatable('deadlines', {
  opens: pair('Reading ends, vote opens', 'Until then there is time to read; from then on ballots are taken.'),
  closes: pair<{ outcome: string | undefined }>(
    'Vote closes',
    '{hasOutcome, select, true {The outcome: {outcome}.} other {Ballots are taken until then.}}',
  ),
  'latest-close': pair(
    'Latest close, if it turns late',
    'A swing shortly before the close extends the vote to this, once.',
  ),
  'unsealing-ends': pair('Sealed ballots are opened', 'Until then its trustees release their keys.'),
  'canvass-ends': pair('Canvass ends', 'Until then papers are counted, and claims to a place on the roll decided.'),
  'contest-ends': pair('Contest ends', 'Until then the vote can be disputed, and enactment waits.'),
  'veto-ends': pair('Veto window ends', 'Until then guardians may stop what has passed.'),
  'timelock-ends': pair('Timelock ends', 'What has passed is enacted then.'),
  ballot: pair('Your ballot is awaited', 'You have not voted yet.'),
  'protocol-ends': pair<{ protocol?: string | undefined }>(
    'Protocol ends',
    '{protocol} binds nobody from then on, unless it is renewed by a vote.',
  ),
  session: pair<{ place?: string | undefined }>('Session', '{place}'),
  emergency: pair<{ place?: string | undefined }>('Emergency session', '{place}'),
  'barrier-ends': pair<{ until: string | undefined }>(
    'Barrier ends',
    '{hasUntil, select, true {Decided in an emergency: if an ordinary vote ratifies it until then, it holds until {until}.} other {By itself, unless a vote decides otherwise.}}',
  ),
  'rally-ends': pair<{ until: string | undefined }>(
    'Rally ends',
    '{hasUntil, select, true {Decided in an emergency: if an ordinary vote ratifies it until then, it holds until {until}.} other {By itself, unless a vote decides otherwise.}}',
  ),
  'offer-lapses': pair<{ lot?: string | undefined }>('Offer lapses', 'Lot {lot} waits to be accepted or declined.'),
});

type DeadlineKind = keyof ReturnType<typeof wordsIn>;

const BEGINNINGS: readonly DeadlineKind[] = ['opens', 'session', 'emergency'];

/**
 * Turns deadlines into calendar entries, in the community's language or else in English. `site` is the service's public
 * URL.
 */
export function toCalendarEntries(
  deadlines: readonly Deadline[],
  { community, language }: { readonly community: string; readonly language: string },
  site: string,
) {
  const written = pickNoticeLanguage(language);
  return deadlines.map(({ id, at, until, what, title, fact, path, since, isCalledOff = false }) => {
    const outcome = what === 'closes' ? paperWordsIn(written).outcome[fact as Outcome] : undefined;
    const details = { outcome, protocol: fact, place: fact, until: fact, lot: fact };
    const [summary, description] = wordsIn(written)[what](details);
    const isEnd = !BEGINNINGS.includes(what);
    return {
      uid: `${id}@${community}`,
      at,
      ...(until !== undefined && { until }),
      isEnd,
      isCalledOff,
      summary: `${summary}: ${isolate(title)}`,
      description,
      url: site + path,
      since,
    };
  });
}
