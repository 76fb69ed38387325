// A film loses its position wherever its camera has put it, or is refused.
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { cleanFilmInPlace, cleanFilmStream, FilmNotCleanable, findCleaningStart, planFilm } from '#community';
import {
  box,
  bytesOf,
  codecs,
  DATA,
  element,
  filmAt,
  mp4,
  numbers,
  samplesAt,
  track,
  webm,
} from '../../support/film.ts';
import { POSITION } from '../../support/photo.ts';
import { SEED } from '../../support/seed.ts';

const planOf = (file: Buffer) =>
  planFilm({ size: file.length, read: (at, length) => Promise.resolve(file.subarray(at, at + length)) });

async function cleaned(file: Buffer): Promise<Buffer> {
  const copy = Buffer.from(file);
  const plan = await planOf(file);
  if (plan) cleanFilmInPlace(copy, plan.parts);
  return copy;
}

const FRAME = 'THE-FRAME';
const AFTER_FRAME = DATA + FRAME.length;
const frameTable = samplesAt([DATA, FRAME.length]);
const picture = track('vide', frameTable);
const pictureCodec = (name: string, ...settings: readonly Buffer[]) => codecs(box(name, Buffer.alloc(78), ...settings));

const H264 = pictureCodec('avc1', box('avcC', '\x01\x64\0\x1f\xff'));
const H265 = pictureCodec('hvc1', box('hvcC', Buffer.alloc(21), '\x0f'));
const units = (...all: readonly (string | Buffer)[]) => bytesOf(...all.flatMap((one) => [numbers(one.length), one]));
const encoded = (codec: Buffer, frame: Buffer) =>
  mp4(frame, track('vide', bytesOf(codec, samplesAt([DATA, frame.length]))));

/** A fragment with a frame, a position that no sample covers, and another frame. */
function inFragments(trackOfFragment: number): Buffer {
  const run = (offset: number) => box('trun', numbers(0x2_01, 1, offset, FRAME.length));
  const header = box('tfhd', numbers(0x2_00_00, trackOfFragment));
  const fragment = (data: number) =>
    box('moof', box('traf', header, run(data), run(data + FRAME.length + POSITION.length), box('uuid', POSITION)));
  const movie = track('vide', samplesAt(), box('tkhd', numbers(0, 0, 0, 1)));
  return mp4('', movie, fragment(fragment(0).length + 8), box('mdat', FRAME, POSITION, FRAME));
}

const CLUSTER = '1f43b675';
const FILMS = {
  'in a phone’s user data': filmAt(POSITION, FRAME),
  'in an iPhone’s keys': mp4(FRAME, bytesOf(picture, box('meta', box('ilst', POSITION)))),
  'in a track’s user data': mp4(FRAME, track('vide', frameTable, box('udta', POSITION))),
  'among a track’s tables': mp4(FRAME, track('vide', bytesOf(frameTable, box('gpsd', POSITION)))),
  'among a codec’s settings': mp4(
    FRAME,
    track('vide', bytesOf(pictureCodec('av01', box('uuid', POSITION)), frameTable)),
  ),
  'in XMP': mp4(FRAME, picture, box('uuid', POSITION)),
  'in a QuickTime file that names no type': bytesOf(box('wide', 'four'), filmAt(POSITION, FRAME).subarray(12)),
  'in an action camera’s own track': mp4(
    FRAME + POSITION,
    bytesOf(picture, track('meta', samplesAt([AFTER_FRAME, POSITION.length]))),
  ),
  'in a dashcam’s boxes': mp4(
    FRAME,
    bytesOf(picture, box('gps ', POSITION)),
    ...['GPS ', 'gps0', 'udat'].map((name) => box(name, POSITION)),
  ),
  'in a dashcam’s blocks between the frames': mp4(bytesOf(FRAME, box('free', 'GPS ', POSITION)), picture),
  'in a trailer that is no box': mp4(FRAME, picture, POSITION),
  'in an index that an editor has left behind': mp4(FRAME, picture, box('moov', picture, box('udta', POSITION))),
  'in a camcorder’s H.264 frames': encoded(H264, units(`\x06\x05\x20MDPM${POSITION}`, `\x65${FRAME}`)),
  'in a drone’s H.265 frames': encoded(H265, units(`\x26\x01${FRAME}`, `\x50\x01\x05\x10${POSITION}`)),
  'in the padding of a frame': encoded(H264, bytesOf(units(`\x65${FRAME}`), POSITION)),
  'in and between fragments': inFragments(1),
  'in a WebM’s tags': webm(['V_VP9'], element(CLUSTER, element('a3', FRAME)), element('1254c367', POSITION)),
  'after a WebM’s cluster of unknown size': webm(
    ['V_VP8', 'A_OPUS'],
    '\x1f\x43\xb6\x75\xff',
    element('a3', FRAME),
    element('1941a469', POSITION),
  ),
};

