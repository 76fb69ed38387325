// The single worker thread that keeps all live views up to date with the log.
import { setImmediate as tick } from 'node:timers/promises';
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';
import { LogError, openLogReader } from '#event-log';
import { LiveProjection } from './live-projection.ts';
import { SharedPositions, type FromProjection, type ProjectionWorkerData, type ToProjection } from './protocol.ts';
import { loadRegistry, viewsOf } from './registry.ts';
import { isSqliteError } from './view-writer.ts';

/** The delay before reading the log again after an error, in ms. */
const LOG_RETRY = 500;
const LOG_POLL_MS = 5;

const port = parentPort as MessagePort;
const { logFile, registryUrl, own, shared } = workerData as ProjectionWorkerData;
const positions = new SharedPositions(shared);
const postToParent = (message: FromProjection): void => port.postMessage(message);

const registry = await loadRegistry(registryUrl, own);
const log = openLogReader(logFile);
const projection = new LiveProjection({
  log,
  catalogue: registry.catalogue,
  views: viewsOf(registry),
  tell: postToParent,
  advance: (slot, position) => positions.advance(slot, position),
  monotonic: () => performance.now(),
});

let wakeUp: () => void = () => {};
let stopped = false;
let logTrouble = false;

port.on('message', (message: ToProjection) => {
  if (message.kind === 'adopt' || message.kind === 'create') projection.addFile(message, message.kind);
  if (message.kind === 'stop') stopped = true;
  wakeUp();
});

async function sleep(ms: number | undefined): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  wakeUp = resolve;
  const timer = ms === undefined ? undefined : setTimeout(resolve, Math.max(0, ms));
  await promise;
  clearTimeout(timer);
}

/**
 * Projects one page of events.
 * @returns how many ms to sleep: 0 to continue at once, or undefined to sleep until woken
 */
function projectNextPage(): number | undefined {
  try {
    const done = projection.projectOnePage(positions.head());
    if (logTrouble) postToParent({ kind: 'log-trouble', reason: undefined });
    logTrouble = false;
    if (done !== 'nothing') return done === 'applied' ? 0 : LOG_POLL_MS;
    const retry = projection.nextRetry();
    return retry === undefined ? undefined : Math.max(1, retry - performance.now());
  } catch (error) {
    // Errors in view files are handled elsewhere, so this one came from the log.
    if (!isSqliteError(error) && !(error instanceof LogError)) throw error;
    postToParent({ kind: 'log-trouble', reason: error.message });
    logTrouble = true;
    return LOG_RETRY;
  }
}

while (!stopped) {
  const head = positions.head();
  const wait = projectNextPage();
  if (wait === 0) {
    await tick();
    continue;
  }
  positions.setIdle(true);
  // Check the head again: if it moved before this thread was marked idle, no wake-up message was sent.
  if (positions.head() === head && !stopped) await sleep(wait);
  positions.setIdle(false);
}
projection.close();
log.close();
port.close();
