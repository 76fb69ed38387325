// Reads an upload into memory, up to a limit.
import type { Readable } from 'node:stream';
import type { Details, Rejection } from '#kernel';

export interface UploadLimit {
  readonly bytes: number;
  readonly tooLarge: (details: Details) => Rejection;
  readonly incomplete: () => Rejection;
}

/** A file up to this size gets a small buffer. */
const SMALL = 256 * 1024;

export async function readUploadBytes(content: Readable, limit: UploadLimit): Promise<Buffer> {
  // Collecting the pieces and joining them would take twice the memory. The unwritten part of a buffer takes none.
  let file = Buffer.alloc(SMALL);
  let bytes = 0;
  try {
    for await (const piece of content as AsyncIterable<Buffer>) {
      if (bytes + piece.length > file.length && file.length < limit.bytes) {
        const start = file;
        file = Buffer.alloc(limit.bytes);
        start.copy(file);
      }
      if (bytes + piece.length <= limit.bytes) file.set(piece, bytes);
      bytes += piece.length;
    }
  } catch {
    throw limit.incomplete();
  }
  if (bytes > limit.bytes) throw limit.tooLarge({ bytes: limit.bytes });
  return file.subarray(0, bytes);
}
