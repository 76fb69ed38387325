// What becomes of a file before it is published.
import { crc32, deflateSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import { Transformer } from '@napi-rs/image';
import { parseRange } from '#chronicle/media/byte-range.ts';
import { preparePicture } from '#chronicle/media/picture.ts';
import { prepareRecording } from '#chronicle/media/recording.ts';
import { stripPictureMetadata } from '#community';
import { EXIF, jpegSegment, POSITION, withPosition } from '../../support/photo.ts';
import { box, newFilm, newPicture } from './pictures.ts';

const refusal = (name: string) => expect.objectContaining({ name });
const blank = (width: number, height: number) =>
  Transformer.fromRgbaPixels(Buffer.alloc(width * height * 4), width, height);

function publish(file: Buffer) {
  const clean = stripPictureMetadata(file);
  if (!clean) throw new Error('not a picture');
  return preparePicture(clean);
}

function pngChunk(name: string, content: Buffer): Buffer {
  const chunk = Buffer.concat([Buffer.alloc(4), Buffer.from(name), content, Buffer.alloc(4)]);
  chunk.writeUInt32BE(content.length);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}

/** A PNG whose header says what it is told to. `row` is its only row of pixels. */
function png(width: number, height: number, depth: number, colourType: number, row = Buffer.alloc(0)): Buffer {
  const header = Buffer.concat([Buffer.alloc(8), Buffer.of(depth, colourType, 0, 0, 0)]);
  header.writeUInt32BE(width);
  header.writeUInt32BE(height, 4);
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    pngChunk('IHDR', header),
    pngChunk('IDAT', deflateSync(Buffer.concat([Buffer.of(0), row]))),
    pngChunk('IEND', Buffer.alloc(0)),
  ]);
}

/** A small JPEG whose frame header has this marker and claims 50 megapixels. */
function jpegOf50Megapixels(marker: number): Buffer {
  const jpeg = newPicture();
  jpeg.set([marker, 0, 17, 8, 6120 >> 8, 6120 & 255, 8160 >> 8, 8160 & 255], jpeg.indexOf('ffc0', 0, 'hex') + 1);
  return jpeg;
}

function riffChunk(name: string, ...content: readonly Buffer[]): Buffer {
  const chunk = Buffer.concat([Buffer.from(name), Buffer.alloc(4), ...content]);
  chunk.writeUInt32LE(chunk.length - 8, 4);
  return chunk;
}

