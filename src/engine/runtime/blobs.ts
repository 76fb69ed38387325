// The interface for storing evidence files by the hash of their content.
import type { Readable } from 'node:stream';

export interface StoredBlob {
  /** SHA-256, 64 hexadecimal digits. */
  readonly hash: string;
  readonly size: number;
}

export interface Blobs {
  /**
   * Stores a stream under its hash, unless it was removed before. Identical content is stored once, and a failure leaves
   * nothing behind.
   * @throws BlobTooLarge if the content exceeds `limit` bytes
   */
  put(content: Readable, limit: number): Promise<StoredBlob>;
  /** Returns undefined if there is no such blob. */
  get(hash: string): Promise<{ size: number; content: Readable } | undefined>;
  /** Reads a part, which is not checked against the hash. Returns undefined if there is no such blob. */
  read(hash: string, at: number, length: number): Promise<Buffer | undefined>;
  /** Deletes a blob for good. */
  remove(hash: string): Promise<void>;
  isRemoved(hash: string): boolean;
}

export class BlobTooLarge extends Error {
  readonly limit: number;

  constructor(limit: number) {
    super(`the file has more than ${limit} bytes`);
    this.name = 'BlobTooLarge';
    this.limit = limit;
  }
}
