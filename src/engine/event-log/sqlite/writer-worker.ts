// The writer thread. It uses group commit: everything that arrives during one commit goes into the next.
import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { readOperations, writeReply, type FromWriter, type Operation, type ToWriter } from './protocol.ts';
import { LogFileWriter } from './writer.ts';

/** Stop adding operations to a transaction once it has this many. */
const GROUP_BOUND = 4096;
const FIRST_RETRY_MS = 50;
const LAST_RETRY_MS = 2_000;

if (!parentPort) throw new Error('the writer runs in a thread of its own');
const port = parentPort;
const { file, namespace } = workerData as { file: string; namespace: string };
const writer = new LogFileWriter(file, namespace);
const postToParent = (message: FromWriter): void => port.postMessage(message);

let waiting: NodeJS.Timeout | undefined;

function scheduleRecovery(delay: number): void {
  waiting = setTimeout(() => {
    if (writer.recover()) {
      waiting = undefined;
      postToParent({ state: 'ok' });
    } else scheduleRecovery(Math.min(delay * 2, LAST_RETRY_MS));
  }, delay);
}

function collectBatch(first: readonly unknown[]): { operations: Operation[]; closing: boolean } {
  const operations = readOperations(first);
  while (operations.length < GROUP_BOUND) {
    const next = receiveMessageOnPort(port) as { message: ToWriter } | undefined;
    if (!next) break;
    if (next.message === 'close') return { operations, closing: true };
    operations.push(...readOperations(next.message));
  }
  return { operations, closing: false };
}

function commitBatch(operations: readonly Operation[]): void {
  const replies: unknown[] = [];
  for (const reply of writer.write(operations)) writeReply(replies, reply);
  const { trouble } = writer;
  if (trouble && !waiting) {
    postToParent({ state: 'unavailable', reason: trouble.reason });
    if (!trouble.lasting) scheduleRecovery(FIRST_RETRY_MS);
  }
  postToParent({ replies });
}

function close(): void {
  clearTimeout(waiting);
  writer.close();
  postToParent({ state: 'closed' });
  port?.close();
}

port.on('message', (message: ToWriter) => {
  if (message === 'close') return close();
  const { operations, closing } = collectBatch(message);
  commitBatch(operations);
  if (closing) close();
});
