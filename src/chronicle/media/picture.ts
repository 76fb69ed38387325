// Makes the published copy of a picture: rotated upright, scaled down for phones, and re-encoded from its pixels alone.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { orientationOf, type Picture } from '#community';
import { freeBuffer } from '#runtime';
import type { PreparedFile } from './media.events.ts';
import { readPictureHeader, type PictureHeader } from './picture-header.ts';
import { mediaRejections as rejections, throwStoreUnavailable } from './rejections.ts';

/** The most memory that decoding may take, in bytes: enough for a photo from a 50-megapixel camera. */
const MAX_DECODED = 330e6;
/** In pixels. It is also the limit of the JPEG format. Decoders keep several whole rows. */
const MAX_SIDE = 65_535;
const MAX_CONVERSION_MS = 60_000;

/** @throws Rejection MediumNotSupported */
function readHeader(type: string, bytes: Buffer): PictureHeader {
  try {
    return readPictureHeader(type, bytes);
  } catch {
    throw rejections.MediumNotSupported();
  }
}

/** Converts in a process of its own. The image library keeps the memory that it has used, and a thread shares ours. */
function convert(picture: Buffer, mediaType: string, orientation: number): Promise<Buffer> {
  const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
  const script = fileURLToPath(new URL(`./picture-worker.${extension}`, import.meta.url));
  return new Promise((resolve, reject) => {
    const { stdin } = execFile(
      process.execPath,
      ['--expose-gc', script, String(picture.length), mediaType, String(orientation)],
      { encoding: 'buffer', maxBuffer: Infinity, timeout: MAX_CONVERSION_MS },
      (error, converted) => (error ? reject(error) : resolve(converted)),
    );
    // If the process ends without reading, its exit says why.
    stdin?.on('error', () => {}).end(picture, () => freeBuffer(picture));
  });
}

/** A process that ran out of time or memory ends by a signal. */
function refuseFailedConversion(error: NodeJS.ErrnoException & { readonly signal?: string | null }): never {
  if (error.signal) throw rejections.PictureTooLarge();
  return throwStoreUnavailable(error);
}

/**
 * Makes the published copy of a picture. JPEGs stay JPEGs. Other formats become WebP, which keeps transparency.
 * @param clean a result of `stripPictureMetadata`, whose bytes are used up
 * @throws Rejection PictureTooLarge, MediumNotSupported, MediaStoreUnavailable
 */
export async function preparePicture(clean: Picture): Promise<PreparedFile> {
  const stored = readHeader(clean.type, clean.bytes);
  const decoded = stored.width * stored.height * stored.bytesPerPixel;
  if (decoded > MAX_DECODED || Math.max(stored.width, stored.height) > MAX_SIDE) throw rejections.PictureTooLarge();
  const mediaType = clean.type === 'image/jpeg' ? clean.type : 'image/webp';
  const bytes = await convert(clean.bytes, mediaType, orientationOf(clean)).catch(refuseFailedConversion);
  if (bytes.length === 0) throw rejections.MediumNotSupported();
  const { width, height } = readHeader(mediaType, bytes);
  return { kind: 'picture', mediaType, width, height, bytes };
}
