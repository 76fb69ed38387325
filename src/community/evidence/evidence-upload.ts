// Streams an evidence upload into the blob store, with a size limit. The file is stored under its content hash.
import { PassThrough, type Readable } from 'node:stream';
import type { Blobs, StoredBlob } from '#runtime';
import { isEvidenceType } from './evidence-types.ts';
import { evidenceRejections } from './evidence.ts';

/** Error codes from a disk that is full, missing or not writable. */
const DISK_ERROR_CODES = new Set([
  'ENOSPC',
  'EDQUOT',
  'EFBIG',
  'EROFS',
  'EACCES',
  'EPERM',
  'ENOENT',
  'EIO',
  'EMFILE',
  'ENFILE',
]);

/**
 * Stores an upload. Identical content is stored only once, and a failed upload leaves nothing behind.
 * @throws Rejection MediaTypeNotTaken, EvidenceIncomplete, EvidenceStoreUnavailable
 * @throws BlobTooLarge if the upload exceeds `limit` bytes
 */
export async function receiveEvidence(
  blobs: Blobs,
  { content, mediaType }: { readonly content: Readable; readonly mediaType: string },
  limit: number,
): Promise<StoredBlob> {
  if (!isEvidenceType(mediaType)) throw evidenceRejections.MediaTypeNotTaken({ mediaType });
  // The blob store destroys its input stream when the size limit is reached. Give it a pass-through stream, because
  // destroying the request itself would stop us from sending the error response.
  const passThrough = new PassThrough();
  // Avoids an unhandled error if the upload breaks off before the store starts reading.
  passThrough.on('error', () => {});
  let isTruncated = false;
  const abortIfTruncated = (): void => {
    if (content.readableEnded || passThrough.destroyed) return;
    isTruncated = true;
    passThrough.destroy(new Error('the upload ended early'));
  };
  content.once('error', abortIfTruncated).once('close', abortIfTruncated);
  if (content.destroyed) abortIfTruncated();
  content.pipe(passThrough);
  try {
    return await blobs.put(passThrough, limit);
  } catch (error) {
    if (isTruncated) throw evidenceRejections.EvidenceIncomplete();
    if (typeof error === 'object' && error !== null && 'code' in error && DISK_ERROR_CODES.has(String(error.code)))
      throw evidenceRejections.EvidenceStoreUnavailable({ retryAfter: 5 });
    throw error;
  }
}
