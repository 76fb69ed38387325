// Whether suites need the build in dist.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** A service in the test's process serves the built assets, and the command line runs the build itself. */
const USES_BUILD = /'#app\/(service|library\/index)\.ts'|'#engine\/http\/opening'|\.\.\/(dist|bin)\//;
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
