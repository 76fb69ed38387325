// Cameras keep a position in too many places to list. So a film is cleaned by listing what a player needs, and blanking
// every other byte. Nothing moves, so the film keeps its length and its indexes stay valid.
import { Readable } from 'node:stream';
import type { ByteRange } from '#runtime';

/** Bytes to keep. `end` is the offset after the last one. */
export interface FilmPart {
  readonly start: number;
  readonly end: number;
  /** Blanks what is not needed within the part, in place. */
  readonly clean?: ((bytes: Buffer) => void) | undefined;
}

export interface FilmPlan {
  readonly kind: 'film' | 'sound';
  readonly mediaType: string;
  /** In the order of the file. They do not overlap. */
  readonly parts: readonly FilmPart[];
}

export interface FilmSource {
  readonly size: number;
  /** Gives fewer bytes at the end of the file. */
  read(at: number, length: number): Promise<Buffer>;
}

export class FilmNotCleanable extends Error {
  /** `unknown` means that the film has something in which we would not find a position. */
  readonly why: 'damaged' | 'unknown';

  constructor(why: 'damaged' | 'unknown') {
    super(`the film cannot be cleaned: ${why}`);
    this.name = 'FilmNotCleanable';
    this.why = why;
  }
}

/** Enough for about two hours. Listing millions would stall the service. */
export const MAX_FILM_PARTS = 500_000;
/** An index or a frame is held in memory whole. */
export const MAX_HELD_BYTES = 32 * 1024 * 1024;

/** @throws FilmNotCleanable if the bytes are missing or too few */
export function readNumber(bytes: Buffer | undefined, at: number, length = 4): number {
  if (!bytes || at + length > bytes.length) throw new FilmNotCleanable('damaged');
  return bytes.readUIntBE(at, length);
}

/** @throws FilmNotCleanable */
export function readHeld(source: FilmSource, start: number, end: number): Promise<Buffer> {
  if (end - start > MAX_HELD_BYTES) throw new FilmNotCleanable('unknown');
  return source.read(start, end - start);
}

/**
 * Cleans a whole film, or a stretch of one that cuts through no part with a `clean`.
 * @param offset where in the file the bytes start
 */
export function cleanFilmInPlace(bytes: Buffer, parts: readonly FilmPart[], offset = 0): void {
  let at = 0;
  for (const { start, end, clean } of parts) {
    if (start - offset >= bytes.length) break;
    if (start - offset > at) bytes.fill(0, at, start - offset);
    at = Math.min(end - offset, bytes.length);
    clean?.(bytes.subarray(start - offset, at));
  }
  bytes.fill(0, at);
}

/** Where to start reading in order to clean the byte at an offset. */
export const findCleaningStart = (parts: readonly FilmPart[], at: number): number =>
  parts.find(({ start, end }) => start <= at && at < end)?.start ?? at;

async function* cleanChunks(content: AsyncIterable<Buffer>, parts: readonly FilmPart[], range: ByteRange) {
  let from = findCleaningStart(parts, range.start);
  let received = from;
  let held: Buffer[] = [];
  const findUnfinished = (first: number): number => {
    let index = first;
    while ((parts[index]?.end ?? Infinity) <= received) index += 1;
    return index;
  };
  let next = findUnfinished(0);
  for await (const chunk of content) {
    held.push(chunk);
    received += chunk.length;
    const last = findUnfinished(next);
    const unfinished = parts[last];
    const to = unfinished?.clean ? Math.min(unfinished.start, received) : received;
    if (to === from) continue;
    const bytes = Buffer.concat(held);
    const ready = bytes.subarray(0, to - from);
    cleanFilmInPlace(ready, parts.slice(next, last + 1), from);
    if (to > range.start) yield ready.subarray(Math.max(0, range.start - from), range.end + 1 - from);
    if (to > range.end) return;
    held = [bytes.subarray(ready.length)];
    from = to;
    next = last;
  }
}

/**
 * Cleans a film as it is read.
 * @param content the file's bytes, from `findCleaningStart` of the range on
 */
export const cleanFilmStream = (
  content: Readable,
  parts: readonly FilmPart[],
  range: ByteRange = { start: 0, end: Infinity },
): Readable =>
  Readable.from(cleanChunks(content, parts, range), { objectMode: false }).once('close', () => content.destroy());
