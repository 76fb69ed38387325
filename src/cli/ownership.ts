// What root restores must belong to the service's user, or the service could not write it.
import { existsSync, lchownSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Config } from '#app/config.ts';
import { printNote } from './terminal.ts';

const ROOT = 0;
/** What a directory may hold and still be the restore's own: a new disk's entry, or what an interrupted restore left. */
const LEFTOVER =
  /^(lost\+found|restoring|writer\.(lock|pid)|secrets|evidence|last-backup|last-run|restored|revoked\.jsonl)$/;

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
 * too, of the backup. If the directory holds other things, `--data` may be mistyped, so what root owned there stays
 * root's.
 */
export async function restoreForOwner<T>(
  { data, secrets, evidence }: Config,
  backup: string,
  restore: () => Promise<T>,
): Promise<T> {
  if (process.getuid?.() !== ROOT) return restore();
  const places = [data, dirname(topOf(data)), backup].filter((path) => existsSync(path));
  const owner = places.map((path) => statSync(path)).find(({ uid }) => uid !== ROOT);
  const tops = [data, secrets, evidence].map((path) => (existsSync(path) ? realpathSync(path) : topOf(path)));
  const listRootsFiles = (directories: readonly string[]): string[] =>
    directories.flatMap((top) => [...walkRootsFiles(top)]);
  const isOwn = (top: string): boolean => !existsSync(top) || readdirSync(top).every((name) => LEFTOVER.test(name));
  const before = new Set(listRootsFiles(tops));
  for (const path of listRootsFiles(tops.filter(isOwn))) before.delete(path);
  const restored = await restore().finally(() => {
    if (owner) for (const path of listRootsFiles(tops)) if (!before.has(path)) lchownSync(path, owner.uid, owner.gid);
  });
  const roots = [data, secrets, evidence].find((path) => statSync(path, { throwIfNoEntry: false })?.uid === ROOT);
  if (roots !== undefined)
    printNote(`${roots} belongs to root. If the service runs as another user: chown -R USER: ${roots}`);
  return restored;
}
