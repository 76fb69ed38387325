// Streams a zip that ends with its files' checksums and a signature over them.
import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { streamZip } from '#runtime';
import { SIGNATURE, signedTextFor, SUMS, formatChecksums, type BundledFile } from './format.ts';

export function streamSignedZip(files: readonly BundledFile[], signedNote: (text: string) => string): Readable {
  const sums = new Map<string, string>();

  async function* readAndHash({ path, content }: BundledFile): AsyncGenerator<Uint8Array> {
    const sum = createHash('sha256');
    for await (const bytes of content()) {
      sum.update(bytes);
      yield bytes;
    }
    sums.set(path, sum.digest('hex'));
  }

  function* writeFromSums(write: (listed: string) => string): Generator<string> {
    yield write(formatChecksums(sums));
  }

  return streamZip([
    ...files.map((file) => ({ path: file.path, content: readAndHash(file) })),
    { path: SUMS, content: writeFromSums((listed) => listed) },
    { path: SIGNATURE, content: writeFromSums((listed) => signedNote(signedTextFor(listed))) },
  ]);
}
