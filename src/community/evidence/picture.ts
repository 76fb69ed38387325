// Strips the metadata from a photo. Only the data needed to display it is kept, so no GPS position survives in Exif,
// XMP, a thumbnail or an appended video. The pixels are not decoded. The orientation is copied into fresh Exif data.
import { crc32 } from 'node:zlib';

export interface Picture {
  readonly type: string;
  readonly bytes: Buffer;
}

const EXIF = 'Exif\0\0';
const ORIENTATION = 0x0112;

const readTextAt = (bytes: Buffer, at: number, length: number): string => bytes.toString('latin1', at, at + length);
const startsWith = (bytes: Buffer, text: string): boolean => readTextAt(bytes, 0, text.length) === text;

/** The Exif orientation, from 1 to 8, or undefined if it is missing or unreadable. */
function readOrientation(exif: Buffer): number | undefined {
  const tiff = startsWith(exif, EXIF) ? exif.subarray(EXIF.length) : exif;
  const readInteger = (at: number, size: number): number => {
    if (at + size > tiff.length) return 0;
    return startsWith(tiff, 'II') ? tiff.readUIntLE(at, size) : tiff.readUIntBE(at, size);
  };
  const directory = readInteger(4, 4);
  const length = Math.min(readInteger(directory, 2), Math.floor(tiff.length / 12));
  const entries = Array.from({ length }, (_, n) => directory + 2 + n * 12);
  const entry = entries.find((at) => readInteger(at, 2) === ORIENTATION);
  const orientation = entry === undefined ? 0 : readInteger(entry + 8, 2);
  return orientation >= 1 && orientation <= 8 ? orientation : undefined;
}

/** A TIFF header and the start of a directory with one entry, up to the byte that holds the orientation. */
const BEFORE_ORIENTATION = Buffer.from('4d4d002a00000008 0001 011200030000000100'.replaceAll(' ', ''), 'hex');

/** Exif data that holds the original's orientation and nothing else. */
const exifWithOrientationOnly = (exif: Buffer): Buffer =>
  Buffer.concat([BEFORE_ORIENTATION, Buffer.of(readOrientation(exif) ?? 1), Buffer.alloc(6)]);

const MARKER = { fill: 0xff, scan: 0xda, end: 0xd9, app0: 0xe0, app1: 0xe1, app2: 0xe2, app14: 0xee, comment: 0xfe };

function buildJpegSegment(marker: number, content: Buffer): Buffer {
  const head = Buffer.from([0xff, marker, 0, 0]);
  head.writeUInt16BE(content.length + 2, 2);
  return Buffer.concat([head, content]);
}

/**
 * The content to keep for a JPEG segment, or undefined to drop it. Application segments are kept only if they affect
 * colours or orientation.
 */
function cleanSegment(marker: number, content: Buffer): Buffer | undefined {
  if (marker === MARKER.app1 && startsWith(content, EXIF))
    return Buffer.concat([Buffer.from(EXIF), exifWithOrientationOnly(content)]);
  const isMetadata = (marker >= MARKER.app0 && marker <= MARKER.app0 + 15) || marker === MARKER.comment;
  const affectsColours =
    (marker === MARKER.app0 && startsWith(content, 'JFIF')) ||
    (marker === MARKER.app2 && startsWith(content, 'ICC_PROFILE')) ||
    (marker === MARKER.app14 && startsWith(content, 'Adobe'));
  return isMetadata && !affectsColours ? undefined : content;
}

/** Inside the compressed data, 0xff is always followed by zero or a restart marker. */
const END_OF_SCAN = /\xff[^\0\xd0-\xd7]/;
const WINDOW = 4096;

/** Searches as text, which is fast even if the data has millions of 0xff bytes. */
function findEndOfScan(jpeg: Buffer, from: number): number {
  for (let at = from; at < jpeg.length; at += WINDOW) {
    const found = readTextAt(jpeg, at, WINDOW + 1).search(END_OF_SCAN);
    if (found >= 0) return at + found;
  }
  return jpeg.length;
}

/** No real picture has this many segments or chunks, and walking through millions would stall the service. */
const MAX_PARTS = 50_000;

