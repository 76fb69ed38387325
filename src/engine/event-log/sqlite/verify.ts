// Verifies a whole log file: every row's chain hash, every stream's revisions, and the indexes.
import { setImmediate as tick } from 'node:timers/promises';
import { LogFileRejected } from '../errors.ts';
import { assertChained, genesisHashOf } from './chain.ts';
import { toLogFileError, openCheckedReader } from './file-check.ts';
import type { SqliteLogReader } from './reader.ts';
import { touchesOf } from './touches.ts';

export interface Verification {
  readonly namespace: string;
  /** Last position, and the chain hash there as hexadecimal. */
  readonly position: number;
  readonly chain: string;
}

export interface VerificationProgress {
  readonly position: number;
  /** Position of the last event when the check began. */
  readonly of: number;
}

const PAGE = 500;

/**
 * Verifies the file up to its current head. Safe while a service is writing.
 * @throws LogFileRejected, naming the first bad position
 */
export async function verifyLog(
  file: string,
  onProgress: (progress: VerificationProgress) => void = () => {},
): Promise<Verification> {
  const reader = openCheckedReader(file);
  try {
    const { position, chain } = reader.head();
    for await (const progress of verifyInPages(reader, position)) onProgress(progress);
    return { namespace: reader.namespace, position, chain };
  } catch (error) {
    throw toLogFileError(file, error);
  } finally {
    reader.close();
  }
}

/** Verifies one page at a time, and yields to the event loop in between. */
export async function* verifyInPages(
  reader: SqliteLogReader,
  of = reader.head().position,
): AsyncGenerator<VerificationProgress> {
  let chain: Uint8Array = genesisHashOf(reader.namespace);
  let position = 0;
  let touches = 0;
  for (; position < of; await tick()) {
    const rows = reader.readRows(position, PAGE);
    if (rows.length === 0) throw new LogFileRejected(reader.file, 'damaged', `position ${position + 1} is missing`);
    chain = assertChained(reader.file, chain, position, rows);
    for (const row of rows) {
      touches += touchesOf(row).length;
      if (reader.isIndexed(row)) continue;
      throw new LogFileRejected(
        reader.file,
        'damaged',
        `position ${row.position} is not found by its stream or its command`,
      );
    }
    position += rows.length;
    yield { position, of };
  }
  if (reader.countTouches(position) !== touches)
    throw new LogFileRejected(reader.file, 'damaged', 'the file lists a touch that no event has');
}
