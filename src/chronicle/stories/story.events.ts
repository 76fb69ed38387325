// The events of a story. Only publications and corrections are public, until they are withdrawn. Each contains
// the story's full content.
import type { FigureUnit } from '#custody';
import { describeEvents, type Audience, type Event } from '#kernel';
import type { Encrypted } from '#runtime';

export const storyStream = (id: string): string => `story-${id}`;

export const QUOTE_KINDS = ['vote', 'protocol', 'total', 'refusal'] as const;
export type QuoteKind = (typeof QUOTE_KINDS)[number];

/**
 * Points to the vote, protocol, total or refusal that a story quotes, at one log position. The quoted figures are never
 * stored: they are looked up when the story is read.
 */
export interface Reference {
  readonly kind: QuoteKind;
  /** A proposal's id, a protocol's code, the name of a total, or a refused request's id. */
  readonly subject: string;
  /** Narrows a total to one material. */
  readonly material?: string;
  /** The unit of a total of material. Kilograms if left out. */
  readonly unit?: FigureUnit;
  /**
   * Set on a total that has the dashboard's figures. Totals that were quoted before 1.1 lack it, and keep the figures
   * that they had: by when entries were recorded, and with outside owners' loads.
   */
  readonly countsByDay?: true;
  /** Set on a vote since 3.0. One about a person is then titled as only proposed, unless it was carried out. */
  readonly saysProposed?: true;
  readonly position: number;
}

export interface Quote extends Reference {
  /**
   * The number that the story's text uses for this quote: `[1]` refers to number 1. Quotes and media share one
   * sequence, and numbers are never reused.
   */
  readonly number: number;
}

export interface StoryMedium {
  readonly number: number;
  readonly medium: string;
}

/** A claim by an outsider, as the author reports it. */
export interface Claim {
  readonly by: string;
  readonly text: string;
  /** Where and when it was said. */
  readonly source?: string;
}

export interface Wording {
  readonly title: string;
  /** In Markdown. */
  readonly text: string;
  readonly claim?: Claim;
}

export interface Items {
  readonly quotes: readonly Quote[];
  readonly media: readonly StoryMedium[];
}

export const withoutItem = ({ quotes, media }: Items, number: number): Items => ({
  quotes: quotes.filter((one) => one.number !== number),
  media: media.filter((one) => one.number !== number),
});

export type Content = Wording & Items;

interface OfStory {
  readonly story: string;
}

export type StoryEvent =
  | Event<'StoryDrafted', OfStory & Wording>
  | Event<'StoryDraftSaved', OfStory & Wording>
  | Event<'QuoteAdded', OfStory & { readonly quote: Quote }>
  | Event<'StoryMediumAdded', OfStory & StoryMedium>
  | Event<'StoryItemRemoved', OfStory & { readonly number: number }>
  | Event<'StoryDraftDiscarded', OfStory>
  /** The byline is encrypted, so that erasing its author also removes it. */
  | Event<'StoryPublished', OfStory & Content & { readonly byline?: Encrypted }>
  | Event<'StoryCorrected', OfStory & Content & { readonly note: string }>
  /** Only members can read what was published before. The story is a draft again. */
  | Event<'StoryWithdrawn', OfStory & { readonly reason: string }>
  /** Only members can read what was published before the log position `before`, which is the current version's. */
  | Event<'EarlierVersionsWithdrawn', OfStory & { readonly before: number; readonly reason: string }>;

function isWithdrawnBy(later: Event, position: number): boolean {
  const { type, data } = later as StoryEvent;
  return type === 'StoryWithdrawn' || (type === 'EarlierVersionsWithdrawn' && position < data.before);
}

export const DRAFT_READERS: readonly Audience[] = [{ role: 'chronicler' }, { role: 'steward' }];
const draftReaders = () => DRAFT_READERS;

export const storyEvents = describeEvents<StoryEvent>({
  StoryDrafted: { wire: 'stories.story-drafted.v1', visibility: draftReaders },
  StoryDraftSaved: { wire: 'stories.draft-saved.v1', visibility: draftReaders },
  QuoteAdded: { wire: 'stories.quote-added.v1', visibility: draftReaders },
  StoryMediumAdded: { wire: 'stories.medium-added.v1', visibility: draftReaders },
  StoryItemRemoved: { wire: 'stories.item-removed.v1', visibility: draftReaders },
  StoryDraftDiscarded: { wire: 'stories.draft-discarded.v1', visibility: draftReaders },
  StoryPublished: { wire: 'stories.story-published.v1', visibility: 'public', isWithdrawnBy },
  StoryCorrected: { wire: 'stories.story-corrected.v1', visibility: 'public', isWithdrawnBy },
  StoryWithdrawn: { wire: 'stories.story-withdrawn.v1', visibility: 'community' },
  EarlierVersionsWithdrawn: { wire: 'stories.earlier-versions-withdrawn.v1', visibility: 'community' },
});
