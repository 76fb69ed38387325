// Reads an upload into memory, up to a limit.
import type { Readable } from 'node:stream';
import type { Details, Rejection } from '#kernel';
import { freeBuffer } from './free-buffer.ts';

export interface UploadLimit {
  readonly bytes: number;
  readonly tooLarge: (details: Details) => Rejection;
  readonly incomplete: () => Rejection;
}

/** The buffer grows in place, because collecting the chunks and joining them would take twice the memory. */
export async function readUploadBytes(content: Readable, limit: UploadLimit): Promise<Buffer<ArrayBuffer>> {
  const memory = new ArrayBuffer(0, { maxByteLength: limit.bytes });
  let size = 0;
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
    memory.resize(0);
    throw limit.incomplete();
  }
  if (size <= limit.bytes) return Buffer.from(memory, 0, size);
  memory.resize(0);
  throw limit.tooLarge({ bytes: limit.bytes });
}

/**
 * Passes a whole upload to `use`, which must not keep it, and frees it afterwards. Left to the garbage collector,
 * several large files would pile up.
 */
export async function withUploadBytes<R>(
  content: Readable,
  limit: UploadLimit,
  use: (file: Buffer) => Promise<R>,
): Promise<R> {
  const file = await readUploadBytes(content, limit);
  try {
    return await use(file);
  } finally {
    file.buffer.resize(0);
  }
}
