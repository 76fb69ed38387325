// Detects sound and film formats from their content. Nothing is transcoded.
import { cleanFilmInPlace, FilmNotCleanable, planFilm } from '#community';
import type { PreparedFile } from './media.events.ts';
import { mediaRejections as rejections } from './rejections.ts';

const HEIC = /^....ftyp(hei[cxms]|hev[cx]|m[is]f1)/s;

function refuseUncleanable(error: unknown): never {
  if (!(error instanceof FilmNotCleanable)) throw error;
  throw error.why === 'unknown' ? rejections.RouteNotRemovable() : rejections.MediumNotSupported();
}

/**
 * Works in place.
 * @returns undefined unless the file is a supported sound or film
 * @throws Rejection HeicNotSupported, MediumNotSupported, RouteNotRemovable
 */
export async function prepareRecording(bytes: Buffer): Promise<PreparedFile | undefined> {
  const head = bytes.toString('latin1', 0, 64);
  if (HEIC.test(head)) throw rejections.HeicNotSupported();
  // Not every browser plays Matroska, of which WebM is a part.
  if (head.startsWith('\x1a\x45\xdf\xa3') && !head.includes('webm')) return undefined;
  const read = (at: number, length: number) => Promise.resolve(bytes.subarray(at, at + length));
  const plan = await planFilm({ size: bytes.length, read }).catch(refuseUncleanable);
  if (plan) {
    cleanFilmInPlace(bytes, plan.parts);
    return { kind: plan.kind, mediaType: plan.mediaType, bytes };
  }
  const asSoundFile = (mediaType: string): PreparedFile => ({ kind: 'sound', mediaType, bytes });
  if (head.startsWith('OggS')) return asSoundFile('audio/ogg');
  if (head.startsWith('RIFF') && head.startsWith('WAVE', 8)) return asSoundFile('audio/wav');
  // An MP3 file starts with an ID3 tag or a layer III frame header.
  return head.startsWith('ID3') || /^\xff[\xe2\xe3\xf2\xf3\xfa\xfb]/.test(head) ? asSoundFile('audio/mpeg') : undefined;
}
