// Streams a zip that ends with its files' checksums and a signature over them.
import { createHash } from 'node:crypto';
import { streamZip, type ZippedFile } from '#runtime';
import { SIGNATURE, signedTextFor, SUMS, formatChecksums, type BundledFile } from './format.ts';

export function streamSignedZip(
  files: readonly BundledFile[],
  signedNote: (text: string) => string,
): AsyncGenerator<Uint8Array> {
  const sums = new Map<string, string>();

  async function* readAndHash({ path, content }: BundledFile): AsyncGenerator<Uint8Array> {
    const sum = createHash('sha256');
    for await (const bytes of content()) {
      sum.update(bytes);
      yield bytes;
    }
    sums.set(path, sum.digest('hex'));
  }

  function* listFiles(): Generator<ZippedFile> {
    for (const file of files) yield { path: file.path, content: readAndHash(file) };
    const listed = formatChecksums(sums);
    yield { path: SUMS, content: [listed] };
    yield { path: SIGNATURE, content: [signedNote(signedTextFor(listed))] };
  }

  return streamZip(listFiles());
}
