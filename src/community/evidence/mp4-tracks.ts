// Finds where in an MP4 or QuickTime file the samples of its picture and sound lie.
import { FilmNotCleanable, readNumber, type FilmPart } from './film-parts.ts';
import { cleanFrame, H264, H265 } from './frames.ts';
import { findBox, listBoxes, parseBoxes, type Box } from './mp4-boxes.ts';

export interface Track {
  readonly isPicture: boolean;
  /** The content of its `trak` box. */
  readonly content: Buffer;
  readonly clean: FilmPart['clean'];
}

const findHandler = (track: Buffer) => findBox(track, 'mdia', 'hdlr')?.toString('latin1', 8, 12);
const findTables = (track: Buffer) => findBox(track, 'mdia', 'minf', 'stbl');

/** Other tracks hold subtitles, timecodes, a route or the readings of sensors. */
export const isPictureOrSound = (track: Buffer): boolean => ['vide', 'soun'].includes(findHandler(track) ?? '');

/** The boxes that say how a track is encoded, each named after its codec. */
const listCodecs = (track: Buffer): Box[] => parseBoxes(findBox(findTables(track), 'stsd')?.subarray(8));

/** The boxes within a picture's codec follow 78 bytes of fixed fields. */
export const listPictureSettings = (track: Buffer): Buffer[] =>
  findHandler(track) === 'vide' ? listCodecs(track).map(({ content }) => content.subarray(78)) : [];

/** AV1, VP8, VP9, H.263 and ProRes, whose frames no camera is known to write a position into. A JPEG frame can have one. */
const PLAIN_CODECS = /^(av01|vp0[89]|[sh]263|apc[hnso]|ap4[hx])$/;

/** @throws FilmNotCleanable */
function chooseFrameCleaner(track: Buffer): FilmPart['clean'] {
  if (listCodecs(track).every(({ name }) => PLAIN_CODECS.test(name))) return undefined;
  const [first, ...others] = listPictureSettings(track).map((settings) => {
    const h264 = findBox(settings, 'avcC');
    const h265 = findBox(settings, 'hvcC');
    if (h264) return { codec: H264, prefix: (readNumber(h264, 4, 1) & 3) + 1 };
    return h265 && { codec: H265, prefix: (readNumber(h265, 21, 1) & 3) + 1 };
  });
  if (!first || others.some((one) => one?.codec !== first.codec || one.prefix !== first.prefix))
    throw new FilmNotCleanable('unknown');
  return (frame) => cleanFrame(frame, first.codec, first.prefix);
}

/** @throws FilmNotCleanable */
export const listTracks = (movie: Buffer): Track[] =>
  listBoxes(movie, 'trak')
    .filter(isPictureOrSound)
    .map((content) => {
      const isPicture = findHandler(content) === 'vide';
      return { isPicture, content, clean: isPicture ? chooseFrameCleaner(content) : undefined };
    });

/** QuickTime gives uncompressed sound a sample size of 1, and leaves the real one to the codec's fields. */
function measureSoundSample(track: Buffer): number {
  const [codec] = listCodecs(track);
  const readField = (at: number, length: number): number => readNumber(codec?.content, at, length);
  const hasPacketSizes = readField(8, 2) === 1;
  if (hasPacketSizes) return readField(36, 4) / (readField(28, 4) || 1);
  const bits = /^[ua]law$/.test(codec?.name ?? '') ? 8 : readField(18, 2);
  return (readField(16, 2) * bits) / 8;
}

