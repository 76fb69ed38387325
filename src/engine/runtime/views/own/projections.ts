// Runs the operator's own projections. Each has its own threads and directory, so that none can hold up the town.
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessageOf } from '#kernel';
import { LiveViews, type ViewsParts } from '../live-views.ts';
import type { OfflineParts } from '../offline.ts';
import type { Registry } from '../registry.ts';
import type { ViewStatus } from '../serving.ts';
import { ViewDirectory } from '../view-directory.ts';
import { RebuildFailed, ViewSupervisor } from '../view-supervisor.ts';
import { assertUnedited, type DescribedFile } from './describe.ts';
import { OWN_VIEW_PREFIX, type OwnFile, toOwnView } from './file.ts';

interface OwnProjection {
  readonly file: OwnFile;
  readonly views: LiveViews;
}

const DIRECTORY = 'projections';
/** Lets `status`, `rebuild` and `verify views` work without the service's flags. */
const DESCRIPTION = 'file.json';

const STALL_SECONDS = 60;

const nameDirectory = ({ name, version }: OwnFile): string => `${name}-${version}`;

function listDirectories(data: string): string[] {
  const parent = join(data, DIRECTORY);
  // An operator may keep the projections' own files here too.
  const paths = existsSync(parent) ? readdirSync(parent).map((name) => join(parent, name)) : [];
  return paths.filter((path) => /-\d+$/.test(path) && existsSync(join(path, DESCRIPTION)));
}

const partsOf = (own: OwnFile, { catalogue }: Registry, data: string) => ({
  own,
  directory: join(data, DIRECTORY, nameDirectory(own)),
  registry: { catalogue, views: [toOwnView(own)], processes: [] },
});

/** The projections that the service last ran on this data. */
export const listOwnOfflineParts = (parts: OfflineParts): OfflineParts[] =>
  listDirectories(parts.directory)
    .map((directory) => JSON.parse(readFileSync(join(directory, DESCRIPTION), 'utf8')) as OwnFile)
    .map((own) => ({ ...parts, ...partsOf(own, parts.registry, parts.directory) }));

/** Gives up on a projection that has work and does none, as when a timer of its own loops. */
function watchForStall(views: LiveViews, giveUp: (why: string) => void): NodeJS.Timeout {
  let before: string | undefined;
  return setInterval(() => {
    const [status] = views.status();
    const now =
      status?.lag && status.state !== 'failed' ? [status.position, status.progress?.position].join() : undefined;
    if (now !== undefined && now === before) giveUp(`it has not moved for ${STALL_SECONDS} s, outside its handlers`);
    before = now;
  }, STALL_SECONDS * 1000).unref();
}

export class OwnProjections {
  readonly running: OwnProjection[] = [];
  private readonly watches: NodeJS.Timeout[] = [];
  private readonly unloaded: (ViewStatus & { readonly reason: string })[] = [];

  /**
   * Deletes the rows of files that were edited or left out. A file that does not load is only reported.
   * @param parts those of the built-in views
   */
  static open(files: readonly DescribedFile[], parts: ViewsParts): OwnProjections {
    const all = new OwnProjections();
    for (const described of files) all.start(described, parts);
    const kept = all.running.map(({ file }) => join(parts.directory, DIRECTORY, nameDirectory(file)));
    for (const directory of listDirectories(parts.directory))
      if (!kept.includes(directory)) rmSync(directory, { recursive: true, force: true });
    return all;
  }

  status(): ViewStatus[] {
    return [...this.running.flatMap(({ views }) => views.status()), ...this.unloaded];
  }

  /** Reports on these projections and the built-in views, and rebuilds any of them. */
  togetherWith(builtIn: LiveViews) {
    const rebuild = async (names: readonly string[]): Promise<void> => {
      for (const { file } of this.running)
        if (names.length === 1 && names[0] === OWN_VIEW_PREFIX + file.name) assertUnedited(file);
      for (const views of [builtIn, ...this.running.map((one) => one.views)]) {
        const chosen = names.filter((name) => views.status().some((one) => one.name === name));
        if (chosen.length > 0) await views.rebuild(chosen);
      }
      const unloaded = this.unloaded.filter(({ name }) => names.includes(name));
      if (unloaded.length > 0) throw new RebuildFailed(unloaded.map(({ name, reason }) => ({ view: name, reason })));
    };
    return { rebuild, status: () => [...builtIn.status(), ...this.status()] };
  }

  async close(): Promise<void> {
    for (const watch of this.watches) clearInterval(watch);
    await Promise.allSettled(this.running.map(({ views }) => views.close()));
  }

  private start({ name, file }: DescribedFile, builtIn: ViewsParts): void {
    const view = OWN_VIEW_PREFIX + name;
    try {
      if (file instanceof Error) throw file;
      const parts = { ...builtIn, ...partsOf(file, builtIn.registry, builtIn.directory) };
      const directory = new ViewDirectory(parts.directory);
      const description = join(parts.directory, DESCRIPTION);
      writeFileSync(`${description}.new`, JSON.stringify(file));
      renameSync(`${description}.new`, description);
      const supervisor = new ViewSupervisor(parts, directory);
      supervisor.opened.catch((error: unknown) => builtIn.onFailed?.(view, errorMessageOf(error)));
      const views = new LiveViews(parts, supervisor);
      this.watches.push(watchForStall(views, (why) => supervisor.giveUp(`${file.path}: ${why}`)));
      this.running.push({ file, views });
    } catch (error) {
      const reason = errorMessageOf(error);
      this.unloaded.push({ name: view, version: 0, state: 'failed', reason, position: 0, lag: 0 });
      builtIn.onFailed?.(view, reason);
    }
  }
}