describe.each(Object.entries(FILMS))('a film with its position %s', (_, film) => {
  test('loses it, and keeps its frames where they were', async () => {
    const clean = await cleaned(film);
    expect([film.includes(POSITION), clean.includes(POSITION)]).toEqual([true, false]);
    expect([clean.indexOf(FRAME), clean.lastIndexOf(FRAME)]).toEqual([film.indexOf(FRAME), film.lastIndexOf(FRAME)]);
    expect(await cleaned(clean)).toEqual(clean);
  });

  test('streams any range of the same bytes, however the disk divides them', async () => {
    const [clean, plan] = await Promise.all([cleaned(film), planOf(film)]);
    const parts = plan?.parts ?? [];
    const offset = fc.nat(film.length - 1);
    await fc.assert(
      fc.asyncProperty(offset, offset, fc.integer({ min: 1, max: 60 }), async (one, other, step) => {
        const range = { start: Math.min(one, other), end: Math.max(one, other) };
        const rest = film.subarray(findCleaningStart(parts, range.start));
        const chunks = Array.from({ length: Math.ceil(rest.length / step) }, (__, n) =>
          rest.subarray(n * step, (n + 1) * step),
        );
        const sent = await buffer(cleanFilmStream(Readable.from(chunks), parts, range));
        return sent.equals(clean.subarray(range.start, range.end + 1));
      }),
      { seed: SEED, numRuns: 20 },
    );
  });
});

test.each([20, 257, 258, 259, 600])('a message of %i bytes in a frame becomes filler of that length', async (size) => {
  const frame = units(bytesOf('\x06', Buffer.alloc(size, 5)));
  const content = (await cleaned(encoded(H264, frame))).subarray(DATA + 5, DATA + frame.length);
  let at = 0;
  while (content[at] === 3) {
    let length = 0;
    for (at += 1; content[at] === 0xff; at += 1) length += 0xff;
    at += 1 + length + content.readUInt8(at);
  }
  expect([content.subarray(at).toString('hex'), content.includes(5)]).toEqual(['80', false]);
});

test('a camera’s uncompressed sound is kept whole, although its table gives each sample one byte', async () => {
  const stereo = codecs(box('sowt', Buffer.alloc(16), '\0\x02\0\x10', Buffer.alloc(8)));
  const tables = [box('stsz', numbers(0, 1, 2)), box('stsc', numbers(0, 1, 1, 2, 1)), box('stco', numbers(0, 1, DATA))];
  const clean = await cleaned(mp4(`LLRRllrr${POSITION}`, track('soun', bytesOf(stereo, ...tables))));
  expect(clean.toString('latin1', DATA, DATA + 9)).toBe('LLRRllrr\0');
});

test('a large film is planned from its index alone, and read no faster than it is sent', async () => {
  const size = 2 ** 32 - 1;
  const start = bytesOf(
    box('ftyp', 'mp42'),
    box('moov', track('vide', samplesAt([1_000, size - 1_000]))),
    '\0\0\0\0mdat',
  );
  let read = 0;
  const plan = await planFilm({
    size,
    read(at, length) {
      read += length;
      return Promise.resolve(start.subarray(at, at + length));
    },
  });
  const content = new Readable({
    read(length) {
      read += length;
      this.push(Buffer.alloc(length));
    },
  });
  const clean = cleanFilmStream(content, plan?.parts ?? []);
  for await (const _ of clean) break;
  if (!clean.closed) await new Promise((closed) => clean.once('close', closed));
  expect([read < 2 ** 20, content.destroyed]).toEqual([true, true]);
});

const packets = (start: string) => bytesOf(...Array.from({ length: 4 }, () => bytesOf(start, Buffer.alloc(187))));

test.each([
  ['unknown', 'has JPEG frames', mp4(FRAME, track('vide', bytesOf(pictureCodec('jpeg'), frameTable)))],
  ['unknown', 'has a fragment of another track', inFragments(2)],
  ['unknown', 'is a WebM with subtitles', webm(['V_VP9', 'D_WEBVTT/SUBTITLES'])],
  ['unknown', 'is H.264 in Matroska', webm(['V_MPEG4/ISO/AVC'])],
  ['unknown', 'is an AVI', bytesOf('RIFF....AVI LIST')],
  ['unknown', 'is a transport stream', packets('G')],
  ['unknown', 'is AVCHD', packets('\0\0\0\0G')],
  ['unknown', 'is Theora', bytesOf('OggS', Buffer.alloc(24), '\x80theora')],
  ['unknown', 'is bare H.264', bytesOf('\0\0\0\x01\x67')],
  ['damaged', 'is cut short', filmAt(POSITION, FRAME).subarray(0, -1)],
  ['damaged', 'has a frame outside the file', mp4(FRAME, track('vide', samplesAt([5_000, 9])))],
  ['damaged', 'passes its index off as a frame', mp4(FRAME, track('vide', samplesAt([DATA, 40])))],
  ['damaged', 'has only a route', mp4(POSITION, track('meta', samplesAt([DATA, POSITION.length])))],
])('a film is refused as %s if it %s', async (why, _, film) => {
  await expect(planOf(film)).rejects.toMatchObject({ name: 'FilmNotCleanable', why });
});

test.each(['%PDF-1.4', 'The free shop opens at nine.', 'G'.repeat(1_000), 'PK\x03\x04', 'OggS OpusHead'])(
  'document %# is not taken for a film',
  async (text) => {
    expect(await planOf(bytesOf(text))).toBeUndefined();
  },
);

test('a film with any byte wrong is either refused or cleaned', async () => {
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...Object.values(FILMS)), fc.nat(), fc.nat(255), async (film, at, byte) => {
      const damaged = Buffer.from(film);
      damaged[at % film.length] = byte;
      const outcome = await cleaned(damaged).catch((error: unknown) => error);
      return Buffer.isBuffer(outcome) || outcome instanceof FilmNotCleanable;
    }),
    { seed: SEED, numRuns: 2_000 },
  );
});
