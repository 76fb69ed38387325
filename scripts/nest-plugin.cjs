// Makes `nest build` and `nest start` run build.mjs. Nest's own builders know nothing of workers, styles and browser scripts.
// nest-cli.json names this file from node_modules. Its `exec` replaces Nest's shell with Node, so that signals reach the service.
const { spawnSync } = require('node:child_process');

const isWatching = process.argv.includes('--watch') || process.argv.includes('-w');

/** Nest calls this before each compilation, for a transformer of source files. */
exports.before = () => {
  const { status } = spawnSync(process.execPath, ['scripts/build.mjs'], { stdio: 'inherit' });
  if (status !== 0 && !isWatching) throw new Error('The build failed.');
  return () => (file) => file;
};
