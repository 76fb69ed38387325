// The calendar's wording for deadlines.
import { pickNoticeLanguage, type Office, type Outcome } from '#community';
import { defined, type Instant } from '#kernel';
import { pair, translatable, isolate } from '#messages';
import { outcomeWordsIn } from '../proposal-state/outcome.words.ts';

export interface Deadline {
  /** Unique in the community. It stays the same when the deadline is rescheduled. */
  readonly id: string;
  readonly at: Instant;
  /** The end of a session. */
  readonly until?: Instant;
  readonly location?: string;
  readonly what: DeadlineKind;
  /** For a term of office, the role's code. */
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
  opens: pair('Reading ends, vote opens', 'Members can vote from this time.'),
  closes: pair<{ outcome: string | undefined }>(
    'Vote closes',
    '{hasOutcome, select, true {The outcome: {outcome}.} other {Members can vote until this time.}}',
  ),
  'latest-close': pair(
    'Vote closes, if extended',
    'If the result changes shortly before the deadline, the vote stays open until this time.',
  ),
  'unsealing-ends': pair('Sealed ballots are opened', 'The trustees must release their keys by this time.'),
  'canvass-ends': pair('Counting ends', 'Paper and provisional ballots must be counted by this time.'),
  'contest-ends': pair(
    'Deadline for disputes',
    'The vote can be disputed until this time, and does not take effect before.',
  ),
  'veto-ends': pair('Deadline for a veto', 'Guardians can veto the decision until this time.'),
  'timelock-ends': pair('Waiting period ends', 'The decision takes effect at this time.'),
  ballot: pair('Waiting for your vote', 'You have not voted yet.'),
  'protocol-ends': pair<{ protocol?: string | undefined }>(
    'Protocol ends',
    '{protocol} stops applying, unless a vote renews it.',
  ),
  session: pair<{ place?: string | undefined }>('Meeting', '{place}'),
  emergency: pair<{ place?: string | undefined }>('Emergency meeting', '{place}'),
  'barrier-ends': pair<{ until: string | undefined }>(
    'Barrier ends',
    '{hasUntil, select, true {This was an emergency decision. If an ordinary vote ratifies it in time, it lasts until {until}.} other {It ends automatically, unless a vote decides otherwise.}}',
  ),
  'rally-ends': pair<{ until: string | undefined }>(
    'Call for help ends',
    '{hasUntil, select, true {This was an emergency decision. If an ordinary vote ratifies it in time, it lasts until {until}.} other {It ends automatically, unless a vote decides otherwise.}}',
  ),
  'term-ends': pair('Term of office ends', 'Call an election before then.'),
  'offer-lapses': pair<{ lot?: string | undefined }>(
    'Offer expires',
    'Lot {lot} is waiting to be accepted or declined.',
  ),
});

const holdersIn = translatable('deadlineRoles', {
  steward: 'Stewards',
  keeper: 'Keepers',
  guardian: 'Guardians',
  chronicler: 'Chroniclers',
  auditor: 'Auditors',
  arbiter: 'Arbiters',
} satisfies Record<Office, string>);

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
  return deadlines.map(({ id, at, until, location, what, title, fact, path, since, isCalledOff = false }) => {
    const outcome = what === 'closes' ? outcomeWordsIn(written)[fact as Outcome | 'annulled'] : undefined;
    const details = { outcome, protocol: fact, place: fact, until: fact, lot: fact };
    const [summary, description] = wordsIn(written)[what](details);
    const isEnd = !BEGINNINGS.includes(what);
    return {
      uid: `${id}@${community}`,
      at,
      ...defined({ until, location }),
      isEnd,
      isCalledOff,
      summary: `${summary}: ${isolate(what === 'term-ends' ? holdersIn(written)[title as Office] : title)}`,
      description,
      url: site + path,
      since,
    };
  });
}
