// Whether the build in dist is older than what it is made from.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const INPUTS = ['scripts/build.mjs', '.swcrc', 'package.json', 'package-lock.json'];
const FOLDERS = ['src', 'scripts/library'];

/** The build dates `dist/cli.js` to its own start. Folders count too, since they change when a file is deleted. */
export function isBuildStale(root: string): boolean {
  const builtAt = statSync(join(root, 'dist/cli.js'), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const sources = FOLDERS.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  );
  return [...INPUTS, ...FOLDERS, ...sources].some((input) => statSync(join(root, input)).ctimeMs >= builtAt);
}
