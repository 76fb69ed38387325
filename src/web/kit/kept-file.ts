// Passes an uploaded file on to the next step in a hidden form field, so that the user picks it only once and the
// server stores nothing.
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import type { FileContent } from '#http';
import { readUploadBytes, type UploadLimit } from '#runtime';

const pack = promisify(gzip);
const unpack = promisify(gunzip);

export const encodeCarriedFile = async (bytes: Buffer): Promise<string> => (await pack(bytes)).toString('base64');

/** Reads the file carried over from the previous step, or else the one just uploaded. */
export async function readSubmittedFile(
  file: FileContent | undefined,
  kept: string | undefined,
  limit: UploadLimit,
): Promise<Buffer> {
  if (kept === undefined) return file ? readUploadBytes(file.content, limit) : Buffer.alloc(0);
  return unpack(Buffer.from(kept, 'base64'), { maxOutputLength: limit.bytes }).catch(() => {
    throw limit.incomplete();
  });
}
