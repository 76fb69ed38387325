// Streams a zip no faster than it is read, so that no file in it has to fit into memory.
import { Readable } from 'node:stream';
import { ZipFile } from 'yazl';

export interface ZippedFile {
  readonly path: string;
  /** Read only when the files before it have been written. */
  readonly content: Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;
}

const TEXT = /\.(html|css|json|txt|xml|rels)$/;
/** A fixed date, because zip timestamps only cover 1980 to 2099. */
const UNDATED = { mtime: new Date(2000, 0, 1), forceDosTimestamp: true };

export function streamZip(files: readonly ZippedFile[]): Readable {
  const zip = new ZipFile();
  const output = zip.outputStream as Readable;
  const sources = files.map(({ path, content }) => {
    const source = Readable.from(content, { objectMode: false }).on('error', (error) => output.destroy(error));
    // Level 0 would use the "stored" method, and some programs cannot read a stored entry of unknown length.
    zip.addReadStream(source, path, { ...UNDATED, compressionLevel: TEXT.test(path) ? 6 : 1 });
    return source;
  });
  zip.end();
  return output.on('close', () => sources.forEach((source) => source.destroy()));
}
