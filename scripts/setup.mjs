// Installs the locked dependencies, unless they are there already. It also runs on an older Node, to say which one is needed.
// With `--lean`, only what building and running need: no test tools, linter or type checker.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The devDependencies that build.mjs uses. */
const BUILD_TOOLS = [
  '@swc/core',
  'esbuild',
  'qr',
  '@hpke/dhkem-x25519',
  '@fontsource-variable/atkinson-hyperlegible-next',
];
/** npm passes its flags on to scripts. Those of `npm install --global` or `npm pack --dry-run` are not meant for this install. */
const OUTER_FLAGS = /^npm_config_(global|location|dry_run)$/i;

const root = fileURLToPath(new URL('../', import.meta.url));
const has = (path) => existsSync(join(root, path));
const read = (path) => JSON.parse(readFileSync(join(root, path), 'utf8'));

function isInstalled(lean) {
  return Object.entries(read('package-lock.json').packages).every(([path, { version, dev, optional, devOptional }]) => {
    const isBuildTool = BUILD_TOOLS.some((name) => path === `node_modules/${name}`);
    if (path === '' || (lean && (dev || devOptional) && !isBuildTool)) return true;
    return has(`${path}/package.json`) ? read(`${path}/package.json`).version === version : optional;
  });
}

/** npm installs all devDependencies or none, so it gets a manifest that lists only the wanted ones. */
function manifest(lean) {
  const own = read('package.json');
  const tools = Object.entries(own.devDependencies).filter(([name]) => !lean || BUILD_TOOLS.includes(name));
  return { ...own, scripts: {}, devDependencies: Object.fromEntries(tools) };
}

async function installIn(directory, lean) {
  writeFileSync(join(directory, 'package.json'), JSON.stringify(manifest(lean)));
  for (const file of ['package-lock.json', '.npmrc'].filter(has)) copyFileSync(join(root, file), join(directory, file));
  // Not `npm ci`: it refuses a lock whose optional packages for other platforms the registry in use does not have.
  const flags = ['--include=dev', '--no-progress', '--no-save', '--no-audit', '--no-fund', '--loglevel=error'];
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !OUTER_FLAGS.test(name)));
  const npm = spawn('npm', ['install', ...flags], {
    cwd: directory,
    env,
    stdio: ['ignore', process.stderr, process.stderr],
  });
  const [status] = await once(npm, 'close');
  if (status !== 0) throw new Error('npm did not finish. Fix what it reports above, then try again.');
}

/** Installs beside node_modules and then swaps, so that a failed or interrupted install changes nothing. */
async function install(lean) {
  console.error(`Installing the packages needed to ${lean ? 'build and run' : 'build, run and test'} Biolithic …`);
  const staging = mkdtempSync(join(root, '.staging-'));
  const progress = setInterval(() => console.error(`  still installing (${Math.round(process.uptime())} s)`), 5_000);
  // Ctrl-C ends npm; this process stays to clean up.
  process.once('SIGINT', () => {});
  try {
    await installIn(staging, lean);
    if (has('node_modules')) renameSync(join(root, 'node_modules'), join(staging, 'previous'));
    renameSync(join(staging, 'node_modules'), join(root, 'node_modules'));
  } catch (error) {
    console.error(`The installation failed: ${error.message}`);
    process.exitCode = 1;
  } finally {
    clearInterval(progress);
    rmSync(staging, { recursive: true, force: true });
  }
}

if (process.platform === 'win32') {
  console.error('Biolithic does not run on Windows itself. Use WSL (`wsl --install`), or Docker: see docs/online.md.');
  process.exit(1);
}

const oldest = Number(read('package.json').engines.node.slice('>='.length));
if (Number.parseInt(process.versions.node) < oldest) {
  console.error(
    `Biolithic needs Node ${oldest} or later, and this is ${process.versions.node}. Get it from https://nodejs.org.`,
  );
  process.exit(1);
}

const lean = process.argv.includes('--lean');
// A checkout that has the test tools keeps them.
if (!isInstalled(lean)) await install(lean && !has('node_modules/jest'));
