// The events of a live page. Only chroniclers and stewards may read them. Otherwise the public could get around the
// page's delay by reading the event feed or the record pages.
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

const chroniclersAndStewards = (): Audience[] => [{ role: 'chronicler' }, { role: 'steward' }];

export const liveEvents = describeEvents<LiveEvent>({
  LivePageOpened: { wire: 'live.page-opened.v1', visibility: chroniclersAndStewards },
  LivePageChanged: { wire: 'live.page-changed.v1', visibility: chroniclersAndStewards },
  LivePageEnded: { wire: 'live.page-ended.v1', visibility: chroniclersAndStewards },
  LiveLinePosted: { wire: 'live.line-posted.v1', visibility: chroniclersAndStewards },
  LiveLineTakenDown: { wire: 'live.line-taken-down.v1', visibility: chroniclersAndStewards },
});
