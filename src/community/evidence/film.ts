// Finds out what to keep of a film or a sound recording, without reading it whole.
import { FilmNotCleanable, MAX_HELD_BYTES, type FilmPlan, type FilmSource } from './film-parts.ts';
import { detectCameraFormat, SIGNATURE_BYTES } from './formats.ts';
import { planMp4 } from './mp4.ts';
import { planWebm } from './webm.ts';

const READ_AHEAD = 64 * 1024;

/** Headers often lie close together, and each would otherwise cost a read from the disk. */
function readingAhead(source: FilmSource): FilmSource {
  let from = 0;
  let held: Buffer = Buffer.alloc(0);
  return {
    size: source.size,
    async read(at, length) {
      if (at < from || at + length > from + held.length) {
        held = await source.read(at, Math.max(length, READ_AHEAD));
        from = at;
      }
      return held.subarray(at - from, at - from + length);
    },
  };
}

/**
 * @returns undefined if the file is in no format of a camera, and so needs no cleaning
 * @throws FilmNotCleanable
 */
export async function planFilm(file: FilmSource): Promise<FilmPlan | undefined> {
  const source = readingAhead(file);
  const format = detectCameraFormat(await source.read(0, SIGNATURE_BYTES));
  if (format === undefined) return undefined;
  if (format === 'photo' || format === 'tiff') throw new FilmNotCleanable('damaged');
  if (format === 'other') throw new FilmNotCleanable('unknown');
  const plan = await (format === 'mp4' ? planMp4(source) : planWebm(source));
  const parts = plan.parts.filter(({ start, end }) => end > start).toSorted((a, b) => a.start - b.start);
  if (parts.some(({ end }, index) => end > (parts[index + 1]?.start ?? source.size)))
    throw new FilmNotCleanable('damaged');
  if (parts.some(({ start, end, clean }) => clean && end - start > MAX_HELD_BYTES))
    throw new FilmNotCleanable('unknown');
  return { ...plan, parts };
}
