// The events of a picture, sound or film. No event is public, because a description can name somebody who later
// withdraws consent.
import { describeEvents, type Event, type Instant } from '#kernel';

/** A medium's id is the SHA-256 of the published file, so one withdrawal covers every page that shows it. */
export const mediumStream = (medium: string): string => `medium-${medium}`;

export const MEDIUM_KINDS = ['picture', 'sound', 'film'] as const;
type MediumKind = (typeof MEDIUM_KINDS)[number];

/**
 * Consent to publish: `agreed` means that everybody who can be recognised has agreed; `nobody` means that nobody can be
 * recognised.
 */
export const CONSENTS = ['agreed', 'nobody'] as const;
export type Consent = (typeof CONSENTS)[number];

export interface MediumFile {
  readonly kind: MediumKind;
  readonly mediaType: string;
  /** In bytes. */
  readonly size: number;
  /** In pixels, like `height`. Both are set only for pictures. */
  readonly width?: number;
  readonly height?: number;
}

export type PreparedFile = Omit<MediumFile, 'size'> & { readonly bytes: Buffer };

interface OfMedium {
  readonly medium: string;
}

/**
 * Records which media a page shows. `on` is the page's path, and `from` is when the media become public.
 * A story or live page appends this event to its own stream, so that its text and pictures are published together.
 */
export type MediaPlaced = Event<
  'MediaPlaced',
  { readonly on: string; readonly media: readonly string[]; readonly from: Instant }
>;

export type MediumEvent =
  | Event<'MediumAdded', OfMedium & MediumFile>
  | Event<'MediumDescribed', OfMedium & { readonly description: string; readonly consent: Consent }>
  | Event<'MediumWithdrawn', OfMedium>;

export const mediaEvents = describeEvents<MediumEvent | MediaPlaced>({
  MediumAdded: { wire: 'media.medium-added.v1', visibility: 'community' },
  MediumDescribed: { wire: 'media.medium-described.v1', visibility: 'community', withheld: ['description'] },
  MediumWithdrawn: { wire: 'media.medium-withdrawn.v1', visibility: 'community' },
  MediaPlaced: { wire: 'media.media-placed.v1', visibility: 'community' },
});

/** Builds an event that replaces all the media on the page at path `on`. An empty list removes them all. */
export const buildMediaPlacedEvent = (on: string, media: readonly string[], from: Instant): MediaPlaced => ({
  type: 'MediaPlaced',
  data: { on, media: [...new Set(media)], from },
});
