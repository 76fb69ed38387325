// A strict zip reader. Libraries accept ambiguous archives that two programs would unpack differently, which a verifier
// must reject.
import { createReadStream } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { crc32, createInflateRaw } from 'node:zlib';
import { NotProven } from '#history/proofs';
import type { BundledFile } from './format.ts';

/** The three kinds of zip header (PKWARE's APPNOTE, section 4.3). `length` is the fixed part, before any file name. */
const LOCAL = { mark: 0x04034b50, length: 30 };
const CENTRAL = { mark: 0x02014b50, length: 46 };
const END = { mark: 0x06054b50, length: 22 };
/** The maximum size of the data descriptor that may follow an entry. A gap this small cannot hide another entry. */
const MAX_DESCRIPTOR_BYTES = 24;
const MAX_DIRECTORY_BYTES = 16 * 1024 * 1024;
const STORED = 0;
const DEFLATED = 8;
/** An extra field that gives an entry a second name, which some programs prefer. */
const UNICODE_PATH = 0x7075;
const FILE_TYPE = 0o170000;
const SYMBOLIC_LINK = 0o120000;

interface Entry {
  readonly path: string;
  readonly method: number;
  readonly checksum: number;
  readonly packedSize: number;
  readonly size: number;
  readonly offset: number;
}

function assertWellFormed(holds: boolean): void {
  if (!holds) throw new NotProven('malformed', 'the zip is incomplete, damaged or was tampered with');
}

async function readBytesAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  assertWellFormed(position >= 0);
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
  assertWellFormed(bytesRead === length);
  return buffer;
}

function readEntryName(bytes: Buffer, start: number, nameLength: number, extraLength: number): string {
  const extra = bytes.subarray(start + nameLength, start + nameLength + extraLength);
  for (let at = 0; at + 4 <= extra.length; at += 4 + extra.readUInt16LE(at + 2))
    assertWellFormed(extra.readUInt16LE(at) !== UNICODE_PATH);
  return bytes.toString('utf8', start, start + nameLength);
}

function* readDirectoryEntries(directory: Buffer): Generator<Entry> {
  for (let rest = directory; rest.length > 0;) {
    assertWellFormed(rest.length >= CENTRAL.length && rest.readUInt32LE(0) === CENTRAL.mark);
    assertWellFormed((rest.readUInt16LE(40) & FILE_TYPE) !== SYMBOLIC_LINK);
    const name = rest.readUInt16LE(28);
    const extra = rest.readUInt16LE(30);
    const comment = rest.readUInt16LE(32);
    yield {
      path: readEntryName(rest, CENTRAL.length, name, extra),
      method: rest.readUInt16LE(10),
      checksum: rest.readUInt32LE(16),
      packedSize: rest.readUInt32LE(20),
      size: rest.readUInt32LE(24),
      offset: rest.readUInt32LE(42),
    };
    rest = rest.subarray(CENTRAL.length + name + extra + comment);
  }
}

/** Checks that the entry's local header matches the central directory, and returns the offset of its data. */
async function findDataOffset(file: FileHandle, { path, method, offset, packedSize }: Entry): Promise<number> {
  const header = await readBytesAt(file, offset, LOCAL.length);
  assertWellFormed(header.readUInt32LE(0) === LOCAL.mark && header.readUInt16LE(8) === method);
  assertWellFormed([STORED, DEFLATED].includes(method) && [0, packedSize].includes(header.readUInt32LE(18)));
  const name = header.readUInt16LE(26);
  const extra = header.readUInt16LE(28);
  assertWellFormed(
    readEntryName(await readBytesAt(file, offset + LOCAL.length, name + extra), 0, name, extra) === path,
  );
  return offset + LOCAL.length + name + extra;
}

async function* streamEntry(zip: string, entry: Entry, start: number): AsyncGenerator<Buffer> {
  if (entry.packedSize === 0) return;
  const packed = createReadStream(zip, { start, end: start + entry.packedSize - 1 });
  const inflater = entry.method === DEFLATED ? createInflateRaw() : undefined;
  let size = 0;
  let checksum = 0;
  try {
    // The callback is empty because the loop rethrows the pipeline's errors.
    for await (const bytes of (inflater ? pipeline(packed, inflater, () => {}) : packed) as AsyncIterable<Buffer>) {
      size += bytes.length;
      checksum = crc32(bytes, checksum);
      assertWellFormed(size <= entry.size);
      yield bytes;
    }
  } catch (error) {
    assertWellFormed(!(error as NodeJS.ErrnoException).code?.startsWith('Z_'));
    throw error;
  }
  assertWellFormed(size === entry.size && checksum === entry.checksum);
  assertWellFormed(!inflater || inflater.bytesWritten === entry.packedSize);
}

/**
 * Lists a zip's files. Each is decompressed only when its content is read.
 * @throws NotProven
 */
export async function filesInZip(zip: string): Promise<BundledFile[]> {
  const file = await open(zip);
  try {
    const last = (await file.stat()).size - END.length;
    const end = await readBytesAt(file, last, END.length);
    const length = end.readUInt32LE(12);
    const directory = end.readUInt32LE(16);
    assertWellFormed(end.readUInt32LE(0) === END.mark && length <= MAX_DIRECTORY_BYTES && directory + length === last);
    const entries = [...readDirectoryEntries(await readBytesAt(file, directory, length))].toSorted(
      (a, b) => a.offset - b.offset,
    );
    assertWellFormed(entries.length === end.readUInt16LE(10) && (entries[0]?.offset ?? directory) === 0);
    const files: BundledFile[] = [];
    for (const [index, entry] of entries.entries()) {
      const start = await findDataOffset(file, entry);
      const gap = (entries[index + 1]?.offset ?? directory) - start - entry.packedSize;
      assertWellFormed(gap >= 0 && gap <= MAX_DESCRIPTOR_BYTES);
      const isFolder = entry.path.endsWith('/') && entry.packedSize <= 2;
      if (!isFolder) files.push({ path: entry.path, content: () => streamEntry(zip, entry, start) });
    }
    return files;
  } finally {
    await file.close();
  }
}
