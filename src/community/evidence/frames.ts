// An H.264 or H.265 frame is a row of units. Camcorders, drones and cars write their position into units beside those
// of the picture.

interface Codec {
  /** The length of a unit's header, in bytes. */
  readonly header: number;
  /** Whether a unit that starts with this byte is a picture, or has the parameters for decoding one. */
  readonly isNeeded: (first: number) => boolean;
}

const NEEDED_IN_H264 = new Set([1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 13, 14, 15, 19, 20, 21]);
const LAST_NEEDED_IN_H265 = 37;
const DOLBY_VISION = 62;

export const H264: Codec = { header: 1, isNeeded: (first) => NEEDED_IN_H264.has(first & 0x1f) };
export const H265: Codec = {
  header: 2,
  isNeeded: (first) => first >> 1 <= LAST_NEEDED_IN_H265 || first >> 1 === DOLBY_VISION,
};

/** A unit of this many bytes has no room for a position, but may tell a player where it can start. */
const HARMLESS = 8;
const FILLER = 3;

/** Overwrites a unit's content with a filler message (SEI type 3), because strict decoders stop at plain zeros. */
function overwriteWithFiller(content: Buffer): void {
  // The message's size is written as a run of 0xff and a remainder, which cannot add up to every length.
  if ((content.length - 3) % 256 === 255) {
    content.set([FILLER, 0]);
    return overwriteWithFiller(content.subarray(2));
  }
  const room = content.length - 3;
  content.fill(0xff);
  content[0] = FILLER;
  content[1 + Math.floor(room / 256)] = room % 256;
  content[content.length - 1] = 0x80;
}

/** @param prefix how many bytes give the length of each unit */
export function cleanFrame(frame: Buffer, { header, isNeeded }: Codec, prefix: number): void {
  let at = 0;
  while (at + prefix < frame.length) {
    const start = at + prefix;
    const end = start + frame.readUIntBE(at, prefix);
    if (end > frame.length) break;
    if (end - start > HARMLESS && !isNeeded(frame.readUInt8(start)))
      overwriteWithFiller(frame.subarray(start + header, end));
    at = end;
  }
  frame.fill(0, at);
}
