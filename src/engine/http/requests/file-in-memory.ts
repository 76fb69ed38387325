// Holds an upload in memory for as long as it is needed, and no longer.
import type { Readable } from 'node:stream';
import type { Rejection } from '#kernel';
import { freeBuffer } from '#runtime';

interface FileLimit {
  readonly bytes: number;
  readonly tooLarge: () => Rejection;
  readonly incomplete: () => Rejection;
}

/**
 * Reads a whole file and passes it to `use`, which must not keep it. The buffer grows in place and is emptied
 * afterwards. Left to the garbage collector, several large files and their copies would pile up.
 */
export async function withFileInMemory<R>(
  content: Readable,
  limit: FileLimit,
  use: (file: Buffer) => Promise<R>,
): Promise<R> {
  const memory = new ArrayBuffer(0, { maxByteLength: limit.bytes });
  let size = 0;
  try {
    try {
      // Reads to the end even beyond the limit, because a browser shows the refusal only when it has sent everything.
      for await (const chunk of content as AsyncIterable<Buffer>) {
        size += chunk.length;
        if (size > limit.bytes) continue;
        memory.resize(size);
        new Uint8Array(memory).set(chunk, size - chunk.length);
        freeBuffer(chunk);
      }
    } catch {
      throw limit.incomplete();
    }
    if (size > limit.bytes) throw limit.tooLarge();
    return await use(Buffer.from(memory, 0, size));
  } finally {
    memory.resize(0);
  }
}
