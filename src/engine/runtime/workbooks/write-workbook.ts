// Writes .xlsx files in a worker thread, one at a time, because the longest list takes many seconds and hundreds of
// megabytes.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

export interface Worksheet {
  /** The sheet's name, at most 31 characters long. */
  readonly title: string;
  readonly columns: readonly {
    readonly heading: string;
    readonly align: 'left' | 'right';
    /** The column's width, in characters. */
    readonly width: number;
    /** Excel's number format. Dates need one. */
    readonly format: string | undefined;
  }[];
  /** A string is always text, never a formula. */
  readonly rows: readonly (readonly (string | number | Date | null)[])[];
}

async function writeInWorker(sheet: Worksheet): Promise<Buffer> {
  const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
  const worker = new Worker(new URL(`./workbook-worker.${extension}`, import.meta.url), { workerData: sheet });
  try {
    const [bytes] = (await once(worker, 'message')) as [Uint8Array];
    return Buffer.from(bytes);
  } finally {
    await worker.terminate();
  }
}

let previous: Promise<unknown> = Promise.resolve();

export function writeWorkbook(sheet: Worksheet): Promise<Buffer> {
  const written = previous.then(() => writeInWorker(sheet));
  // The next workbook waits for this one, but must not fail if this one does.
  previous = Promise.allSettled([written]).then(() => undefined);
  return written;
}
