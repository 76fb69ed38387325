// Size limits for media, and the reasons for refusing a writer or a file.
import { defineRejections } from '#kernel';

/**
 * The upload limit in bytes. Uploads are held in memory, so it is capped at 256 MiB even if the evidence limit is
 * higher.
 */
export const mediumSizeLimit = (evidenceLimit: number): number => Math.min(evidenceLimit, 256 * 1024 * 1024);

export const mediaRejections = defineRejections({
  NotAChronicler: [
    403,
    'only chroniclers can do this, or stewards while there is no chronicler',
    'Ask one of them, or propose yourself as a chronicler.',
  ],
  PicturesNotPublic: [
    403,
    'the charter does not allow publishing pictures, sound or film',
    'Any member can propose changing the charter setting for what may be public.',
  ],
  MediumNotSupported: [
    415,
    'this file is damaged, or is not of a kind that can be published',
    'Use a JPEG, PNG or WebP picture, MP3, M4A, Ogg or WAV sound, or an MP4, MOV or WebM film.',
  ],
  HeicNotSupported: [
    415,
    'HEIC pictures cannot be published',
    'Save it as a JPEG first. On an iPhone, choose it from the photo library instead of from Files.',
  ],
  RouteNotRemovable: [
    422,
    'this film may hold a location or a route, which cannot be removed from it',
    'Save it again as an ordinary MP4, with a video editor.',
  ],
  PictureTooLarge: [
    422,
    'this picture has too many pixels',
    'Save a smaller copy first. Up to 36 megapixels always works.',
  ],
  NoSuchMedium: [404, 'this picture or recording could not be found', 'Check the link, or add the file again.'],
  MediumNotDescribed: [
    409,
    'this picture or recording has no description yet',
    'Describe it, and say whether the people in it agreed.',
  ],
  MediumIsWithdrawn: [410, 'this picture or recording was withdrawn', 'It cannot be published again.'],
  RangeBeyondFile: [416, 'the range starts after the end of the file', 'Ask for the whole file.'],
  MediaStoreUnavailable: [503, 'pictures and recordings cannot be stored or read right now', 'Try again later.'],
});

/** Rethrows a file system error as a MediaStoreUnavailable rejection. */
export function throwStoreUnavailable(error: NodeJS.ErrnoException): never {
  throw error.code === undefined ? error : mediaRejections.MediaStoreUnavailable({ why: error.code, retryAfter: 5 });
}