function cleanJpeg(jpeg: Buffer): Buffer | undefined {
  const parts = [jpeg.subarray(0, 2)];
  let at = 2;
  for (let n = 0; n < MAX_PARTS && jpeg[at] === 0xff; n += 1) {
    const marker = jpeg[at + 1] ?? 0;
    if (marker === MARKER.end) return Buffer.concat([...parts, jpeg.subarray(at, at + 2)]);
    if (marker === MARKER.fill) {
      at += 1;
      continue;
    }
    if (at + 4 > jpeg.length) return undefined;
    const end = at + 2 + jpeg.readUInt16BE(at + 2);
    const kept = cleanSegment(marker, jpeg.subarray(at + 4, end));
    if (kept) parts.push(buildJpegSegment(marker, kept));
    at = marker === MARKER.scan ? findEndOfScan(jpeg, end) : end;
    parts.push(jpeg.subarray(end, at));
  }
  return undefined;
}

const PNG_DRAWING = new Set('IHDR PLTE IDAT IEND tRNS gAMA cHRM sRGB iCCP cICP sBIT acTL fcTL fdAT'.split(' '));

function buildPngChunk(name: string, content: Buffer): Buffer {
  const chunk = Buffer.concat([Buffer.alloc(4), Buffer.from(name), content, Buffer.alloc(4)]);
  chunk.writeUInt32BE(content.length);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}

function cleanPng(png: Buffer): Buffer | undefined {
  const parts = [png.subarray(0, 8)];
  for (let n = 0, at = 8; n < MAX_PARTS && at + 12 <= png.length; n += 1) {
    const name = readTextAt(png, at + 4, 4);
    const chunk = png.subarray(at, at + 12 + png.readUInt32BE(at));
    if (PNG_DRAWING.has(name)) parts.push(chunk);
    if (name === 'eXIf') parts.push(buildPngChunk(name, exifWithOrientationOnly(chunk.subarray(8, -4))));
    if (name === 'IEND') return Buffer.concat(parts);
    at += chunk.length;
  }
  return undefined;
}

const WEBP_DRAWING = new Set(['VP8 ', 'VP8L', 'VP8X', 'ALPH', 'ICCP', 'ANIM', 'ANMF']);
const HAS_XMP = 0b100;

function buildRiffChunk(name: string, content: Buffer): Buffer {
  const chunk = Buffer.concat([Buffer.from(name), Buffer.alloc(4), content, Buffer.alloc(content.length % 2)]);
  chunk.writeUInt32LE(content.length, 4);
  return chunk;
}

function cleanWebp(file: Buffer): Buffer | undefined {
  const webp = file.subarray(0, 8 + file.readUInt32LE(4));
  const parts: Buffer[] = [Buffer.from('WEBP')];
  for (let n = 0, at = 12; at + 8 <= webp.length; n += 1) {
    const name = readTextAt(webp, at, 4);
    const size = webp.readUInt32LE(at + 4);
    const stored = webp.subarray(at + 8, at + 8 + size);
    const content = name === 'VP8X' ? Buffer.from(stored) : stored;
    if (content.length < size || n === MAX_PARTS) return undefined;
    if (name === 'VP8X') content[0] = (content[0] ?? 0) & ~HAS_XMP;
    if (WEBP_DRAWING.has(name)) parts.push(buildRiffChunk(name, content));
    if (name === 'EXIF') parts.push(buildRiffChunk(name, exifWithOrientationOnly(content)));
    at += 8 + size + (size % 2);
  }
  return buildRiffChunk('RIFF', Buffer.concat(parts));
}

const toPicture = (type: string, bytes: Buffer | undefined): Picture | undefined => bytes && { type, bytes };

/**
 * Detects the format from the content, not the declared media type. Returns undefined unless the file is an intact
 * JPEG, PNG or WebP.
 */
export function stripPictureMetadata(file: Buffer): Picture | undefined {
  if (startsWith(file, '\xff\xd8')) return toPicture('image/jpeg', cleanJpeg(file));
  if (startsWith(file, '\x89PNG\r\n\x1a\n')) return toPicture('image/png', cleanPng(file));
  if (startsWith(file, 'RIFF') && readTextAt(file, 8, 4) === 'WEBP') return toPicture('image/webp', cleanWebp(file));
  return undefined;
}
