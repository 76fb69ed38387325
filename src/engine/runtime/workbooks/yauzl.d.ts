// The part of yauzl that is used here. The package has no types.
declare module 'yauzl' {
  interface Entry {
    readonly fileName: string;
    readonly compressedSize: number;
    readonly uncompressedSize: number;
  }

  interface ZipFile {
    readonly entryCount: number;
    eachEntry(): AsyncIterable<Entry>;
    /** The stream fails as soon as it gives more bytes than the entry states. */
    openReadStreamPromise(entry: Entry): Promise<import('node:stream').Readable>;
  }

  export function fromBufferPromise(bytes: Buffer): Promise<ZipFile>;
}
