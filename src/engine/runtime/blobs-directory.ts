// Stores blobs atomically as `<xx>/<hash>` in a local directory, which several replicas may share.
import { createHash, randomBytes, type Hash } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { mkdir, open, readdir, rename, rm, stat, unlink, writeFile, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Transform, type Readable } from 'node:stream';
import { errorCodeOf, systemClock } from '#kernel';
import { BlobTooLarge, type Blobs, type StoredBlob } from './blobs.ts';

const HASH = /^[0-9a-f]{64}$/;
export const INCOMING = 'incoming';
const ABANDONED_AFTER = 24 * 3_600_000;

/** The file's content no longer matches the hash in its name. */
export class BlobDamaged extends Error {
  constructor(file: string) {
    super(`${file}: the content does not have the hash it is filed under; restore it from a backup`);
    this.name = 'BlobDamaged';
  }
}

/** Creates the directory if needed, and removes uploads that were abandoned more than a day ago. */
export async function openBlobsDirectory(directory: string): Promise<Blobs> {
  const incoming = join(directory, INCOMING);
  mkdirSync(incoming, { recursive: true, mode: 0o700 });
  const now = systemClock.now();
  for (const name of await readdir(incoming)) {
    const file = join(incoming, name);
    const found = await stat(file).catch(() => undefined);
    if (found && now - found.mtimeMs > ABANDONED_AFTER) await unlink(file).catch(() => undefined);
  }
  return new BlobsDirectory(directory);
}

class BlobsDirectory implements Blobs {
  private readonly directory: string;

  constructor(directory: string) {
    this.directory = directory;
  }

  async put(content: Readable, limit: number): Promise<StoredBlob> {
    const incoming = join(this.directory, INCOMING, randomBytes(16).toString('hex'));
    const file = await open(incoming, 'wx', 0o600);
    try {
      const stored = await writeAndHash(content, file, limit);
      await this.publish(incoming, stored.hash);
      return stored;
    } finally {
      content.destroy();
      await file.close();
      await rm(incoming, { force: true });
    }
  }

  async get(hash: string): Promise<{ size: number; content: Readable } | undefined> {
    const file = await this.openIfStored(hash);
    if (!file) return undefined;
    const { size } = await file.stat();
    const source = file.createReadStream();
    const content = createHashVerifier(hash, this.pathOf(hash));
    source.on('error', (error) => content.destroy(error));
    content.on('close', () => source.destroy());
    return { size, content: source.pipe(content) };
  }

  async read(hash: string, at: number, length: number): Promise<Buffer | undefined> {
    const file = await this.openIfStored(hash);
    if (!file) return undefined;
    try {
      const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, at);
      return buffer.subarray(0, bytesRead);
    } finally {
      await file.close();
    }
  }

  remove(hash: string): Promise<void> {
    return removeForGood(this.pathOf(hash));
  }

  isRemoved(hash: string): boolean {
    return isRemovedForGood(this.pathOf(hash));
  }

  private async openIfStored(hash: string): Promise<FileHandle | undefined> {
    if (!HASH.test(hash)) return undefined;
    try {
      return await open(this.pathOf(hash), 'r');
    } catch (error) {
      if (errorCodeOf(error) === 'ENOENT') return undefined;
      throw error;
    }
  }

  private pathOf(hash: string): string {
    if (!HASH.test(hash)) throw new Error(`${hash} is not a hash`);
    return join(this.directory, hash.slice(0, 2), hash);
  }

  /** Puts a finished upload in its final place. If two uploads race for it, they have the same content. */
  private async publish(incoming: string, hash: string): Promise<void> {
    const path = this.pathOf(hash);
    const directory = join(this.directory, hash.slice(0, 2));
    await mkdir(directory, { recursive: true, mode: 0o700 });
    if (!existsSync(path)) await rename(incoming, path);
    // Check for the removal marker after writing, because another replica may be removing this file at the same moment.
    if (isRemovedForGood(path)) await rm(path, { force: true });
    for (const entry of [directory, this.directory]) await syncDirectory(entry);
  }
}

async function writeAndHash(content: Readable, file: FileHandle, limit: number): Promise<StoredBlob> {
  const hash: Hash = createHash('sha256');
  let size = 0;
  for await (const chunk of content as AsyncIterable<Uint8Array | string>) {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
    size += bytes.length;
    if (size > limit) throw new BlobTooLarge(limit);
    hash.update(bytes);
    await file.writeFile(bytes);
  }
  await file.sync();
  return { hash: hash.digest('hex'), size };
}

/**
 * Passes a stream through, but holds back the last chunk until the hash matches, so a damaged file never arrives
 * complete.
 */
function createHashVerifier(hash: string, path: string): Transform {
  const actual = createHash('sha256');
  let last: Uint8Array | undefined;
  return new Transform({
    transform(chunk: Uint8Array, _encoding, done) {
      actual.update(chunk);
      const before = last;
      last = chunk;
      done(null, before);
    },
    flush(done) {
      if (actual.digest('hex') === hash) done(null, last);
      else done(new BlobDamaged(path));
    },
  });
}

const removalMarkerPathOf = (file: string): string => `${file}.withdrawn`;

export const isRemovedForGood = (file: string): boolean => existsSync(removalMarkerPathOf(file));

/** A marker takes the file's place, so that neither another replica nor a restore brings it back. */
export async function removeForGood(file: string): Promise<void> {
  if (isRemovedForGood(file) && !existsSync(file)) return;
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeFile(removalMarkerPathOf(file), '', { mode: 0o600 });
  await rm(file, { force: true });
  await syncDirectory(dirname(file));
}

export async function syncDirectory(directory: string): Promise<void> {
  const handle = await open(directory, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
