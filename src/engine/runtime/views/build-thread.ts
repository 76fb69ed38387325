// Builds views in worker threads, using two threads if there are enough cores.
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import pLimit from 'p-limit';
import { errorMessageOf, moduleUrlOf } from '#kernel';
import { LogError, type LogReader } from '#event-log';
import type { View } from '../view.ts';
import { MEMORY, type BuildProgress } from './build.ts';
import type { FromBuild } from './build-worker.ts';
import { OWN_HEAP } from './own/file.ts';
import type { BuildWorkerData } from './protocol.ts';
import { findViewByName, viewsOf, type Registry } from './registry.ts';
import { groupViewsByCost } from './build-groups.ts';
import { isSqliteError } from './view-writer.ts';

export interface BuiltView {
  readonly view: string;
  readonly path: string;
  readonly position: number;
}

/** Why a view could not be built. Its previous file stays in use. */
export interface FailedBuild {
  readonly view: string;
  readonly reason: string;
  /** True if the projection itself failed, so that building this version again would fail too. */
  readonly lasting?: boolean;
}

export interface BuildTask extends Omit<BuildWorkerData, 'memory'> {
  /** The same log as `logFile`. It is sampled to estimate which views take the most work. */
  readonly log: Pick<LogReader, 'head' | 'readAll'>;
  /** The exports of the module at `registryUrl`. */
  readonly registry: Registry;
  /** How many cores to leave free for serving requests. */
  readonly coresLeft: number;
}

export interface RunningBuild {
  /** Never rejects. If a thread dies, all its views are reported as failed. */
  readonly outcomes: Promise<readonly (BuiltView | FailedBuild)[]>;
  stop(): Promise<void>;
}

/**
 * Memory limits for a build thread. The heap limit is far more than a build needs, but stays under 2 GB: with a higher
 * limit, V8 lets the heap grow fourfold before it collects garbage.
 */
export const LIMITS = { maxOldGenerationSizeMb: 1024 };
/** The most threads that a build uses. More would not help, because the slowest view determines the total time. */
export const THREADS = 2;
/**
 * A view's cost is only estimated. So a long log's views go into several groups for each thread, and whichever thread is
 * free takes the next. Each group reads the log again.
 */
const GROUPS_PER_THREAD = 3;
const LONG_LOG = 50_000;
const STOPPED = 'the build was stopped';

export function startBuild(
  { log, registry, coresLeft, ...data }: BuildTask,
  onProgress: (progress: BuildProgress) => void = () => {},
): RunningBuild {
  const { requests } = data;
  const all = viewsOf(registry);
  const views = requests.map(({ view }) => findViewByName(all, view));
  const threads = Math.max(1, Math.min(THREADS, availableParallelism() - coresLeft));
  const groups = groupViews(views, log, registry, threads);
  const began = performance.now();
  /** How much of the log each group has been through, from 0 to 1. */
  const shares = groups.map(() => 0);
  const reportProgress = ({ head }: BuildProgress): void => {
    const position = Math.floor((head * shares.reduce((sum, share) => sum + share)) / shares.length);
    const eventsPerSecond = Math.round((1_000 * position) / (performance.now() - began));
    const secondsLeft = eventsPerSecond > 0 ? (head - position) / eventsPerSecond : undefined;
    onProgress({ views: requests.map(({ view }) => view), position, head, eventsPerSecond, secondsLeft });
  };
  const started: RunningBuild[] = [];
  let isStopped = false;
  const building = pLimit(threads).map(groups, (group, n) => {
    const own = requests.filter(({ view }) => group.some(({ name }) => name === view));
    if (isStopped) return own.map(({ view }) => ({ view, reason: STOPPED }));
    const memory = MEMORY / Math.min(threads, groups.length);
    const thread = startThread({ ...data, requests: own, memory }, (progress) => {
      shares[n] = progress === 'done' || progress.head === 0 ? 1 : progress.position / progress.head;
      if (progress !== 'done') reportProgress(progress);
    });
    started.push(thread);
    return thread.outcomes;
  });
  const outcomes = building.then((settled) => {
    const byView = new Map(settled.flat().map((outcome) => [outcome.view, outcome]));
    return requests.flatMap(({ view }) => byView.get(view) ?? []);
  });
  return {
    outcomes,
    stop: async () => {
      isStopped = true;
      await Promise.all(started.map(({ stop }) => stop()));
    },
  };
}

/** Splits the views into groups, each of which is built in one pass. */
export function groupViews(
  views: readonly View[],
  log: BuildTask['log'],
  { catalogue }: Registry,
  threads: number,
): readonly (readonly View[])[] {
  try {
    const isWorthSharing = threads > 1 && log.head().position > LONG_LOG;
    return groupViewsByCost(views, isWorthSharing ? threads * GROUPS_PER_THREAD : threads, log, catalogue);
  } catch (error) {
    if (!(error instanceof LogError) && !isSqliteError(error)) throw error;
    // If the log cannot be read, let the build thread report the error.
    return [views];
  }
}

function startThread(data: BuildWorkerData, onProgress: (progress: BuildProgress | 'done') => void): RunningBuild {
  const worker = new Worker(moduleUrlOf('./build-worker', import.meta.url), {
    workerData: data,
    resourceLimits: data.own ? OWN_HEAP : LIMITS,
  });
  const { promise, resolve } = Promise.withResolvers<readonly (BuiltView | FailedBuild)[]>();
  const settle = (outcomes: readonly (BuiltView | FailedBuild)[]): void => {
    onProgress('done');
    resolve(outcomes);
  };
  // An operator's file that has ended the thread would do so again.
  const lasting = data.own ? { lasting: true } : {};
  const failAllViews = (reason: string): void =>
    settle(data.requests.map(({ view }) => ({ view, reason, ...lasting })));
  worker.on('message', (message: FromBuild) => {
    if (message.kind === 'progress') onProgress(message.progress);
    else settle(message.outcomes);
    // Its timers would keep the thread alive.
    if (message.kind === 'done' && data.own) void worker.terminate();
  });
  worker.on('error', (error) => failAllViews(`the build broke off: ${errorMessageOf(error)}`));
  worker.on('exit', () => failAllViews(STOPPED));
  return {
    outcomes: promise,
    stop: async () => {
      await worker.terminate();
    },
  };
}