/** Samples are stored in chunks, and a run of chunks has equally many. @throws FilmNotCleanable */
export function* listSamples({ isPicture, content, clean }: Track): Generator<FilmPart> {
  const [sizes, runs, short, long] = ['stsz', 'stsc', 'stco', 'co64'].map((name) => findBox(findTables(content), name));
  const stated = readNumber(sizes, 4);
  const common = stated === 1 && !isPicture ? measureSoundSample(content) : stated;
  for (let chunk = 0, run = 0, sample = 0; chunk < readNumber(long ?? short, 4); chunk += 1) {
    if (run + 1 < readNumber(runs, 4) && readNumber(runs, 20 + run * 12) === chunk + 1) run += 1;
    const count = readNumber(runs, 12 + run * 12);
    let start = long ? readNumber(long, 10 + chunk * 8, 6) : readNumber(short, 8 + chunk * 4);
    if (stated > 0 && !clean) {
      yield { start, end: start + Math.ceil(count * common) };
      continue;
    }
    for (const last = sample + count; sample < last; sample += 1) {
      const end = start + (common || readNumber(sizes, 12 + sample * 4));
      yield { start, end, clean };
      start = end;
    }
  }
}

/** The flags that say which fields a fragment's header (`tfhd`) has. */
const HEADER = { base: 0x1, codec: 0x2, duration: 0x8, size: 0x10, startsAtFragment: 0x2_00_00 };
/** The same for a run of samples (`trun`). From `duration` on, each sample has the field. */
const RUN = { offset: 0x1, firstFlags: 0x4, duration: 0x1_00, size: 0x2_00, flags: 0x4_00, delay: 0x8_00 };

const hasFlag = (box: Buffer | undefined, flag: number): boolean => (readNumber(box, 0) & flag) !== 0;
const measureFields = (box: Buffer | undefined, ...flags: readonly number[]): number =>
  4 * flags.filter((flag) => hasFlag(box, flag)).length;

/** Browsers and some phones record in fragments, each of which lists its own samples. */
export class Fragments {
  private readonly tracks: ReadonlyMap<number, Track>;
  private readonly defaultSizes: ReadonlyMap<number, number>;

  /** @throws FilmNotCleanable */
  constructor(movie: Buffer, tracks: readonly Track[]) {
    const readId = (header: Buffer | undefined): number => readNumber(header, readNumber(header, 0, 1) === 1 ? 20 : 12);
    const defaults = listBoxes(findBox(movie, 'mvex'), 'trex');
    this.tracks = new Map(tracks.map((track) => [readId(findBox(track.content, 'tkhd')), track]));
    this.defaultSizes = new Map(defaults.map((box) => [readNumber(box, 4), readNumber(box, 16)]));
  }

  /**
   * @param offset where in the file the `moof` box starts
   * @throws FilmNotCleanable
   */
  *listSamples(fragment: Buffer, offset: number): Generator<FilmPart> {
    let start = offset;
    for (const ofTrack of listBoxes(fragment, 'traf')) {
      const header = findBox(ofTrack, 'tfhd');
      const id = readNumber(header, 4);
      const track = this.tracks.get(id);
      // Where the next track's samples lie can depend on this one, so it cannot be left out.
      if (!track) throw new FilmNotCleanable('unknown');
      const hasBase = hasFlag(header, HEADER.base);
      if (hasBase) start = readNumber(header, 10, 6);
      else if (hasFlag(header, HEADER.startsAtFragment)) start = offset;
      const base = start;
      const sizeAt = (hasBase ? 16 : 8) + measureFields(header, HEADER.codec, HEADER.duration);
      const common = hasFlag(header, HEADER.size) ? readNumber(header, sizeAt) : (this.defaultSizes.get(id) ?? 0);
      for (const run of listBoxes(ofTrack, 'trun')) {
        // The offset is signed.
        if (hasFlag(run, RUN.offset)) start = base + (readNumber(run, 8) | 0);
        const firstSizeAt = 8 + measureFields(run, RUN.offset, RUN.firstFlags, RUN.duration);
        const stride = measureFields(run, RUN.duration, RUN.size, RUN.flags, RUN.delay);
        for (let sample = 0; sample < readNumber(run, 4); sample += 1) {
          const end = start + (hasFlag(run, RUN.size) ? readNumber(run, firstSizeAt + sample * stride) : common);
          yield { start, end, clean: track.clean };
          start = end;
        }
      }
    }
  }
}
