// Whether suites need the build in dist, and whether it is older than what it is made from.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

const INPUTS = ['scripts/build.mjs', '.swcrc', 'package.json', 'package-lock.json', 'src'];

/** The build dates `dist/cli.js` to its own start. Folders count too, since they change when a file is deleted. */
export function isBuildStale(root: string): boolean {
  const builtAt = statSync(join(root, 'dist/cli.js'), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).map((file) =>
    join('src', file),
  );
  return [...INPUTS, ...sources].some((input) => statSync(join(root, input)).ctimeMs >= builtAt);
}

/** A service in the test's process serves the built assets, and the command line runs the build itself. */
const USES_BUILD = /'#app\/service\.ts'|'#engine\/http\/opening'|\.\.\/(dist|bin)\//;
const RELATIVE_IMPORT = /^(?:import|export|\}) .*'(\.[^']+\.tsx?)';$/gm;

/** Whether any of the suites uses the build, itself or through what it imports from test/. */
export function needsBuild(suitePaths: readonly string[]): boolean {
  const files = new Set(suitePaths);
  for (const file of files) {
    const code = readFileSync(file, 'utf8').replaceAll(/^import type [^;]*;/gm, '');
    if (USES_BUILD.test(code)) return true;
    for (const [, imported = ''] of code.matchAll(RELATIVE_IMPORT)) files.add(join(dirname(file), imported));
  }
  return false;
}
