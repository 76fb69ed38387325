// What to keep of a WebM or Matroska file. A film that was converted to it has the camera's position in its tags, and a
// drone's route in subtitles.
import { FilmNotCleanable, MAX_FILM_PARTS, readHeld } from './film-parts.ts';
import type { FilmPart, FilmPlan, FilmSource } from './film-parts.ts';

const ID = { segment: '18538067', cluster: '1f43b675', tracks: '1654ae6b', track: 'ae', codec: '86' };
/** The header, the index, the duration, the tracks, the cue points, a cluster, and a cluster's time and blocks. */
const NEEDED = new Set(['1a45dfa3', '114d9b74', '1549a966', ID.tracks, '1c53bb6b', ID.cluster, 'e7', 'a3', 'a0']);
/** Any sound, and the codecs of WebM, whose frames no camera is known to write a position into. */
const PLAIN_CODECS = /^(A_|V_(VP[89]|AV1))/;

const LONGEST_HEADER = 12;
/** The id of padding, and a size in eight bytes. Anything shorter has no room for a position. */
const PADDING_HEADER = 9;

/** A number's first byte says how many bytes it has. */
const measureNumber = (first = 0): number => Math.clz32(first) - 23;

/** `size` is undefined while a recorder did not know it yet. @returns undefined unless the bytes start an element */
function parseHeader(bytes: Buffer) {
  const idLength = measureNumber(bytes[0]);
  const sizeLength = measureNumber(bytes[idLength]);
  const header = idLength + sizeLength;
  if (idLength > 4 || sizeLength > 8 || header > bytes.length) return undefined;
  const marker = 1n << BigInt(7 * sizeLength);
  const size = BigInt(`0x${bytes.toString('hex', idLength, header)}`) - marker;
  return { id: bytes.toString('hex', 0, idLength), header, size: size === marker - 1n ? undefined : Number(size) };
}

/** The content of each element with this id. @throws FilmNotCleanable */
function listElements(bytes: Buffer, id: string): Buffer[] {
  const found: Buffer[] = [];
  for (let rest = bytes, count = 0; rest.length > 0; count += 1) {
    const element = parseHeader(rest);
    if (element?.size === undefined || count === 100) throw new FilmNotCleanable('damaged');
    if (element.id === id) found.push(rest.subarray(element.header, element.header + element.size));
    rest = rest.subarray(element.header + element.size);
  }
  return found;
}

const listCodecs = (tracks: Buffer): string[] =>
  listElements(tracks, ID.track).map((track) => listElements(track, ID.codec)[0]?.toString('latin1') ?? '');

const toPadding = (start: number, end: number): FilmPart => ({
  start,
  end: start + PADDING_HEADER,
  clean(header) {
    header.set([0xec, 1, 0]);
    header.writeUIntBE(end - start - PADDING_HEADER, 3, 6);
  },
});

/** @throws FilmNotCleanable */
export async function planWebm(source: FilmSource): Promise<FilmPlan> {
  const parts: FilmPart[] = [];
  let codecs: readonly string[] | undefined;
  for (let start = 0, limit = source.size; start < limit;) {
    const element = parseHeader(await source.read(start, LONGEST_HEADER));
    if (!element) break;
    const { id, header, size } = element;
    const isEntered = id === ID.segment || (id === ID.cluster && size === undefined);
    const end = start + header + (isEntered ? 0 : (size ?? Infinity));
    if (end > limit || parts.length === MAX_FILM_PARTS) throw new FilmNotCleanable('damaged');
    if (id === ID.segment) limit = Math.min(limit, end + (size ?? Infinity));
    if (id === ID.tracks) {
      if (codecs) throw new FilmNotCleanable('unknown');
      codecs = listCodecs(await readHeld(source, start + header, end));
    }
    const isKept = isEntered || NEEDED.has(id) || end - start < PADDING_HEADER;
    parts.push(isKept ? { start, end } : toPadding(start, end));
    start = end;
  }
  if (!codecs?.length) throw new FilmNotCleanable('damaged');
  if (!codecs.every((codec) => PLAIN_CODECS.test(codec))) throw new FilmNotCleanable('unknown');
  return codecs.some((codec) => codec.startsWith('V_'))
    ? { kind: 'film', mediaType: 'video/webm', parts }
    : { kind: 'sound', mediaType: 'audio/webm', parts };
}
