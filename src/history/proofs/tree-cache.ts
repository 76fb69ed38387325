// A cache file that avoids rehashing the whole log after every start. It can be deleted at any time. It holds the chain
// hash at the end of the last block, each block's root, and a SHA-256 checksum.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { HASH_BYTES, sha256 } from '#kernel';
import { ROWS_PER_BLOCK, type BlockRoots } from './log-tree.ts';

const FORMAT = Buffer.from('biolithic-tree-2');

const isFileError = (error: unknown): boolean => (error as NodeJS.ErrnoException).syscall !== undefined;

/** Returns undefined if the cache file is missing, unreadable or damaged. */
export function readCache(file: string): BlockRoots | undefined {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    if (isFileError(error)) return undefined;
    throw error;
  }
  const body = bytes.subarray(0, -HASH_BYTES);
  if (!sha256(FORMAT, body).equals(bytes.subarray(-HASH_BYTES))) return undefined;
  const [chain, ...roots] = Array.from({ length: body.length / HASH_BYTES }, (_, index) =>
    body.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES),
  );
  return chain && { position: roots.length * ROWS_PER_BLOCK, chain: chain.toString('hex'), roots };
}

export function writeCache(file: string, { chain, roots }: BlockRoots): void {
  const body = Buffer.concat([Buffer.from(chain, 'hex'), ...roots]);
  try {
    writeFileSync(`${file}.new`, Buffer.concat([body, sha256(FORMAT, body)]), { mode: 0o600 });
    renameSync(`${file}.new`, file);
  } catch (error) {
    // Ignore file errors such as a full disk. They only make the next start hash more rows, and must not fail a proof.
    if (!isFileError(error)) throw error;
  }
}
