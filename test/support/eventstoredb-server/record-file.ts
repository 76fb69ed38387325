// The file in which the test server persists its records. Each has a length, a JSON header, data and metadata.
// The records of one append share a frame, because SIGKILL can end a write at any page of the file.
import { readFileSync, truncateSync } from 'node:fs';
import type { StoreRecord } from './store.ts';

const TOMBSTONE_IN_FILE = -1;

export const encodeAppend = (records: readonly StoreRecord[]): Buffer =>
  frame(Buffer.concat(records.map(encodeRecord)));

/** Reads the whole appends. An incomplete last one is cut off, so that later ones do not land behind it. */
export function recoverRecords(file: string): StoreRecord[] {
  const bytes = readFileSync(file);
  const records: StoreRecord[] = [];
  let at = 0;
  while (at + 4 <= bytes.length) {
    const end = at + 4 + bytes.readUInt32LE(at);
    if (end > bytes.length) break;
    for (const record of decodeRecords(bytes.subarray(at + 4, end))) records.push(record);
    at = end;
  }
  truncateSync(file, at);
  return records;
}

function frame(content: Buffer): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32LE(content.length);
  return Buffer.concat([length, content]);
}

function encodeRecord(record: StoreRecord): Buffer {
  const { data, metadata, wire: _, ...rest } = record;
  const revision = Number.isFinite(record.revision) ? record.revision : TOMBSTONE_IN_FILE;
  const head = Buffer.from(
    JSON.stringify({ ...rest, revision, dataBytes: data.length, metadataBytes: metadata.length }),
  );
  return Buffer.concat([frame(head), data, metadata]);
}

interface Head extends Omit<StoreRecord, 'data' | 'metadata'> {
  readonly dataBytes: number;
  readonly metadataBytes: number;
}

function* decodeRecords(bytes: Buffer): Iterable<StoreRecord> {
  let at = 0;
  while (at < bytes.length) {
    const headEnd = at + 4 + bytes.readUInt32LE(at);
    const { dataBytes, metadataBytes, ...head } = JSON.parse(bytes.toString('utf8', at + 4, headEnd)) as Head;
    const end = headEnd + dataBytes + metadataBytes;
    yield {
      ...head,
      revision: head.revision === TOMBSTONE_IN_FILE ? Number.POSITIVE_INFINITY : head.revision,
      data: bytes.subarray(headEnd, headEnd + dataBytes),
      metadata: bytes.subarray(headEnd + dataBytes, end),
    };
    at = end;
  }
}
