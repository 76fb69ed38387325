// Whether the build in dist is older than what it is made from.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const INPUTS = [
  'scripts/build.mjs',
  'scripts/projection-types.mjs',
  '.swcrc',
  'package.json',
  'package-lock.json',
  'src',
];

/** The build dates `dist/cli.js` to its own start. Folders count too, since they change when a file is deleted. */
export function isBuildStale(root: string): boolean {
  const builtAt = statSync(join(root, 'dist/cli.js'), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).map((file) =>
    join('src', file),
  );
  return [...INPUTS, ...sources].some((input) => statSync(join(root, input)).ctimeMs >= builtAt);
}
