// Runs types, lint, knip and the suites, and ends with a line `N passed, N failed`, or `N passed, N failed, N skipped` where there is no browser.
// Arguments name suites (folders or files under test/): `node scripts/test.mjs contract`. Each must match one. Without any: everything.
// Flags after the names go to Jest, which then reports by itself: `pages --watch`, `--coverage`, `-t NAME`.
// `quick`: types, format, lint, knip, and the suites that start no service, process or thread, and open no database.
// `thorough`, alone or with names: the same run, with more kills, random cases and wrong values (test/support/thorough.ts).
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync } from 'node:fs';
import { getPriority, setPriority, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const given = process.argv.slice(2);
const firstFlag = given.findIndex((argument) => argument.startsWith('-'));
const words = firstFlag < 0 ? given : given.slice(0, firstFlag);
const flags = given.slice(words.length);
const names = words.filter((word) => word !== 'thorough').map((name) => name.replace(/^(\.\/)?test\//, ''));
const isQuick = names.length === 1 && names[0] === 'quick';

const root = fileURLToPath(new URL('../', import.meta.url));
const bin = join(root, 'node_modules', '.bin');
const env = {
  ...process.env,
  PATH: bin + delimiter + process.env.PATH,
  // Every service starts threads, and every thread loads the product: compiled once, it comes up in half the time.
  NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE ?? join(root, 'node_modules', '.cache', 'compiled'),
  BIOLITHIC_TEST_THOROUGH: words.includes('thorough') ? 'yes' : '',
};

/** Calls that start a service, a process or threads, or open a database. A suite is quick if neither its file nor any under test/ that it imports has one. */
const STARTS =
  /\b(startService|openStores|openViews|openSqliteLog|openEventStoreDbLog|Inquiries|DatabaseSync|Worker|spawn|fork|launch)\(/;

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

/** Files of suites, as jest knows them. */
function listed(...more) {
  const { status, stdout } = spawnSync(join(bin, 'node'), [...jest, '--listTests', '--json', ...more], {
    cwd: root,
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status !== 0) throw new Error('jest could not list the suites');
  return JSON.parse(stdout);
}

const filesOfTests = () => readdirSync(join(root, 'test'), { recursive: true }).map((file) => join('test', file));

/** Jest reads a name as a pattern, and says nothing about one that finds no suite as long as another does. */
function matchesSuite(name) {
  let pattern;
  try {
    pattern = new RegExp(`test/${name}`, 'i');
  } catch {
    return false;
  }
  return filesOfTests().some((file) => file.endsWith('.test.ts') && pattern.test(file));
}

function quickSuites() {
  const files = filesOfTests().map((file) => join(root, file));
  const starting = files.filter((file) => file.endsWith('.ts') && STARTS.test(readFileSync(file, 'utf8')));
  const slow = new Set(listed('--findRelatedTests', ...starting));
  return listed().filter((file) => !slow.has(file));
}

/** Suites in a browser are skipped where there is none: then all of them are. */
function skippedForWantOfBrowser(results) {
  const inBrowser = results.testResults
    .filter(({ name }) => name.startsWith(join(root, 'test', 'browser')))
    .flatMap(({ assertionResults }) => assertionResults);
  return inBrowser.every(({ status }) => status === 'pending') ? inBrowser.length : 0;
}

function count(results, ok) {
  passed += results.numPassedTests;
  // A suite that cannot be loaded has no tests of its own to fail, and a run without tests proves nothing.
  failed += results.numFailedTests + results.numRuntimeErrorTestSuites;
  if (!ok && results.success) failed += 1;
  if (results.numTotalTests === 0) failed += 1;
  skipped = skippedForWantOfBrowser(results);
  if (skipped > 0)
    console.log(`skipped: ${skipped} tests in a browser; install Chromium, or name one with BIOLITHIC_CHROMIUM`);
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
  try {
    if (flags.length > 0) {
      if (!run(join(bin, 'node'), [...jest, ...args(), ...flags], { env: { ...env, TMPDIR: directory } })) failed += 1;
      return;
    }
    const ok = run(join(bin, 'node'), [...jest, ...args(), '--json', `--outputFile=${outputFile}`], {
      env: { ...env, TMPDIR: directory, BIOLITHIC_TEST_BUILT: isQuick ? '' : 'yes' },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    count(JSON.parse(readFileSync(outputFile, 'utf8')), ok);
  } catch (error) {
    console.log(`FAILED: the suites gave no result (${error.message})`);
    failed += 1;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

const unmatched = isQuick ? [] : names.filter((name) => !matchesSuite(name));
if (unmatched.length > 0) {
  for (const name of unmatched) console.log(`FAILED: no suite matches test/${name}`);
  console.log(`0 passed, ${unmatched.length} failed`);
  process.exit(1);
}

// The product builds views at this priority. Above it, busy suites would starve those that wait for a rebuild.
setPriority(Math.max(getPriority(), 10));

if (flags.length === 0 && (isQuick || names.length === 0)) {
  check('types', 'node', ['node_modules/typescript-native/bin/tsc', '--noEmit']);
  check('format (npm run format fixes it)', 'oxfmt', ['--check']);
  check('lint', 'oxlint', ['--deny-warnings', 'src', 'test', 'scripts']);
  check('unused code and unlisted dependencies', 'knip', ['--no-progress']);
}
// Suites use the build for the pages' assets, and to run the product as a process of its own.
if (!isQuick) check('build', 'node', ['scripts/build.mjs']);
runSuites(() => (isQuick ? ['--runTestsByPath', ...quickSuites()] : names.map((name) => `test/${name}`)));
if (flags.length === 0) console.log(`${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
process.exitCode = failed === 0 ? 0 : 1;
