// Streams a zip no faster than it is read, so that no file in it has to fit into memory.
import { pipeline } from 'node:stream';
import { crc32, createDeflateRaw } from 'node:zlib';
import { Zip, type ZipInputFile } from 'fflate';

export interface ZippedFile {
  readonly path: string;
  /** Read only when the files before it have been written. */
  readonly content: Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;
}

const DEFLATED = 8;
const PIECE = 64 * 1024;
const TEXT = /\.(html|css|json|txt|xml|rels)$/;
/** A fixed date, because zip timestamps only cover 1980 to 2099. */
const UNDATED = new Date(2000, 0, 1);

export async function* streamZip(files: Iterable<ZippedFile>): AsyncGenerator<Uint8Array> {
  const packed: Uint8Array[] = [];
  const zip = new Zip((error, bytes) => {
    if (error) throw error;
    packed.push(bytes);
  });
  for (const { path, content } of files) {
    const entry: ZipInputFile = { filename: path, compression: DEFLATED, mtime: UNDATED, size: 0, crc: 0 };
    async function* readAndMeasure(): AsyncGenerator<Uint8Array> {
      for await (const piece of content) {
        const bytes = typeof piece === 'string' ? Buffer.from(piece) : piece;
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
    for await (const bytes of pipeline(readAndMeasure, deflater, () => {})) {
      entry.ondata?.(null, bytes as Buffer<ArrayBuffer>, false);
      yield* packed.splice(0);
    }
    entry.ondata?.(null, new Uint8Array(), true);
  }
  zip.end();
  yield* packed;
}
