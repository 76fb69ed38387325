// Streams a signed zip no faster than the client reads it, so that a film never has to fit into memory.
import { createHash } from 'node:crypto';
import { pipeline } from 'node:stream';
import { crc32, createDeflateRaw } from 'node:zlib';
import { Zip, type ZipInputFile } from 'fflate';
import { SIGNATURE, signedTextFor, SUMS, formatChecksums, textFile, type BundledFile } from './format.ts';

const DEFLATED = 8;
const PIECE = 64 * 1024;
const TEXT = /\.(html|css|json|txt)$/;
/** A fixed date, because zip timestamps only cover 1980 to 2099. The real time is in the bundle's record. */
const UNDATED = new Date(2000, 0, 1);

export async function* streamSignedZip(
  files: readonly BundledFile[],
  signedNote: (text: string) => string,
): AsyncGenerator<Uint8Array> {
  const sums = new Map<string, string>();
  const packed: Uint8Array[] = [];
  const zip = new Zip((error, bytes) => {
    if (error) throw error;
    packed.push(bytes);
  });

  async function* addFileToZip({ path, content }: BundledFile): AsyncGenerator<Uint8Array> {
    const entry: ZipInputFile = { filename: path, compression: DEFLATED, mtime: UNDATED, size: 0, crc: 0 };
    const sum = createHash('sha256');
    async function* readAndHashContent(): AsyncGenerator<Uint8Array> {
      for await (const bytes of content()) {
        sum.update(bytes);
        entry.size += bytes.length;
        entry.crc = crc32(bytes, entry.crc);
        yield bytes;
      }
    }
    zip.add(entry);
    // Use Node's zlib because, unlike fflate, it compresses off the main thread.
    // Media files are deflated at level 0 (no compression). The zip format's "stored" method is avoided, because some
    // programs cannot read a stored entry of unknown length.
    // The pipeline's callback is empty because the loop rethrows its errors.
    const deflater = createDeflateRaw({ level: TEXT.test(path) ? 6 : 0, chunkSize: PIECE });
    for await (const bytes of pipeline(readAndHashContent, deflater, () => {})) {
      entry.ondata?.(null, bytes as Buffer<ArrayBuffer>, false);
      yield* packed.splice(0);
    }
    entry.ondata?.(null, new Uint8Array(), true);
    sums.set(path, sum.digest('hex'));
  }

  for (const file of files) yield* addFileToZip(file);
  const listed = formatChecksums(sums);
  yield* addFileToZip(textFile(SUMS, listed));
  yield* addFileToZip(textFile(SIGNATURE, signedNote(signedTextFor(listed))));
  zip.end();
  yield* packed;
}
