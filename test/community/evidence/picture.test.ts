// The copy of a photo that pages show: the same pixels, the same way up, and no position.
import { crc32 } from 'node:zlib';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { stripPictureMetadata } from '#community/evidence/picture.ts';
import { EXIF, jpegSegment, POSITION, withPosition } from '../../support/photo.ts';

const hex = (digits: string): Buffer => Buffer.from(digits, 'hex');
const joined = (...parts: readonly (string | Buffer)[]): Buffer => Buffer.concat(parts.map((one) => Buffer.from(one)));
const TURNED = hex('4d4d002a00000008000101120003000000010006000000000000');

/** With a stuffed byte and a restart marker. */
const SCAN = joined(jpegSegment(0xda, 'head'), hex('12ff0034ffd056'));
const COLOURS = jpegSegment(0xe2, 'ICC_PROFILE\0');
const JPEG = withPosition(joined(hex('ffd8'), COLOURS, SCAN, jpegSegment(0xfe, POSITION), SCAN, hex('ffd9')));

function png(...chunks: readonly (readonly [name: string, content: string | Buffer])[]): Buffer {
  const number = (n: number): Buffer => hex(n.toString(16).padStart(8, '0'));
  const parts = chunks.map(([name, content]) =>
    joined(number(content.length), name, content, number(crc32(joined(name, content)))),
  );
  return joined(hex('89504e470d0a1a0a'), ...parts);
}
const PNG = png(['IHDR', 'size'], ['eXIf', EXIF], ['iTXt', POSITION], ['IDAT', 'pixels'], ['IEND', '']);

function riff(name: string, ...parts: readonly (string | Buffer)[]): Buffer {
  const content = joined(...parts);
  return joined(name, Buffer.from([content.length, 0, 0, 0]), content, Buffer.alloc(content.length % 2));
}
const WEBP = riff(
  'RIFF',
  'WEBP',
  riff('VP8X', hex('0c00')),
  riff('VP8 ', 'odd'),
  riff('EXIF', EXIF),
  riff('XMP ', POSITION),
);

test('a JPEG keeps its scans, colours and orientation, and loses everything else', () => {
  const bytes = joined(hex('ffd8'), jpegSegment(0xe1, 'Exif\0\0', TURNED), COLOURS, SCAN, SCAN, hex('ffd9'));
  expect(stripPictureMetadata(JPEG)).toEqual({ type: 'image/jpeg', bytes });
});

test('a PNG and a WebP are cleaned in the same way', () => {
  expect(stripPictureMetadata(PNG)?.bytes).toEqual(
    png(['IHDR', 'size'], ['eXIf', TURNED], ['IDAT', 'pixels'], ['IEND', '']),
  );
  expect(stripPictureMetadata(WEBP)?.bytes).toEqual(
    riff('RIFF', 'WEBP', riff('VP8X', hex('0800')), riff('VP8 ', 'odd'), riff('EXIF', TURNED)),
  );
});

test('no cleaned copy is made of another format, or of a truncated photo', () => {
  for (const file of [joined('\0\0\0\x18ftypheic'), JPEG.subarray(0, 60), PNG.subarray(0, 60), WEBP.subarray(0, 60)])
    expect(stripPictureMetadata(file)).toBeUndefined();
});

test('a damaged byte never makes cleaning fail with an error', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(JPEG, PNG, WEBP), fc.nat(), fc.nat(255), (file, at, byte) => {
      const damaged = Buffer.from(file);
      damaged[at % file.length] = byte;
      expect(() => stripPictureMetadata(damaged)).not.toThrow();
    }),
    { numRuns: 2_000 },
  );
});
