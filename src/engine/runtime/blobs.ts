// The interface for storing evidence files by the hash of their content.
import type { Readable } from 'node:stream';

export interface StoredBlob {
  /** SHA-256, 64 hexadecimal digits. */
  readonly hash: string;
  readonly size: number;
}

export interface Blobs {
  /**
   * Stores a stream under its hash. Identical content is stored once, and a failure leaves nothing behind.
   * @throws BlobTooLarge if the content exceeds `limit` bytes
   */
  put(content: Readable, limit: number): Promise<StoredBlob>;
  /** Returns undefined if there is no such blob. */
  get(hash: string): Promise<{ size: number; content: Readable } | undefined>;
}

export class BlobTooLarge extends Error {
  readonly limit: number;

  constructor(limit: number) {
    super(`the file has more than ${limit} bytes`);
    this.name = 'BlobTooLarge';
    this.limit = limit;
  }
}
