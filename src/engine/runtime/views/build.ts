// Builds new files for any number of views in one pass over the log.
import { rmSync } from 'node:fs';
import type { LogReader } from '#event-log';
import type { EventCatalogue } from '#kernel';
import { toProjectedEvent } from '../recorded.ts';
import type { View } from '../view.ts';
import { layoutOf } from './layout.ts';
import { handledWireNamesOf } from './build-groups.ts';
import { buildingPath, renameFinishedBuild } from './view-directory.ts';
import { ViewFileBuild } from './view-file.ts';

export interface BuildRequest {
  readonly view: View;
  /** The path for the finished file, which must not exist yet. */
  readonly path: string;
}

export interface BuildProgress {
  readonly views: readonly string[];
  readonly position: number;
  readonly head: number;
  readonly eventsPerSecond: number;
  /** The estimated time left, or undefined until the build's speed is known. */
  readonly secondsLeft: number | undefined;
}

export type BuildOutcome =
  | { readonly view: string; readonly path: string; readonly position: number }
  | { readonly view: string; readonly error: Error };

export interface BuildOptions {
  /** The last position to project. By default the build runs until it catches up with the log. */
  readonly upTo?: number;
  /** This build's budget for cached rows, in kilobytes. Defaults to the budget for all builds together. */
  readonly memory?: number;
  readonly onProgress?: (progress: BuildProgress) => void;
}

type LogOfBuild = Pick<LogReader, 'head' | 'readOf' | 'chainAt'>;

/** How many log positions to read at a time, including those of irrelevant events. */
const PAGE = 1024;
/** The least time between reports of progress, in ms. */
export const PROGRESS_EVERY = 250;
/**
 * The memory budget for cached rows across all running builds, in kilobytes. It counts only the caches' young
 * generations, so real use is about twice this.
 */
export const MEMORY = 32 * 1024;

interface Build extends BuildRequest {
  file: ViewFileBuild | undefined;
  error: Error | undefined;
}

/** A view that fails to build leaves no file behind and does not stop the others. */
export function buildViews(
  log: LogOfBuild,
  catalogue: EventCatalogue,
  requests: readonly BuildRequest[],
  options: BuildOptions = {},
): BuildOutcome[] {
  const builds = requests.map((request): Build => ({ ...request, file: undefined, error: undefined }));
  const runBuildStep = (build: Build, work: () => void): void => {
    if (build.error) return;
    try {
      work();
    } catch (error) {
      build.error = error instanceof Error ? error : new Error(String(error));
      discardBuild(build);
    }
  };
  try {
    for (const build of builds) {
      runBuildStep(build, () => {
        rmSync(buildingPath(build.path), { force: true });
        build.file = new ViewFileBuild(buildingPath(build.path), build.view, layoutOf(build.view));
      });
    }
    const position = projectLog(log, catalogue, builds, runBuildStep, options);
    const checkpoint = { position, chain: log.chainAt(position) as string };
    return builds.map((build): BuildOutcome => {
      runBuildStep(build, () => {
        build.file?.finish(checkpoint);
        renameFinishedBuild(build.path);
      });
      return build.error
        ? { view: build.view.name, error: build.error }
        : { view: build.view.name, path: build.path, position };
    });
  } catch (error) {
    for (const build of builds) discardBuild(build);
    throw error;
  }
}

function discardBuild(build: Build): void {
  build.file?.abandon();
  for (const suffix of ['', '-journal', '-wal', '-shm']) rmSync(buildingPath(build.path) + suffix, { force: true });
}

/** @returns the position of the last event projected */
function projectLog(
  log: LogOfBuild,
  catalogue: EventCatalogue,
  builds: readonly Build[],
  attempt: (build: Build, work: () => void) => void,
  { upTo = Infinity, memory = MEMORY, onProgress }: BuildOptions,
): number {
  const views = builds.map(({ view }) => view.name);
  const types = [...new Set(builds.flatMap(({ view }) => handledWireNamesOf(view, catalogue)))];
  const start = performance.now();
  let told = start;
  let position = 0;
  while (position < upTo && builds.some(({ error }) => !error)) {
    const end = Math.min(position + PAGE, upTo, log.head().position);
    if (end <= position) break;
    const events = log.readOf(types, position, end).flatMap((stored) => toProjectedEvent(catalogue, stored) ?? []);
    for (const build of builds) attempt(build, () => build.file?.writer.applyAll(events, catalogue));
    position = end;
    if (builds.reduce((sum, { file, error }) => sum + (error ? 0 : (file?.writer.weight ?? 0)), 0) > memory) {
      for (const build of builds) attempt(build, () => build.file?.writer.retire());
    }
    const now = performance.now();
    if (onProgress && now - told >= PROGRESS_EVERY) {
      told = now;
      const head = Math.min(upTo, log.head().position);
      const eventsPerSecond = Math.round((position * 1000) / (now - start));
      onProgress({
        views,
        position,
        head,
        eventsPerSecond,
        secondsLeft: eventsPerSecond > 0 ? (head - position) / eventsPerSecond : undefined,
      });
    }
  }
  return position;
}
