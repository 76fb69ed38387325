// Makes the published copy of a picture: rotated upright, scaled down for phones, and re-encoded from its pixels alone.
import { stripPictureMetadata } from '#community';
import type { PreparedFile } from './media.events.ts';
import { mediaRejections as rejections, MOST_MEGAPIXELS } from './rejections.ts';

/** In pixels. */
const LONGEST_SIDE = 1600;
const QUALITY = 80;

type Size = readonly [width: number, height: number];

/** JPEG markers 0xc0 to 0xcf start a frame header, which holds the image size. These three are the exceptions. */
const NOT_FRAMES = [0xc4, 0xc8, 0xcc];

function sizeOfJpeg(jpeg: Buffer): Size {
  for (let at = 2; ; at += 2 + jpeg.readUInt16BE(at + 2)) {
    const marker = jpeg.readUInt8(at + 1);
    if (marker >> 4 === 0xc && !NOT_FRAMES.includes(marker))
      return [jpeg.readUInt16BE(at + 7), jpeg.readUInt16BE(at + 5)];
  }
}

function sizeOfWebp(webp: Buffer): Size {
  const chunk = webp.toString('latin1', 12, 16);
  if (chunk === 'VP8X') return [webp.readUIntLE(24, 3) + 1, webp.readUIntLE(27, 3) + 1];
  if (chunk === 'VP8 ') return [webp.readUInt16LE(26) & 0x3fff, webp.readUInt16LE(28) & 0x3fff];
  const bits = webp.readUInt32LE(21);
  return [(bits & 0x3fff) + 1, ((bits >> 14) & 0x3fff) + 1];
}

/**
 * Reads the dimensions from the header without decoding, because a small file can decode to gigabytes.
 * @throws RangeError if the header is truncated
 */
function readDimensions(type: string, bytes: Buffer): Size {
  if (type === 'image/png') return [bytes.readUInt32BE(16), bytes.readUInt32BE(20)];
  return type === 'image/jpeg' ? sizeOfJpeg(bytes) : sizeOfWebp(bytes);
}

/** Turns a decoder's errors into a MediumNotSupported rejection. */
async function rejectIfDamaged<T>(read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch {
    throw rejections.MediumNotSupported();
  }
}

/**
 * Makes the published copy of a picture. JPEGs stay JPEGs. Other formats become WebP, which keeps transparency. The
 * image library runs in Node's thread pool.
 * @returns undefined if the file is not a complete JPEG, PNG or WebP
 * @throws Rejection PictureTooLarge, MediumNotSupported
 */
export async function preparePicture(original: Buffer): Promise<PreparedFile | undefined> {
  const clean = stripPictureMetadata(original);
  if (!clean) return undefined;
  const size = await rejectIfDamaged(() => readDimensions(clean.type, clean.bytes));
  if (size[0] * size[1] > MOST_MEGAPIXELS * 1e6) throw rejections.PictureTooLarge();
  const { Transformer, ResizeFilterType, ResizeFit } = await import('@napi-rs/image');
  const picture = new Transformer(clean.bytes).rotate();
  if (Math.max(...size) > LONGEST_SIDE)
    picture.resize(LONGEST_SIDE, LONGEST_SIDE, ResizeFilterType.CatmullRom, ResizeFit.Inside);
  const mediaType = clean.type === 'image/jpeg' ? clean.type : 'image/webp';
  const bytes = await rejectIfDamaged(() =>
    mediaType === 'image/jpeg' ? picture.jpeg(QUALITY) : picture.webp(QUALITY),
  );
  const [width, height] = readDimensions(mediaType, bytes);
  return { kind: 'picture', mediaType, width, height, bytes };
}
