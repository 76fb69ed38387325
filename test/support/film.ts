// Outlines of films, as small as their containers allow. They do not play.

type Content = string | Buffer;

export const bytesOf = (...parts: readonly Content[]): Buffer =>
  Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));

export const numbers = (...values: readonly number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer).swap32();

/** A box of an MP4 file. */
export function box(name: string, ...content: readonly Content[]): Buffer {
  const bytes = bytesOf(name, ...content);
  return bytesOf(numbers(bytes.length + 4), bytes);
}

export const codecs = (codec: Buffer): Buffer => box('stsd', numbers(0, 1), codec);

/** The tables of samples that each lie in a chunk of their own. */
export const samplesAt = (...samples: readonly (readonly [offset: number, size: number])[]): Buffer =>
  bytesOf(
    box('stsz', numbers(0, 0, samples.length, ...samples.map(([, size]) => size))),
    box('stsc', numbers(0, 1, 1, 1, 1)),
    box('stco', numbers(0, samples.length, ...samples.map(([offset]) => offset))),
  );

export const track = (handler: string, tables: Buffer, ...more: readonly Buffer[]): Buffer =>
  box('trak', box('mdia', box('hdlr', Buffer.alloc(8), handler), box('minf', box('stbl', tables))), ...more);

/** Where the content of `mdat` starts in a film of `mp4`. */
export const DATA = 20;

export const mp4 = (data: Content, movie: Buffer, ...more: readonly Content[]): Buffer =>
  bytesOf(box('ftyp', 'mp42'), box('mdat', data), box('moov', movie), ...more);

/** A phone's film of one frame. */
export const filmAt = (position: string, frame: Content): Buffer =>
  mp4(frame, bytesOf(track('vide', samplesAt([DATA, frame.length])), box('udta', box('\xa9xyz', position))));

/** An element of a WebM file, with less than 127 bytes of content. */
export function element(id: string, ...content: readonly Content[]): Buffer {
  const bytes = bytesOf(...content);
  return bytesOf(Buffer.from(id, 'hex'), Buffer.of(0x80 + bytes.length), bytes);
}

/** As a browser records it, which does not know the size of the whole. */
export const webm = (trackCodecs: readonly string[], ...more: readonly Content[]): Buffer =>
  bytesOf(
    element('1a45dfa3', element('4282', 'webm')),
    '\x18\x53\x80\x67\xff',
    element('1654ae6b', ...trackCodecs.map((codec) => element('ae', element('86', codec)))),
    ...more,
  );
