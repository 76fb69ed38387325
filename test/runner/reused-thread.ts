// The thread behind a ReusedWorker: runs a worker's file again and again, while what that file imports stays loaded.
import { syncBuiltinESMExports } from 'node:module';
import { getHeapStatistics } from 'node:v8';
import threads, { type MessagePort } from 'node:worker_threads';

export interface Run {
  readonly file: string;
  readonly workerData: unknown;
  readonly parentPort: MessagePort;
}

/** Bytes of heap with which a thread ends. Below the limit at which an inquiry's worker would give up on it. */
const HEAVY = 100 * 2 ** 20;

const owner = threads.parentPort as MessagePort;
let runs = 0;

owner.on('message', ({ file, workerData, parentPort }: Run) => {
  Object.assign(threads, { workerData, parentPort });
  syncBuiltinESMExports();
  // A run ends just when a thread of its own would: a worker that leaves a timer or its port open still hangs its test.
  owner.unref();
  process.once('beforeExit', () => {
    parentPort.close();
    if (getHeapStatistics().total_heap_size > HEAVY) return;
    owner.ref();
    owner.postMessage('free');
  });
  void import(`${file}?run=${(runs += 1)}`);
});
