// Reads one sheet of an .xlsx file as CSV, in a worker thread, one file at a time. A large one takes seconds and much
// memory, which is given back when its thread ends.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import pLimit from 'p-limit';
import { errorCodeOf, moduleUrlOf } from '#kernel';

export interface SheetRequest {
  readonly bytes: Uint8Array;
  /** The sheet's name. Needed only if several visible sheets have data, or to read a hidden one. */
  readonly sheet: string | undefined;
  /** Whether hidden rows are left empty. */
  readonly skipsHidden: boolean;
  /** Reading stops at the first cell beyond one of these. `bytes` limits the text of all cells together. */
  readonly limit: { readonly rows: number; readonly columns: number; readonly bytes: number };
}

/**
 * - unreadable: the file is damaged, or is another kind of archive
 * - too-large: the workbook unpacks too large, or the sheet is too wide
 * - too-long: the sheet has more rows or text than the request allows
 * - hidden-sheet: only hidden sheets have data
 */
export type WorkbookFault = 'unreadable' | 'too-large' | 'too-long' | 'hidden-sheet';

export type ReadSheet =
  /** `csv` has a line for each row, with tabs between the cells. `hiddenRows` are the hidden ones that have data. */
  | { readonly csv: Uint8Array; readonly hiddenRows: readonly number[] }
  /** The visible sheets with data, of which one must be chosen. */
  | { readonly sheets: readonly string[] }
  | { readonly fault: WorkbookFault };

/** Enough for any workbook that may be unpacked. */
const LIMITS = { maxOldGenerationSizeMb: 256 };

async function readInThread(request: SheetRequest): Promise<ReadSheet> {
  // Any other memory would be copied twice on its way to the thread.
  const bytes = new Uint8Array(new SharedArrayBuffer(request.bytes.length));
  bytes.set(request.bytes);
  const file = moduleUrlOf('./read-worker', import.meta.url);
  const worker = new Worker(file, { workerData: { ...request, bytes }, resourceLimits: LIMITS });
  try {
    const [sheet] = await once(worker, 'message');
    return sheet;
  } catch (error) {
    if (errorCodeOf(error) === 'ERR_WORKER_OUT_OF_MEMORY') return { fault: 'too-large' };
    throw error;
  } finally {
    await worker.terminate();
  }
}

const oneAtATime = pLimit(1);

export const readWorkbook = (request: SheetRequest): Promise<ReadSheet> => oneAtATime(readInThread, request);
