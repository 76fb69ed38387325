// Reads an upload into memory, up to a limit.
import type { Readable } from 'node:stream';
import type { Details, Rejection } from '#kernel';

export interface UploadLimit {
  readonly bytes: number;
  readonly tooLarge: (details: Details) => Rejection;
  readonly incomplete: () => Rejection;
}

export async function readUploadBytes(content: Readable, limit: UploadLimit): Promise<Buffer> {
  const pieces: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const piece of content as AsyncIterable<Buffer>) {
      bytes += piece.length;
      if (bytes <= limit.bytes) pieces.push(piece);
    }
  } catch {
    throw limit.incomplete();
  }
  if (bytes > limit.bytes) throw limit.tooLarge({ bytes: limit.bytes });
  return Buffer.concat(pieces);
}
