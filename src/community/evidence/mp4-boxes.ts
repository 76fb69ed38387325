// Reads the boxes that an MP4 or QuickTime file is made of.
import { FilmNotCleanable } from './film-parts.ts';

export interface Box {
  readonly name: string;
  readonly whole: Buffer;
  readonly content: Buffer;
}

/** No real file has this many boxes at one level, and walking through millions would stall the service. */
export const MAX_BOXES = 20_000;
export const LONG_HEADER = 16;

/**
 * @param room how many bytes are left for the box
 * @returns undefined unless the bytes start a box that fits
 */
export function parseBoxHeader(bytes: Buffer, room: number) {
  if (bytes.length < 8) return undefined;
  const stated = bytes.readUInt32BE(0);
  const isLong = stated === 1 && bytes.length >= LONG_HEADER;
  const header = isLong ? LONG_HEADER : 8;
  // A size of zero means that the box runs to the end.
  const size = isLong ? Number(bytes.readBigUInt64BE(8)) : stated || room;
  return size < header || size > room ? undefined : { name: bytes.toString('latin1', 4, 8), header, size };
}

/** Stops at the first thing that is no box. @throws FilmNotCleanable */
export function parseBoxes(bytes: Buffer = Buffer.alloc(0)): Box[] {
  const boxes: Box[] = [];
  for (let rest = bytes; boxes.length < MAX_BOXES;) {
    const box = parseBoxHeader(rest, rest.length);
    if (!box) return boxes;
    boxes.push({ name: box.name, whole: rest.subarray(0, box.size), content: rest.subarray(box.header, box.size) });
    rest = rest.subarray(box.size);
  }
  throw new FilmNotCleanable('damaged');
}

/** The content of each box of this name. */
export const listBoxes = (bytes: Buffer | undefined, name: string): Buffer[] =>
  parseBoxes(bytes).flatMap((box) => (box.name === name ? [box.content] : []));

/** The content of the first box on a path of names. */
export const findBox = (bytes: Buffer | undefined, ...path: readonly string[]): Buffer | undefined =>
  path.reduce((outer, name) => listBoxes(outer, name)[0], bytes);

/** Turns a box into padding, given its header. */
export const markAsFree = (header: Buffer): void => void header.write('free', 4, 'latin1');
