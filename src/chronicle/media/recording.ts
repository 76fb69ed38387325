// Detects sound and film formats from their content. Nothing is transcoded.
import type { PreparedFile } from './media.events.ts';
import { prepareMp4 } from './mp4.ts';
import { mediaRejections as rejections } from './rejections.ts';

const HEIC_BRANDS = /^(hei[cxms]|hev[cx]|m[is]f1)$/;

/**
 * @returns undefined unless the file is a supported sound or film
 * @throws Rejection HeicNotSupported, MediumNotSupported, RouteNotRemovable
 */
export function prepareRecording(bytes: Buffer): PreparedFile | undefined {
  const head = bytes.toString('latin1', 0, 4096);
  const asSoundFile = (mediaType: string): PreparedFile => ({ kind: 'sound', mediaType, bytes });
  if (head.startsWith('ftyp', 4)) {
    if (HEIC_BRANDS.test(head.slice(8, 12))) throw rejections.HeicNotSupported();
    return prepareMp4(bytes);
  }
  if (head.startsWith('\x1a\x45\xdf\xa3') && head.includes('webm')) {
    // Phones write neither, but a converted film keeps a drone's subtitles and a phone's tag.
    if (/D_WEBVTT|S_TEXT/.test(head) || bytes.includes('LOCATION')) throw rejections.RouteNotRemovable();
    return /V_(VP[89]|AV1|MPEG)/.test(head)
      ? { kind: 'film', mediaType: 'video/webm', bytes }
      : asSoundFile('audio/webm');
  }
  if (head.startsWith('OggS')) return asSoundFile('audio/ogg');
  if (head.startsWith('RIFF') && head.startsWith('WAVE', 8)) return asSoundFile('audio/wav');
  // An MP3 file starts with an ID3 tag or a layer III frame header.
  return head.startsWith('ID3') || /^\xff[\xe2\xe3\xf2\xf3\xfa\xfb]/.test(head) ? asSoundFile('audio/mpeg') : undefined;
}
