// The directory of view files, and the lock that lets only one process write to them.
// Files are named `<view>-v<version>.<build>.sqlite`. Each build gets a new number, so the old file stays readable
// while the new one is swapped in, and a write-ahead log is never paired with the wrong file.
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { syncToDisk } from '#event-log';
import { MEMO_SUFFIX } from './memo.ts';

export interface ViewFileName {
  readonly path: string;
  readonly view: string;
  readonly version: number;
  readonly build: number;
}

/** Another process has these views open for writing. */
export class ViewsLocked extends Error {
  constructor(directory: string) {
    super(`${directory}: another process keeps these views`);
    this.name = 'ViewsLocked';
  }
}

const FILE = /^([a-z0-9-]+)-v(\d+)\.(\d+)\.sqlite$/;
const LEFT_OVER = /\.building(-\w+)?$/;

export class ViewDirectory {
  readonly path: string;
  private readonly lock: DatabaseSync;

  /** Creates `<directory>/views` if it is missing. @throws ViewsLocked */
  constructor(directory: string) {
    this.path = join(directory, 'views');
    mkdirSync(this.path, { recursive: true, mode: 0o700 });
    this.lock = new DatabaseSync(join(this.path, 'lock.sqlite'));
    try {
      this.lock.exec('BEGIN EXCLUSIVE');
    } catch (error) {
      this.lock.close();
      if ((error as { errcode?: number }).errcode === 5) throw new ViewsLocked(this.path);
      throw error;
    }
    for (const name of readdirSync(this.path))
      if (LEFT_OVER.test(name)) rmSync(join(this.path, name), { recursive: true, force: true });
  }

  /** A view's files, the newest build first. */
  filesOf(view: string): ViewFileName[] {
    return filesOf(this.path, view);
  }

  /** Like `filesOf`, but read-only: it takes no lock and creates nothing. */
  static filesIn(directory: string, view: string): ViewFileName[] {
    const path = join(directory, 'views');
    return existsSync(path) ? filesOf(path, view) : [];
  }

  /** The file name for a view's next build. */
  nextFileName(view: string, version: number): ViewFileName {
    const build = (this.filesOf(view)[0]?.build ?? 0) + 1;
    return { path: join(this.path, `${view}-v${version}.${build}.sqlite`), view, version, build };
  }

  /** Deletes a view file, which must not be open. */
  remove(path: string): void {
    for (const suffix of ['', '-wal', '-shm', '-journal', MEMO_SUFFIX]) rmSync(path + suffix, { force: true });
  }

  release(): void {
    if (this.lock.isOpen) this.lock.close();
  }
}

function filesOf(directory: string, view: string): ViewFileName[] {
  const files = readdirSync(directory).flatMap((name): ViewFileName[] => {
    const [, of, version, build] = FILE.exec(name) ?? [];
    return of === view ? [{ path: join(directory, name), view, version: Number(version), build: Number(build) }] : [];
  });
  return files.sort((a, b) => b.build - a.build);
}

/** A file's temporary path while it is being built. */
export const buildingPath = (path: string): string => `${path}.building`;

/** Durably renames a finished build to its final name. No connection may have it open. */
export function renameFinishedBuild(path: string): void {
  syncToDisk(buildingPath(path));
  renameSync(buildingPath(path), path);
  syncToDisk(join(path, '..'));
}
