// Detects sound and film formats from their content. Nothing is transcoded, but the MP4 and MOV boxes where phones
// store their location are blanked. A GPS route that a camera records as a separate track is not removed.
import type { PreparedFile } from './media.events.ts';
import { mediaRejections as rejections } from './rejections.ts';

const readLatin1At = (bytes: Buffer, at: number, length: number): string => bytes.toString('latin1', at, at + length);

interface Box {
  readonly name: string;
  readonly whole: Buffer;
  readonly content: Buffer;
}

/** No real file has this many boxes at one level, and walking through millions would stall the service. */
const MAX_BOXES = 20_000;

/** @throws Rejection MediumNotSupported if a box is truncated */
function parseBoxes(bytes: Buffer): Box[] {
  const boxes: Box[] = [];
  for (let at = 0; at + 8 <= bytes.length;) {
    const stated = bytes.readUInt32BE(at);
    const isLong = stated === 1 && at + 16 <= bytes.length;
    const header = isLong ? 16 : 8;
    // A size of zero means that the box runs to the end.
    const size = isLong ? Number(bytes.readBigUInt64BE(at + 8)) : stated || bytes.length - at;
    if (size < header || at + size > bytes.length || boxes.length === MAX_BOXES) throw rejections.MediumNotSupported();
    const whole = bytes.subarray(at, at + size);
    boxes.push({ name: readLatin1At(whole, 4, 4), whole, content: whole.subarray(header) });
    at += size;
  }
  return boxes;
}

const childBoxes = (boxes: readonly Box[], name: string): Box[] =>
  boxes.filter((box) => box.name === name).flatMap(({ content }) => parseBoxes(content));

/**
 * Boxes to blank: user data, tags, XMP and Samsung's trailer. Padding is included because editors can leave old
 * metadata in it.
 */
const METADATA_BOXES = new Set(['udta', 'meta', 'uuid', 'sefd', 'free', 'skip']);

/** Blanks an MP4 or MOV file's metadata in place. Every box keeps its size, so the offsets of the frames stay valid. */
function prepareMp4(bytes: Buffer): PreparedFile | undefined {
  const top = parseBoxes(bytes);
  const movie = childBoxes(top, 'moov');
  const tracks = childBoxes(movie, 'trak');
  const handlers = childBoxes(tracks, 'mdia').flatMap(({ name, content }) =>
    name === 'hdlr' ? readLatin1At(content, 8, 4) : [],
  );
  for (const { name, whole, content } of [...top, ...movie, ...tracks]) {
    if (!METADATA_BOXES.has(name)) continue;
    whole.write('free', 4, 'latin1');
    content.fill(0);
  }
  const isQuickTime = readLatin1At(bytes, 8, 4) === 'qt  ';
  if (handlers.includes('vide'))
    return { kind: 'film', mediaType: isQuickTime ? 'video/quicktime' : 'video/mp4', bytes };
  return handlers.includes('soun') ? { kind: 'sound', mediaType: 'audio/mp4', bytes } : undefined;
}

const HEIC_BRANDS = /^(hei[cxms]|hev[cx]|m[is]f1)$/;

/**
 * @returns undefined unless the file is a supported sound or film
 * @throws Rejection HeicNotSupported, MediumNotSupported
 */
export function prepareRecording(bytes: Buffer): PreparedFile | undefined {
  const head = readLatin1At(bytes, 0, 4096);
  const asSoundFile = (mediaType: string): PreparedFile => ({ kind: 'sound', mediaType, bytes });
  if (head.startsWith('ftyp', 4)) {
    if (HEIC_BRANDS.test(head.slice(8, 12))) throw rejections.HeicNotSupported();
    return prepareMp4(bytes);
  }
  if (head.startsWith('\x1a\x45\xdf\xa3') && head.includes('webm'))
    return /V_(VP[89]|AV1|MPEG)/.test(head)
      ? { kind: 'film', mediaType: 'video/webm', bytes }
      : asSoundFile('audio/webm');
  if (head.startsWith('OggS')) return asSoundFile('audio/ogg');
  if (head.startsWith('RIFF') && head.startsWith('WAVE', 8)) return asSoundFile('audio/wav');
  // An MP3 file starts with an ID3 tag or a layer III frame header.
  return head.startsWith('ID3') || /^\xff[\xe2\xe3\xf2\xf3\xfa\xfb]/.test(head) ? asSoundFile('audio/mpeg') : undefined;
}
