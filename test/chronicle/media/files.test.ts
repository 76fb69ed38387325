// What becomes of a file before it is published.
import { hash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { crc32, deflateSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import sharp from 'sharp';
import { parseRange } from '#chronicle/media/byte-range.ts';
import { EarlyFilms } from '#chronicle/media/early-films.service.ts';
import { preparePicture } from '#chronicle/media/picture.ts';
import { prepareRecording } from '#chronicle/media/recording.ts';
import { stripPictureMetadata } from '#community';
import { openBlobsDirectory, PublishedFiles } from '#runtime';
import { box, bytesOf, webm } from '../../support/film.ts';
import { EXIF, jpegSegment, POSITION, withPosition } from '../../support/photo.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { newFilm, newPicture, plainPicture } from './pictures.ts';

const refusal = (name: string) => expect.objectContaining({ name });
const pixelsOf = ({ bytes }: { readonly bytes: Buffer }) => sharp(bytes).raw().toBuffer();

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

const jpegOf50Megapixels = (progressive: boolean) => plainPicture(8160, 6120).jpeg({ progressive }).toBuffer();

describe('a picture', () => {
  test('is scaled for phones, and loses its GPS position', async () => {
    const picture = await publish(withPosition(await newPicture(2000, 100)));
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
    const stored = await sharp(pixels, { raw: { width: 32, height: 16, channels: 4 } })
      .jpeg()
      .toBuffer();
    const exif = jpegSegment(0xe1, 'Exif\0\0', Buffer.from(EXIF).fill(orientation, 18, 19));
    const picture = await publish(Buffer.concat([stored.subarray(0, 2), exif, stored.subarray(2)]));
    const [width, height] = orientation > 4 ? [16, 32] : [32, 16];
    expect(picture).toMatchObject({ width, height });
    const shown = await pixelsOf(picture);
    expect(shown[(bottom * (height - 1) * width + right * (width - 1)) * 3]).toBeGreaterThan(200);
  });

  test.each([
    ['a PNG', plainPicture(30, 20).png()],
    ['a grey PNG', plainPicture(30, 20).toColourspace('b-w').png()],
    ['a WebP', plainPicture(30, 20).webp()],
    ['a lossless WebP', plainPicture(30, 20).webp({ lossless: true })],
  ])('that is %s becomes a WebP, and is not enlarged', async (_, file) => {
    expect(await publish(await file.toBuffer())).toMatchObject({ mediaType: 'image/webp', width: 30, height: 20 });
  });

  test.each(['png', 'webp'] as const)('in %s is turned upright too', async (format) => {
    const file = await plainPicture(32, 16).withMetadata({ orientation: 6 }).toFormat(format).toBuffer();
    expect(await publish(file)).toMatchObject({ width: 16, height: 32 });
  });

  test.each(['jpeg', 'png', 'webp'] as const)('in %s from a phone’s wider colours keeps its red', async (format) => {
    const file = await plainPicture(16, 16, '#c93c28').withIccProfile('p3').toFormat(format).toBuffer();
    const [red, green, blue] = await pixelsOf(await publish(file));
    expect([red, green, blue]).toEqual([201, 60, 40].map((value) => expect.closeTo(value, -1)));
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
    const pixels = await pixelsOf(picture);
    expect(picture.width).toBe(1600);
    expect([...pixels.subarray(-shown.length)]).toEqual(shown.map((value) => expect.closeTo(value, -1)));
  });

  test.each([
    ['too many pixels', () => png(30_000, 30_000, 8, 2)],
    ['more pixels than can be held whole', () => png(6_001, 6_000, 8, 2)],
    ['one endless row', () => png(20_000_000, 1, 8, 2)],
    ['50 megapixels in several passes', () => jpegOf50Megapixels(true)],
  ])('with %s is refused before it is decoded', async (_, file) => {
    await expect(publish(await file())).rejects.toEqual(refusal('PictureTooLarge'));
  });

  test('from a 50-megapixel phone is published', async () => {
    expect(await publish(await jpegOf50Megapixels(false))).toMatchObject({ width: 1600, height: 1200 });
  });

  test('that is cut short or damaged is not published', async () => {
    expect(stripPictureMetadata((await newPicture()).subarray(0, -20))).toBeUndefined();
    await expect(publish(Buffer.from('ffd8ffd9', 'hex'))).rejects.toEqual(refusal('MediumNotSupported'));
    const damaged = png(30, 1, 8, 2, Buffer.alloc(90)).fill(7, 41, 50);
    await expect(publish(damaged)).rejects.toEqual(refusal('MediumNotSupported'));
  });

  test('in HEIC is refused with a specific reason', async () => {
    await expect(prepareRecording(box('ftyp', 'heic'))).rejects.toEqual(refusal('HeicNotSupported'));
  });
});

describe('a recording', () => {
  test('from a phone loses its GPS position, and its frames keep their offsets', async () => {
    const original = newFilm();
    const film = await prepareRecording(Buffer.from(original));
    expect(film).toMatchObject({ kind: 'film', mediaType: 'video/mp4' });
    expect([original.includes(POSITION), film?.bytes.includes(POSITION)]).toEqual([true, false]);
    const frames = original.indexOf('mdat');
    expect(film?.bytes.subarray(frames)).toEqual(original.subarray(frames));
  });

  test.each([
    ['RouteNotRemovable', 'may have a route in its subtitles', webm(['V_VP9', 'D_WEBVTT/SUBTITLES'])],
    ['RouteNotRemovable', 'is a film in the container of a sound', bytesOf('OggS \x80theora')],
    ['MediumNotSupported', 'is cut short', newFilm().subarray(0, -1)],
  ])('is refused with %s if it %s', async (name, _, film) => {
    await expect(prepareRecording(film)).rejects.toEqual(refusal(name));
  });

  test.each([
    ['audio/mp4', newFilm('soun')],
    ['audio/mpeg', Buffer.from('ID3\x04')],
    ['audio/ogg', Buffer.from('OggS')],
    ['audio/wav', Buffer.from('RIFF....WAVE')],
    ['audio/webm', webm(['A_OPUS'])],
    ['video/webm', webm(['V_VP9'])],
    [undefined, Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>')],
    [undefined, Buffer.alloc(0)],
  ])('gets the type %s from its content', async (mediaType, file) => {
    expect((await prepareRecording(file))?.mediaType).toBe(mediaType);
  });

  test('that an earlier version stored with its position is cleaned as it is served, or not served', async () => {
    const directory = temporaryDirectory();
    await openBlobsDirectory(directory.path);
    const files = new PublishedFiles(directory.path);
    const early = new EarlyFilms(files);
    async function serve(file: Buffer, range?: { start: number; end: number }) {
      await files.put(hash('sha256', file), file);
      const cleaning = await early.findCleaning(hash('sha256', file), file.length);
      return typeof cleaning === 'string' ? cleaning : buffer(await early.open(hash('sha256', file), cleaning, range));
    }
    try {
      const film = newFilm();
      const clean = (await prepareRecording(Buffer.from(film)))?.bytes;
      expect(await serve(film)).toEqual(clean);
      expect(await serve(film, { start: 26, end: 49 })).toEqual(clean?.subarray(26, 50));
      expect(await serve(webm(['V_MPEG4/ISO/AVC']))).toBe('impossible');
      expect(await serve(bytesOf('ID3\x04'))).toBe('needless');
    } finally {
      directory.remove();
    }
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