describe('a picture', () => {
  test('is scaled for phones, and loses its GPS position', async () => {
    const picture = await publish(withPosition(blank(2000, 100).jpegSync()));
    expect(picture).toMatchObject({ kind: 'picture', mediaType: 'image/jpeg', width: 80, height: 1600 });
    expect([POSITION, 'Exif'].filter((text) => picture.bytes.includes(text))).toEqual([]);
  });

  // By Exif orientation: where the first stored pixel belongs, as [right, bottom].
  test.each([
    [1, [0, 0]],
    [2, [1, 0]],
    [3, [1, 1]],
    [4, [0, 1]],
    [5, [0, 0]],
    [6, [1, 0]],
    [7, [1, 1]],
    [8, [0, 1]],
  ] as const)('with orientation %i is turned upright', async (orientation, [right, bottom]) => {
    const pixels = Buffer.alloc(32 * 16 * 4);
    for (let row = 0; row < 8; row += 1) pixels.fill(255, row * 32 * 4, (row * 32 + 8) * 4);
    const stored = Transformer.fromRgbaPixels(pixels, 32, 16).jpegSync(90);
    const exif = jpegSegment(0xe1, 'Exif\0\0', Buffer.from(EXIF).fill(orientation, 18, 19));
    const picture = await publish(Buffer.concat([stored.subarray(0, 2), exif, stored.subarray(2)]));
    const [width, height] = orientation > 4 ? [16, 32] : [32, 16];
    expect(picture).toMatchObject({ width, height });
    const shown = new Transformer(picture.bytes).rawPixelsSync();
    expect(shown[(bottom * (height - 1) * width + right * (width - 1)) * 3]).toBeGreaterThan(200);
  });

  test.each([
    ['a PNG', () => blank(30, 20).pngSync()],
    ['a grey PNG', () => new Transformer(newPicture(30, 20)).grayscale().pngSync()],
    ['a WebP', () => new Transformer(newPicture(30, 20)).webpSync()],
    ['a lossless WebP', () => blank(30, 20).webpLosslessSync()],
  ])('that is %s becomes a WebP, and is not enlarged', async (_, file) => {
    expect(await publish(file())).toMatchObject({ mediaType: 'image/webp', width: 30, height: 20 });
  });

  test.each([
    ['PNG', (file = blank(32, 16).pngSync()) => [file.subarray(0, 33), pngChunk('eXIf', EXIF), file.subarray(33)]],
    [
      'WebP',
      () => {
        const canvas = riffChunk('VP8X', Buffer.from('080000001f00000f0000', 'hex'));
        const pixels = blank(32, 16).webpLosslessSync().subarray(12);
        return [riffChunk('RIFF', Buffer.from('WEBP'), canvas, pixels, riffChunk('EXIF', EXIF))];
      },
    ],
  ])('in %s is turned upright too', async (_, parts) => {
    expect(await publish(Buffer.concat(parts()))).toMatchObject({ width: 16, height: 32 });
  });

  test.each([
    ['grey', 8, 0, [90], [90, 90, 90]],
    ['grey with transparency', 8, 4, [90, 128], [90, 90, 90, 128]],
    ['colour', 8, 2, [200, 100, 30], [200, 100, 30]],
    ['deep colour with transparency', 16, 6, [200, 0, 100, 255, 30, 0, 128, 0], [200, 100, 30, 128]],
  ])('in %s keeps its colours when it is scaled down', async (_, depth, colourType, stored, shown) => {
    const picture = await publish(
      png(3201, 1, depth, colourType, Buffer.alloc(3201 * stored.length, Buffer.from(stored))),
    );
    const pixels = new Transformer(picture.bytes).rawPixelsSync();
    expect(picture.width).toBe(1600);
    expect([...pixels.subarray(-shown.length)]).toEqual(shown.map((value) => expect.closeTo(value, -1)));
  });

  test.each([
    ['too many pixels', () => png(30_000, 30_000, 8, 2)],
    ['fewer pixels, but deep colours', () => png(5_000, 5_000, 16, 6)],
    ['one endless row', () => png(20_000_000, 1, 8, 2)],
    ['50 megapixels in several passes', () => jpegOf50Megapixels(0xc2)],
  ])('with %s is refused before it is decoded', async (_, file) => {
    await expect(publish(file())).rejects.toEqual(refusal('PictureTooLarge'));
  });

  test('from a 50-megapixel phone is published', async () => {
    expect(await publish(jpegOf50Megapixels(0xc0))).toMatchObject({ width: 1600, height: 1200 });
  });

  test('that is cut short or damaged is not published', async () => {
    expect(stripPictureMetadata(newPicture().subarray(0, -20))).toBeUndefined();
    await expect(publish(Buffer.from('ffd8ffd9', 'hex'))).rejects.toEqual(refusal('MediumNotSupported'));
    const damaged = blank(30, 20).pngSync().fill(7, 41, 50);
    await expect(publish(damaged)).rejects.toEqual(refusal('MediumNotSupported'));
  });

  test('in HEIC is refused with a specific reason', () => {
    expect(() => prepareRecording(box('ftyp', 'heic'))).toThrow(refusal('HeicNotSupported'));
  });
});

describe('a recording', () => {
  test('from a phone loses its GPS position, and its frames keep their offsets', () => {
    const original = newFilm();
    const film = prepareRecording(Buffer.from(original));
    expect(film).toMatchObject({ kind: 'film', mediaType: 'video/mp4' });
    expect([original.includes(POSITION), film?.bytes.includes(POSITION)]).toEqual([true, false]);
    const frames = original.indexOf('mdat');
    expect(film?.bytes.subarray(frames)).toEqual(original.subarray(frames));
  });

  test('that is cut short is refused', () => {
    expect(() => prepareRecording(newFilm().subarray(0, -1))).toThrow(refusal('MediumNotSupported'));
  });

  test.each([
    ['audio/mp4', newFilm('soun')],
    ['audio/mpeg', Buffer.from('ID3\x04')],
    ['audio/ogg', Buffer.from('OggS')],
    ['audio/wav', Buffer.from('RIFF....WAVE')],
    ['audio/webm', Buffer.from('\x1a\x45\xdf\xa3 webm A_OPUS', 'latin1')],
    ['video/webm', Buffer.from('\x1a\x45\xdf\xa3 webm V_VP9', 'latin1')],
    [undefined, Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>')],
    [undefined, Buffer.alloc(0)],
  ])('gets the type %s from its content', (mediaType, file) => {
    expect(prepareRecording(file)?.mediaType).toBe(mediaType);
  });
});

describe('in a file of 100 bytes, the range', () => {
  test.each([
    ['bytes=0-1', { start: 0, end: 1 }],
    ['bytes=90-', { start: 90, end: 99 }],
    ['bytes=90-500', { start: 90, end: 99 }],
    ['bytes=-10', { start: 90, end: 99 }],
    ['bytes=-500', { start: 0, end: 99 }],
    ['bytes=5-2', undefined],
    ['bytes=0-1,5-6', undefined],
  ])('%s is %j', (header, range) => {
    expect(parseRange(header, 100)).toEqual(range);
  });

  test.each(['bytes=100-', 'bytes=-0'])('%s is refused', (header) => {
    expect(() => parseRange(header, 100)).toThrow(refusal('RangeBeyondFile'));
  });
});
