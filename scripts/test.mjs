// Runs types, format, lint, knip and the suites, and ends with a line `N passed, N failed`, or `N passed, N failed, N skipped` where there is no browser.
// Without arguments, or with `quick`, it leaves out the slow kinds of suites (test/runner/quick-run.mjs).
// `thorough` runs every suite, with more kills, random cases and wrong values (test/support/thorough.ts). It also goes with names.
// Names choose suites (folders or files under test/), and skip the checks: `node scripts/test.mjs contract`. Each must match one.
// `--shard=1/3` runs a third of the suites. The checks are part of the first shard.
// Other flags after the names go to Jest, which then reports by itself: `pages --watch`, `--coverage`, `-t NAME`. Without names, it sees every suite.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync } from 'node:fs';
import { availableParallelism, getPriority, setPriority, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { needsBuild } from '../test/runner/build-state.ts';
import { isQuickSuite, THOROUGH_ADDS } from '../test/runner/quick-run.mjs';
import { recordTimes } from '../test/runner/times.ts';
import { isBuildStale } from './build-state.ts';

/** About how long each run takes on two cores. */
const MINUTES = { quick: 5, thorough: 75 };

const given = process.argv.slice(2);
const shard = takeShard(given);
const firstFlag = given.findIndex((argument) => argument.startsWith('-'));
const words = firstFlag < 0 ? given : given.slice(0, firstFlag);
const flags = given.slice(words.length);
const names = words.filter((word) => !Object.hasOwn(MINUTES, word)).map((name) => name.replace(/^(\.\/)?test\//, ''));
const isThorough = words.includes('thorough');
const isWholeRun = names.length === 0 && flags.length === 0;
const isQuick = isWholeRun && !isThorough;

/** Removes `--shard=1/3` or `--shard 1/3` from the arguments, and returns its value. */
function takeShard(args) {
  const at = args.findIndex((argument) => /^--shard(=|$)/.test(argument));
  if (at < 0) return undefined;
  const [flag, value] = args.splice(at, args[at] === '--shard' ? 2 : 1);
  return value ?? flag.slice('--shard='.length);
}

function isValidShard(text) {
  const [, index, count] = /^([1-9]\d*)\/([1-9]\d*)$/.exec(text) ?? [];
  return Number(index) <= Number(count);
}

const root = fileURLToPath(new URL('../', import.meta.url));
const bin = join(root, 'node_modules', '.bin');
const env = {
  ...process.env,
  PATH: bin + delimiter + process.env.PATH,
  // Every service starts threads, and every thread loads the product: compiled once, it comes up in half the time.
  NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE ?? join(root, 'node_modules', '.cache', 'compiled'),
  BIOLITHIC_TEST_THOROUGH: isThorough ? 'yes' : '',
};

let passed = 0;
let failed = 0;
let skipped = 0;

function run(command, args, options = {}) {
  return spawnSync(command, args, { cwd: root, env, stdio: 'inherit', ...options }).status === 0;
}

function check(title, command, args) {
  const ok = run(command, args);
  console.log(`${ok ? 'passed' : 'FAILED'}: ${title}`);
  if (ok) passed += 1;
  else failed += 1;
}

/** With a heap that starts large, loading a service takes a seventh less CPU time. */
const HEAP = ['--min-semi-space-size=64', '--initial-old-space-size=512'];
const jest = [...HEAP, '--disable-warning=ExperimentalWarning', join(root, 'node_modules', 'jest', 'bin', 'jest.js')];

const suites = readdirSync(join(root, 'test'), { recursive: true }).filter((file) => file.endsWith('.test.ts'));

/** Jest reads a name as a pattern, and says nothing about one that finds no suite as long as another does. */
function suitesNamed(name) {
  let pattern;
  try {
    pattern = new RegExp(`test/${name}`, 'i');
  } catch {
    return [];
  }
  return suites.filter((suite) => pattern.test(`test/${suite}`));
}

/** The browsers that tests need: which suites run in each, and how to get it. */
const BROWSERS = [
  { paths: /\/test\/browser\/(?!webkit\.)[^/]+$/, remedy: 'install Chromium, or name one with BIOLITHIC_CHROMIUM' },
  { paths: /\/test\/browser\/webkit\./, remedy: 'install webkit2gtk-driver, xvfb and xauth' },
];

/** Suites are skipped if their browser is missing: then all of that browser's are. */
function countSkipped(results, { paths, remedy }) {
  const tests = results.testResults
    .filter(({ name }) => paths.test(name))
    .flatMap(({ assertionResults }) => assertionResults);
  if (tests.length === 0 || tests.some(({ status }) => status !== 'pending')) return;
  skipped += tests.length;
  console.log(`skipped: ${tests.length} tests in a browser; ${remedy}`);
}

function count(results, ok) {
  passed += results.numPassedTests;
  // A suite that cannot be loaded has no tests of its own to fail, and a run without tests proves nothing.
  failed += results.numFailedTests + results.numRuntimeErrorTestSuites;
  if (!ok && results.success) failed += 1;
  if (results.numTotalTests === 0) failed += 1;
  for (const browser of BROWSERS) countSkipped(results, browser);
  for (const [kind, marked] of [
    ['pending', results.numPendingTests - skipped],
    ['todo', results.numTodoTests],
  ]) {
    if (marked === 0) continue;
    console.log(`FAILED: ${marked} tests are marked ${kind}; every test must run`);
    failed += marked;
  }
}

/** In memory where there is room, 4 GiB: every service makes some twenty files, and would wait for the disk with each of them. */
function temporary() {
  const memory = '/dev/shm';
  try {
    const { bavail, bsize } = statfsSync(memory);
    if (!process.env.TMPDIR && bavail * bsize > 4 * 2 ** 30) return memory;
  } catch {
    // There is none on this system.
  }
  return tmpdir();
}

function runSuites(args) {
  const directory = mkdtempSync(join(temporary(), 'biolithic-test-'));
  const outputFile = join(directory, 'results.json');
  // Ctrl-C ends the suites; what they leave is cleared away all the same.
  process.once('SIGINT', () => {});
  const isWatching = flags.some((flag) => flag.startsWith('--watch'));
  const suitesEnv = { ...env, TMPDIR: directory, BIOLITHIC_TEST_BUILT: isWatching || isBuildStale(root) ? '' : 'yes' };
  const command = [...jest, ...args, ...(shard === undefined ? [] : [`--shard=${shard}`])];
  try {
    if (flags.length > 0) {
      if (!run(process.execPath, [...command, ...flags], { env: suitesEnv })) failed += 1;
      return;
    }
    const ok = run(process.execPath, [...command, '--json', `--outputFile=${outputFile}`], {
      env: suitesEnv,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    const results = JSON.parse(readFileSync(outputFile, 'utf8'));
    count(results, ok);
    if (isThorough && process.env.BIOLITHIC_TEST_TIMES) recordTimes(results.testResults);
  } catch (error) {
    console.log(`FAILED: the suites gave no result (${error.message})`);
    failed += 1;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

const mistakes = names.filter((name) => suitesNamed(name).length === 0).map((name) => `no suite matches test/${name}`);
if (shard !== undefined && !isValidShard(shard))
  mistakes.push('--shard takes a part and the number of parts, such as 1/3');
if (mistakes.length > 0) {
  for (const mistake of mistakes) console.log(`FAILED: ${mistake}`);
  console.log(`0 passed, ${mistakes.length} failed`);
  process.exit(1);
}

// The product builds views at this priority. Above it, busy suites would starve those that wait for a rebuild.
setPriority(Math.max(getPriority(), 10));

const quickSuites = isQuick ? suites.filter(isQuickSuite) : [];
if (isWholeRun && shard === undefined) {
  console.log(
    isQuick
      ? `The checks and ${quickSuites.length} of ${suites.length} suites. This takes about ${MINUTES.quick} minutes on two cores.`
      : `The checks and all ${suites.length} suites. This takes about ${MINUTES.thorough} minutes on two cores.`,
  );
}
if (isWholeRun && (shard === undefined || shard.startsWith('1/'))) {
  check('types', 'node', ['node_modules/typescript-native/bin/tsc', '--noEmit']);
  check('format (npm run format fixes it)', 'oxfmt', ['--check']);
  check('lint', 'oxlint', ['--deny-warnings', 'src', 'test', 'scripts', 'deploy', 'examples']);
  check('unused code and unlisted dependencies', 'knip', ['--no-progress']);
}
const chosen = names.length > 0 ? names.flatMap(suitesNamed) : suites;
if (isBuildStale(root) && needsBuild(chosen.map((suite) => join(root, 'test', suite))))
  check('build', 'node', ['scripts/build.mjs']);
// Given as paths, all the quick suites would be listed again in Jest's summary.
const quickArgs = quickSuites.map((suite) => `--testMatch=**/test/${suite}`);
// These suites hardly wait, so a worker without a core of its own only slows the others down.
if (availableParallelism() <= 2) quickArgs.push('--maxWorkers=2');
runSuites(isQuick ? quickArgs : names.map((name) => `test/${name}`));
if (isQuick) {
  console.log(`\n"npm test -- thorough" takes about ${MINUTES.thorough} minutes, and is what CI runs. It adds:`);
  console.log(`${THOROUGH_ADDS.map((what) => `  - ${what}`).join('\n')}\n`);
}
if (flags.length === 0) console.log(`${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
process.exitCode = failed === 0 ? 0 : 1;
