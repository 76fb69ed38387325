// Stores published pictures, audio and video under their hashes.
import { randomBytes } from 'node:crypto';
import { mkdir, open, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { INCOMING, isRemovedForGood, removeForGood, syncDirectory } from './blobs-directory.ts';

/** A subfolder of the evidence directory, which all replicas share. */
export const PUBLISHED = 'published';

/** Offsets of the first and the last byte. */
export interface ByteRange {
  readonly start: number;
  readonly end: number;
}

export class PublishedFiles {
  private readonly directory: string;
  private readonly incoming: string;

  constructor(evidence: string) {
    this.directory = join(evidence, PUBLISHED);
    this.incoming = join(evidence, INCOMING);
  }

  /** Stores the file durably, unless it was removed before. */
  async put(hash: string, bytes: Uint8Array): Promise<void> {
    const draft = join(this.incoming, randomBytes(16).toString('hex'));
    await mkdir(this.directory, { recursive: true, mode: 0o700 });
    try {
      await writeFile(draft, bytes, { mode: 0o600, flush: true });
      await rename(draft, this.pathOf(hash));
    } finally {
      await rm(draft, { force: true });
    }
    // Check for the removal marker after writing, because another replica may be removing this file at the same moment.
    if (this.isRemoved(hash)) await rm(this.pathOf(hash), { force: true });
    await syncDirectory(this.directory);
  }

  async read(hash: string, range?: ByteRange): Promise<Readable> {
    return (await open(this.pathOf(hash), 'r')).createReadStream(range);
  }

  remove(hash: string): Promise<void> {
    return removeForGood(this.pathOf(hash));
  }

  isRemoved(hash: string): boolean {
    return isRemovedForGood(this.pathOf(hash));
  }

  private pathOf(hash: string): string {
    if (!/^[0-9a-f]{64}$/.test(hash)) throw new Error(`${hash} is not a hash`);
    return join(this.directory, hash);
  }
}
