// The events of a live page. Only chroniclers and stewards see them, because the event feed and the record would bypass
// the page's delay.
import { describeEvents, type Audience, type Event } from '#kernel';

/** A gathering or an incident has at most one live page, which shares its id. */
export const liveStream = (page: string): string => `live-${page}`;

export const LIVE_OCCASIONS = ['gathering', 'incident'] as const;
export type LiveOccasion = (typeof LIVE_OCCASIONS)[number];

interface OfPage {
  readonly page: string;
}

interface Heading extends OfPage {
  readonly sentence: string;
  readonly delayMinutes: number;
}

export type LiveEvent =
  /** Also emitted when an ended page is reopened. */
  | Event<'LivePageOpened', Heading & { readonly occasion: LiveOccasion }>
  | Event<'LivePageChanged', Heading>
  | Event<'LivePageEnded', OfPage>
  | Event<'LiveLinePosted', OfPage & { readonly line: string; readonly text?: string; readonly medium?: string }>
  | Event<'LiveLineTakenDown', OfPage & { readonly line: string }>;

const visibility = (): Audience[] => [{ role: 'chronicler' }, { role: 'steward' }];

export const liveEvents = describeEvents<LiveEvent>({
  LivePageOpened: { wire: 'live.page-opened.v1', visibility },
  LivePageChanged: { wire: 'live.page-changed.v1', visibility },
  LivePageEnded: { wire: 'live.page-ended.v1', visibility },
  LiveLinePosted: { wire: 'live.line-posted.v1', visibility },
  LiveLineTakenDown: { wire: 'live.line-taken-down.v1', visibility },
});
