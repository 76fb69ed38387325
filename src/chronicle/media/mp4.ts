// Blanks the parts of an MP4 or MOV file where phones store their location, and drones and action cameras their route.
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

/** The handlers of the tracks that hold pictures or sound. `auxv` is a picture's depth or transparency. */
const SHOWN_TRACKS = new Set(['vide', 'auxv', 'soun']);

const findContent = (boxes: readonly Box[], name: string) => boxes.find((box) => box.name === name)?.content;

/** @throws Rejection MediumNotSupported if the track lacks the table, or the table is too short */
function readNumber(table: Buffer | undefined, at: number, length = 4): number {
  if (!table || at + length > table.length) throw rejections.MediumNotSupported();
  return table.readUIntBE(at, length);
}

/** Where in the file a track's samples lie. They are stored in chunks, and a run of chunks has equally many. */
function* listChunks(media: readonly Box[]): Generator<readonly [start: number, end: number]> {
  const tables = childBoxes(childBoxes(media, 'minf'), 'stbl');
  const [sizes, runs, short, long] = ['stsz', 'stsc', 'stco', 'co64'].map((name) => findContent(tables, name));
  for (let chunk = 0, run = 0, sample = 0; chunk < readNumber(long ?? short, 4); chunk += 1) {
    if (run + 1 < readNumber(runs, 4) && readNumber(runs, 20 + run * 12) === chunk + 1) run += 1;
    const samples = readNumber(runs, 12 + run * 12);
    const start = long ? readNumber(long, 10 + chunk * 8, 6) : readNumber(short, 8 + chunk * 4);
    let end = start + samples * readNumber(sizes, 4);
    // Without a size for all samples, each has its own.
    if (end === start)
      for (const last = sample + samples; sample < last; sample += 1) end += readNumber(sizes, 12 + sample * 4);
    yield [start, end];
  }
}

/**
 * Works in place. Every box keeps its size, so the offsets of the frames stay valid.
 * @returns undefined if the file has neither pictures nor sound
 * @throws Rejection MediumNotSupported, RouteNotRemovable
 */
export function prepareMp4(bytes: Buffer): PreparedFile | undefined {
  const top = parseBoxes(bytes);
  const movie = childBoxes(top, 'moov');
  const handlers = new Set<string>();
  let blanked = 0;
  for (const track of movie.filter(({ name }) => name === 'trak')) {
    const media = childBoxes(parseBoxes(track.content), 'mdia');
    const handler = findContent(media, 'hdlr')?.toString('latin1', 8, 12) ?? '';
    handlers.add(handler);
    if (SHOWN_TRACKS.has(handler)) continue;
    // A film in fragments keeps its samples where the track's tables do not say.
    if (findContent(top, 'moof')) throw rejections.RouteNotRemovable();
    for (const [start, end] of listChunks(media)) {
      blanked += end - start;
      if (Math.max(end, blanked) > bytes.length) throw rejections.MediumNotSupported();
      bytes.fill(0, start, end);
    }
  }
  for (const { name, whole, content } of [...top, ...movie, ...childBoxes(movie, 'trak')]) {
    if (!METADATA_BOXES.has(name)) continue;
    whole.write('free', 4, 'latin1');
    content.fill(0);
  }
  const isQuickTime = readLatin1At(bytes, 8, 4) === 'qt  ';
  if (handlers.has('vide')) return { kind: 'film', mediaType: isQuickTime ? 'video/quicktime' : 'video/mp4', bytes };
  return handlers.has('soun') ? { kind: 'sound', mediaType: 'audio/mp4', bytes } : undefined;
}
