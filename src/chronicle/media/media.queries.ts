// Decides whether a reader may see a picture, sound or film.
import type { Instant } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { Consent, MediumFile } from './media.events.ts';
import type { mediaView } from './media.view.ts';
import { mediaRejections } from './rejections.ts';

export type MediaTables = ReaderOf<typeof mediaView.tables>;

export interface AvailableMedium extends MediumFile {
  /** The SHA-256 of the file, which is served at `/media/:medium/file`. */
  readonly medium: string;
  readonly state: 'available';
  readonly description: string;
  readonly consent: Consent;
}

export type ShownMedium =
  | AvailableMedium
  /** `withheld` means that the medium is unknown, unpublished, no longer allowed by the charter, or not cleanable. */
  | { readonly medium: string; readonly state: 'withdrawn' | 'withheld' };

export interface MediaAccess {
  /** Writers can also see unpublished media. */
  readonly isWriter: boolean;
  /** Whether the charter allows publishing pictures. */
  readonly arePicturesPublic: boolean;
  readonly now: Instant;
}

export function resolveMediumForReader(tables: MediaTables, medium: string, looking: MediaAccess): ShownMedium {
  const row = tables.medium.get(medium);
  if (row?.isWithdrawn) return { medium, state: 'withdrawn' };
  if (!row || row.description === null || row.consent === null) return { medium, state: 'withheld' };
  const isPublic = looking.arePicturesPublic && Object.values(row.places).some((from) => from <= looking.now);
  if (!isPublic && !looking.isWriter) return { medium, state: 'withheld' };
  const { file, description, consent } = row;
  return { medium, state: 'available', ...file, description, consent };
}

/** @throws Rejection MediumIsWithdrawn, NoSuchMedium */
export function requireAvailable(shown: ShownMedium): AvailableMedium {
  if (shown.state === 'available') return shown;
  throw shown.state === 'withdrawn' ? mediaRejections.MediumIsWithdrawn() : mediaRejections.NoSuchMedium();
}
