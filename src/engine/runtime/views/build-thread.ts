// Builds views in worker threads, using two threads if there are enough cores.
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { moduleUrlOf } from '#kernel';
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
export const LIMITS = { maxOldGenerationSizeMb: 1024, maxYoungGenerationSizeMb: 24 };
/** The most threads that a build uses. More would not help, because the slowest view determines the total time. */
const THREADS = 2;

export function startBuild(
  { log, registry, coresLeft, ...data }: BuildTask,
  onProgress: (progress: BuildProgress) => void = () => {},
): RunningBuild {
  const { requests } = data;
  const all = viewsOf(registry);
  const views = requests.map(({ view }) => findViewByName(all, view));
  const shares = assignViewsToThreads(views, log, registry, coresLeft);
  const progressByThread: (BuildProgress | 'nothing yet' | 'done')[] = shares.map(() => 'nothing yet');
  const reportProgress = (): void => {
    const unfinished = progressByThread.filter((progress) => progress !== 'done');
    if (unfinished.length === 0 || !unfinished.every((progress) => progress !== 'nothing yet')) return;
    // Report the slowest thread's progress, since it determines when the build ends.
    const hindmost = unfinished.reduce((a, b) => (b.position < a.position ? b : a));
    onProgress({ ...hindmost, views: requests.map(({ view }) => view) });
  };
  const threads = shares.map((share, n) => {
    const own = requests.filter(({ view }) => share.some(({ name }) => name === view));
    return startThread({ ...data, requests: own, memory: MEMORY / shares.length }, (progress) => {
      progressByThread[n] = progress;
      if (progress !== 'done') reportProgress();
    });
  });
  const outcomes = Promise.all(threads.map((thread) => thread.outcomes)).then((settled) => {
    const byView = new Map(settled.flat().map((outcome) => [outcome.view, outcome]));
    return requests.flatMap(({ view }) => byView.get(view) ?? []);
  });
  return {
    outcomes,
    stop: async () => {
      await Promise.all(threads.map(({ stop }) => stop()));
    },
  };
}

/** Splits the views into one group per thread. */
export function assignViewsToThreads(
  views: readonly View[],
  log: BuildTask['log'],
  { catalogue }: Registry,
  coresLeft: number,
): readonly (readonly View[])[] {
  try {
    return groupViewsByCost(views, Math.max(1, Math.min(THREADS, availableParallelism() - coresLeft)), log, catalogue);
  } catch (error) {
    if (!(error instanceof LogError) && !isSqliteError(error)) throw error;
    // If the log cannot be read, let the build thread report the error.
    return [views];
  }
}

function startThread(data: BuildWorkerData, onProgress: (progress: BuildProgress | 'done') => void): RunningBuild {
  const worker = new Worker(moduleUrlOf('./build-worker', import.meta.url), {
    workerData: data,
    resourceLimits: data.own ? { ...LIMITS, ...OWN_HEAP } : LIMITS,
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
  worker.on('error', (error) => failAllViews(`the build broke off: ${error.message}`));
  worker.on('exit', () => failAllViews('the build was stopped'));
  return {
    outcomes: promise,
    stop: async () => {
      await worker.terminate();
    },
  };
}
