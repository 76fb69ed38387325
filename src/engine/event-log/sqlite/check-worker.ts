// The worker thread that verifies the whole log file in the background, slowly enough not to affect the service.
import { setTimeout as pause } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { toLogFileError, openCheckedReader } from './file-check.ts';
import { verifyInPages } from './verify.ts';

/** After each page, the worker pauses for this multiple of the time that the page took. */
const REST = 9;

let stopped = false;
parentPort?.once('message', () => {
  stopped = true;
});

const { file } = workerData as { file: string };

async function verifyInBackground(): Promise<void> {
  const reader = openCheckedReader(file);
  let began = performance.now();
  try {
    for await (const _ of verifyInPages(reader)) {
      if (stopped) return;
      await pause((performance.now() - began) * REST);
      began = performance.now();
    }
  } finally {
    reader.close();
  }
}

try {
  await verifyInBackground();
} catch (error) {
  parentPort?.postMessage(String(toLogFileError(file, error)));
}
parentPort?.removeAllListeners('message');
parentPort?.close();
