// What to keep of an MP4 or QuickTime file: the boxes that a player needs, and the samples of picture and sound. That
// leaves out a phone's tags, an action camera's track of sensors, and the blocks that a dashcam puts between frames.
import { FilmNotCleanable, MAX_FILM_PARTS, readHeld } from './film-parts.ts';
import type { FilmPart, FilmPlan, FilmSource } from './film-parts.ts';
import { listBoxes, LONG_HEADER, markAsFree, MAX_BOXES, parseBoxes, parseBoxHeader } from './mp4-boxes.ts';
import { Fragments, isPictureOrSound, listPictureSettings, listSamples, listTracks } from './mp4-tracks.ts';

/** The boxes to keep within each box. Those that have no line here are kept whole. */
const NEEDED: Readonly<Record<string, readonly string[]>> = {
  moov: ['mvhd', 'trak', 'mvex'],
  mvex: ['mehd', 'trex'],
  trak: ['tkhd', 'tapt', 'edts', 'mdia'],
  edts: ['elst'],
  mdia: ['mdhd', 'hdlr', 'minf'],
  minf: ['vmhd', 'smhd', 'hdlr', 'dinf', 'stbl'],
  stbl: ['stsd', 'stts', 'ctts', 'cslg', 'stss', 'stps', 'stsc', 'stsz', 'stco', 'co64', 'sdtp', 'sbgp', 'sgpd'],
  moof: ['mfhd', 'traf'],
  traf: ['tfhd', 'tfdt', 'trun', 'sdtp', 'sbgp', 'sgpd'],
};
/** How to decode a picture, its colours, and its shape. */
const PICTURE_SETTINGS = [
  'avcC hvcC lhvC av1C vpcC d263 dvcC dvvC',
  'colr gama mdcv clli amve',
  'pasp clap fiel st3d sv3d vexu hfov',
].flatMap((names) => names.split(' '));
/** The file's type, and the indexes of its fragments. */
const KEPT_WHOLE = ['ftyp', 'styp', 'sidx', 'mfra'];

function blankAllBut(bytes: Buffer, needed: readonly string[]): void {
  let end = 0;
  for (const { name, whole, content } of parseBoxes(bytes)) {
    end += whole.length;
    if (!needed.includes(name) || (name === 'trak' && !isPictureOrSound(content))) {
      markAsFree(whole);
      content.fill(0);
    } else if (NEEDED[name]) blankAllBut(content, NEEDED[name]);
  }
  bytes.fill(0, end);
}

function cleanMovie(movie: Buffer): void {
  for (const settings of listBoxes(movie, 'trak').flatMap(listPictureSettings)) blankAllBut(settings, PICTURE_SETTINGS);
  blankAllBut(movie, NEEDED['moov'] ?? []);
}

const cleanFragment = (fragment: Buffer): void => blankAllBut(fragment, NEEDED['moof'] ?? []);

interface TopBox {
  readonly name: string;
  readonly start: number;
  readonly contentStart: number;
  readonly end: number;
}

/** Stops at the first thing that is no box, such as the trailer that some cameras add. */
async function listTopBoxes(source: FilmSource): Promise<TopBox[]> {
  const boxes: TopBox[] = [];
  for (let start = 0; boxes.length < MAX_BOXES;) {
    const box = parseBoxHeader(await source.read(start, LONG_HEADER), source.size - start);
    if (!box) return boxes;
    boxes.push({ name: box.name, start, contentStart: start + box.header, end: start + box.size });
    start += box.size;
  }
  throw new FilmNotCleanable('unknown');
}

/** @throws FilmNotCleanable */
export async function planMp4(source: FilmSource): Promise<FilmPlan> {
  const top = await listTopBoxes(source);
  const index = top.find(({ name }) => name === 'moov');
  if (!index) throw new FilmNotCleanable('damaged');
  /** Cleans a copy, so that a fault is found before the first byte is sent. */
  const readChecked = async ({ contentStart, end }: TopBox, clean: (content: Buffer) => void): Promise<Buffer> => {
    const content = await readHeld(source, contentStart, end);
    clean(Buffer.from(content));
    return content;
  };
  const movie = await readChecked(index, cleanMovie);
  const tracks = listTracks(movie);
  if (tracks.length === 0) throw new FilmNotCleanable('damaged');

  const parts: FilmPart[] = [];
  const boxesEnd = top.at(-1)?.end ?? 0;
  const keepSamples = (samples: Iterable<FilmPart>): void => {
    for (const sample of samples) {
      if (sample.start < 0 || sample.end > boxesEnd) throw new FilmNotCleanable('damaged');
      if (parts.push(sample) > MAX_FILM_PARTS) throw new FilmNotCleanable('unknown');
    }
  };
  for (const track of tracks) keepSamples(listSamples(track));
  let fragments: Fragments | undefined;
  for (const box of top) {
    const { name, start, contentStart, end } = box;
    const header = { start, end: contentStart };
    if (box === index) parts.push(header, { start: contentStart, end, clean: cleanMovie });
    else if (name === 'moof') {
      parts.push(header, { start: contentStart, end, clean: cleanFragment });
      fragments ??= new Fragments(movie, tracks);
      keepSamples(fragments.listSamples(await readChecked(box, cleanFragment), start));
    } else if (KEPT_WHOLE.includes(name)) parts.push({ start, end });
    else parts.push(name === 'mdat' ? header : { ...header, clean: markAsFree });
  }
  // A trailer becomes padding that runs to the end.
  if (boxesEnd + 8 <= source.size)
    parts.push({ start: boxesEnd, end: boxesEnd + 8, clean: (header) => markAsFree(header.fill(0)) });

  if (!tracks.some(({ isPicture }) => isPicture)) return { kind: 'sound', mediaType: 'audio/mp4', parts };
  const isQuickTime = top[0]?.name !== 'ftyp' || (await source.read(8, 4)).toString('latin1') === 'qt  ';
  return { kind: 'film', mediaType: isQuickTime ? 'video/quicktime' : 'video/mp4', parts };
}
