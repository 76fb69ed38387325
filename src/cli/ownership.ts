// What root restores must belong to the service's user, or the service could not write it.
import { existsSync, lchownSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Config } from '#app/config.ts';
import { printNote } from './terminal.ts';

const ROOT = 0;

/** The directory if it exists. Otherwise the first one that has to be made on the way to it. */
const topOf = (directory: string): string =>
  existsSync(directory) || existsSync(dirname(directory)) ? directory : topOf(dirname(directory));

function* walkRootsFiles(path: string): Generator<string> {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats?.uid === ROOT) yield path;
  if (stats?.isDirectory()) for (const name of readdirSync(path)) yield* walkRootsFiles(join(path, name));
}

/**
 * Runs a restore. As root, it then gives what it made to the owner of the place where the data goes or, if that is root
 * too, of the backup. What root owned before stays root's, except an empty directory, in case `--data` was mistyped.
 */
export async function restoreForOwner<T>(
  { data, secrets, evidence }: Config,
  backup: string,
  restore: () => Promise<T>,
): Promise<T> {
  if (process.getuid?.() !== ROOT) return restore();
  const places = [data, dirname(topOf(data)), backup].filter((path) => existsSync(path));
  const owner = places.map((path) => statSync(path)).find(({ uid }) => uid !== ROOT);
  if (!owner) {
    const restored = await restore();
    printNote(`The files belong to root. If the service runs as another user: chown -R USER: ${data}`);
    return restored;
  }
  const tops = [data, secrets, evidence].map((path) => (existsSync(path) ? realpathSync(path) : topOf(path)));
  const listRootsFiles = (): Set<string> => new Set(tops.flatMap((top) => [...walkRootsFiles(top)]));
  const before = listRootsFiles();
  for (const top of tops) if (before.has(top) && readdirSync(top).length === 0) before.delete(top);
  try {
    const restored = await restore();
    printNote(`The files belong to the user with id ${owner.uid}, as whom the service must run.`);
    return restored;
  } finally {
    for (const path of listRootsFiles()) if (!before.has(path)) lchownSync(path, owner.uid, owner.gid);
  }
}
