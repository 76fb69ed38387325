// Rebuilds and inspects view files directly, without a running service.
import { openLogReader, type LogReader } from '#event-log';
import type { BuildProgress } from './build.ts';
import { startBuild, type BuiltView, type FailedBuild } from './build-thread.ts';
import type { OwnFile } from './own/file.ts';
import { findViewByName, viewsOf, type Registry } from './registry.ts';
import { ViewDirectory } from './view-directory.ts';
import { openViewFile, ViewFileUnusable } from './view-file.ts';

export interface OfflineParts {
  readonly logFile: string;
  /** Files are in `<directory>/views`. */
  readonly directory: string;
  readonly registry: Registry;
  readonly registryUrl: string;
  readonly own?: OwnFile;
}

/**
 * Rebuilds views, by default all of them. Old files are deleted once their replacements are in place.
 * @throws ViewsLocked if a service has these views open, or Error for an unknown view
 */
export async function rebuildViews(
  parts: OfflineParts,
  names?: readonly string[],
  onProgress?: (progress: BuildProgress) => void,
): Promise<readonly (BuiltView | FailedBuild)[]> {
  const all = viewsOf(parts.registry);
  const chosen = names ? names.map((name) => findViewByName(all, name)) : all;
  const directory = new ViewDirectory(parts.directory);
  let log: LogReader | undefined;
  try {
    log = openLogReader(parts.logFile);
    const requests = chosen.map(({ name, version }) => ({
      view: name,
      path: directory.nextFileName(name, version).path,
    }));
    const settled = await startBuild({ ...parts, log, coresLeft: 0, requests }, onProgress).outcomes;
    for (const outcome of settled) {
      if ('reason' in outcome) continue;
      for (const { path } of directory.filesOf(outcome.view)) if (path !== outcome.path) directory.remove(path);
    }
    return settled;
  } finally {
    log?.close();
    directory.release();
  }
}

export interface OfflineStatus {
  readonly name: string;
  readonly version: number;
  /** A 'missing' or 'unusable' view is built when the service starts. */
  readonly state: 'there' | 'missing' | 'unusable';
  readonly reason?: string;
  readonly position: number;
  readonly lag: number;
}

/** Reads each view file's position, whether or not a service is running. */
export function readViewFileStatuses(parts: Omit<OfflineParts, 'registryUrl'>): OfflineStatus[] {
  const log = openLogReader(parts.logFile);
  try {
    const head = log.head().position;
    return viewsOf(parts.registry).map((view): OfflineStatus => {
      const { name, version } = view;
      const nothing = { name, version, position: 0, lag: head };
      const file = ViewDirectory.filesIn(parts.directory, name).find((one) => one.version === version);
      if (!file) return { ...nothing, state: 'missing' };
      try {
        const { db, checkpoint } = openViewFile(file.path, view, log, 'read');
        db.close();
        return { ...nothing, state: 'there', position: checkpoint.position, lag: head - checkpoint.position };
      } catch (error) {
        if (!(error instanceof ViewFileUnusable)) throw error;
        return { ...nothing, state: 'unusable', reason: error.message };
      }
    });
  } finally {
    log.close();
  }
}
