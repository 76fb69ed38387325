// The worker thread that builds view files in one pass over the log.
import { readlinkSync } from 'node:fs';
import { platform, setPriority } from 'node:os';
import { basename } from 'node:path';
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';
import { openLogReader } from '#event-log';
import { buildViews, type BuildProgress } from './build.ts';
import type { BuiltView, FailedBuild } from './build-thread.ts';
import type { BuildWorkerData } from './protocol.ts';
import { loadRegistry, findViewByName, viewsOf } from './registry.ts';
import { ProjectionFailed } from './view-writer.ts';

/** Messages from the worker to the thread that started it. */
export type FromBuild =
  | { readonly kind: 'progress'; readonly progress: BuildProgress }
  | { readonly kind: 'done'; readonly outcomes: readonly (BuiltView | FailedBuild)[] };

/**
 * The thread's nice value. The priority is low, but not the lowest, because the thread may hold an SQLite lock that
 * others are waiting for.
 */
const NICE = 10;

const port = parentPort as MessagePort;
const { logFile, registryUrl, own, requests, upTo, memory } = workerData as BuildWorkerData;
const postToParent = (message: FromBuild): void => port.postMessage(message);

/** Lower this thread's priority so that serving requests comes first. Only Linux has per-thread priorities. */
if (platform() === 'linux') setPriority(Number(basename(readlinkSync('/proc/thread-self'))), NICE);

const registry = await loadRegistry(registryUrl, own);
const views = viewsOf(registry);
const log = openLogReader(logFile);
try {
  const outcomes = buildViews(
    log,
    registry.catalogue,
    requests.map(({ view, path }) => ({ view: findViewByName(views, view), path })),
    {
      ...(upTo === undefined ? {} : { upTo }),
      memory,
      onProgress: (progress) => postToParent({ kind: 'progress', progress }),
    },
  );
  const told = outcomes.map((outcome) => {
    if (!('error' in outcome)) return outcome;
    const { view, error } = outcome;
    return { view, reason: error.message, lasting: error instanceof ProjectionFailed };
  });
  postToParent({ kind: 'done', outcomes: told });
} finally {
  log.close();
}
