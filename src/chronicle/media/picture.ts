// Makes the published copy of a picture: rotated upright, scaled down for phones, and re-encoded from its pixels alone.
import pLimit from 'p-limit';
import type { Metadata } from 'sharp';
import type { Picture } from '#community';
import { freeBuffer } from '#runtime';
import type { PreparedFile } from './media.events.ts';
import { mediaRejections as rejections } from './rejections.ts';

/** In pixels. */
const PUBLISHED_SIDE = 1600;
const QUALITY = 80;

/** A small file can decode to gigabytes. A camera's JPEG is scaled as it is read, but others may be held whole. */
const MAX_PIXELS = { fromCamera: 55e6, other: 36e6 };
/** In pixels. It is also the limit of the JPEG format. Decoders keep several whole rows. */
const MAX_SIDE = 65_535;
const MAX_SECONDS = 60;

const isTooLarge = ({ width, height, format, isProgressive }: Metadata): boolean =>
  Math.max(width, height) > MAX_SIDE ||
  width * height > MAX_PIXELS[format === 'jpeg' && !isProgressive ? 'fromCamera' : 'other'];

const oneAtATime = pLimit(1);

function refuseFailed({ message }: Error): never {
  throw message.includes('timeout') ? rejections.PictureTooLarge() : rejections.MediumNotSupported();
}

async function convert({ type, bytes }: Picture): Promise<PreparedFile> {
  // Most services never publish a picture, and need not load the library.
  const { default: sharp } = await import('sharp');
  sharp.cache(false);
  const picture = sharp(bytes, { autoOrient: true, failOn: 'error', limitInputPixels: false });
  if (isTooLarge(await picture.metadata().catch(refuseFailed))) throw rejections.PictureTooLarge();
  const format = type === 'image/jpeg' ? 'jpeg' : 'webp';
  const { data, info } = await picture
    .resize(PUBLISHED_SIDE, PUBLISHED_SIDE, { fit: 'inside', withoutEnlargement: true })
    .toFormat(format, { quality: QUALITY })
    .timeout({ seconds: MAX_SECONDS })
    .toBuffer({ resolveWithObject: true })
    .catch(refuseFailed);
  freeBuffer(bytes);
  return { kind: 'picture', mediaType: `image/${format}`, width: info.width, height: info.height, bytes: data };
}

/**
 * Makes the published copy of a picture, in sRGB. JPEGs stay JPEGs. Other formats become WebP, which keeps transparency.
 * @param clean a result of `stripPictureMetadata`, whose bytes are used up
 * @throws Rejection PictureTooLarge, MediumNotSupported
 */
export const preparePicture = (clean: Picture): Promise<PreparedFile> => oneAtATime(convert, clean);
