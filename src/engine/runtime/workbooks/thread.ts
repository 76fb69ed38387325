// Runs the work on an .xlsx file in a worker thread, one file at a time. A large one takes seconds and much memory, which
// is given back when its thread ends.
import { once } from 'node:events';
import { Worker, type WorkerOptions } from 'node:worker_threads';

async function runThread<Result>(job: 'read' | 'write', options: WorkerOptions): Promise<Result> {
  const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
  const worker = new Worker(new URL(`./${job}-worker.${extension}`, import.meta.url), options);
  try {
    const [result] = await once(worker, 'message');
    return result;
  } finally {
    await worker.terminate();
  }
}

let previous: Promise<unknown> = Promise.resolve();

/** Resolves to the worker's first message. */
export function runWorkbookThread<Result>(job: 'read' | 'write', options: WorkerOptions): Promise<Result> {
  const result = previous.then(() => runThread<Result>(job, options));
  // The next workbook waits for this one, but must not fail if this one does.
  previous = Promise.allSettled([result]).then(() => undefined);
  return result;
}
