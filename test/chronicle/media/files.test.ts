// What becomes of a file before it is published.
import { describe, expect, test } from '@jest/globals';
import { Transformer } from '@napi-rs/image';
import { parseRange } from '#chronicle/media/byte-range.ts';
import { preparePicture } from '#chronicle/media/picture.ts';
import { prepareRecording } from '#chronicle/media/recording.ts';
import { EXIF, jpegSegment, POSITION, withPosition } from '../../support/photo.ts';
import { box, newFilm, newPicture } from './pictures.ts';

const refusal = (name: string) => expect.objectContaining({ name });
const blank = (width: number, height: number) =>
  Transformer.fromRgbaPixels(Buffer.alloc(width * height * 4), width, height);

describe('a picture', () => {
  test('is scaled for phones, and loses its GPS position', async () => {
    const picture = await preparePicture(withPosition(blank(2000, 100).jpegSync()));
    expect(picture).toMatchObject({ kind: 'picture', mediaType: 'image/jpeg', width: 80, height: 1600 });
    expect([POSITION, 'Exif'].filter((text) => picture?.bytes.includes(text))).toEqual([]);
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
    const picture = await preparePicture(Buffer.concat([stored.subarray(0, 2), exif, stored.subarray(2)]));
    const [width, height] = orientation > 4 ? [16, 32] : [32, 16];
    expect(picture).toMatchObject({ width, height });
    const shown = new Transformer(picture?.bytes as Buffer).rawPixelsSync();
    expect(shown[(bottom * (height - 1) * width + right * (width - 1)) * 3]).toBeGreaterThan(200);
  });

  test.each([
    ['a PNG', () => blank(30, 20).pngSync()],
    ['a grey PNG', () => new Transformer(newPicture(30, 20)).grayscale().pngSync()],
    ['a WebP', () => new Transformer(newPicture(30, 20)).webpSync()],
    ['a lossless WebP', () => blank(30, 20).webpLosslessSync()],
  ])('that is %s becomes a WebP, and is not enlarged', async (_, file) => {
    expect(await preparePicture(file())).toMatchObject({ mediaType: 'image/webp', width: 30, height: 20 });
  });

  test('with too many pixels is refused before it is decoded', async () => {
    const png = blank(1, 1).pngSync();
    for (const at of [16, 20]) png.writeUInt32BE(30_000, at);
    await expect(preparePicture(png)).rejects.toEqual(refusal('PictureTooLarge'));
  });

  test('that is cut short or damaged is not published', async () => {
    expect(await preparePicture(newPicture().subarray(0, -20))).toBeUndefined();
    await expect(preparePicture(Buffer.from('ffd8ffd9', 'hex'))).rejects.toEqual(refusal('MediumNotSupported'));
    const png = blank(30, 20).pngSync().fill(7, 41, 50);
    await expect(preparePicture(png)).rejects.toEqual(refusal('MediumNotSupported'));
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
