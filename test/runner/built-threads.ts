// Runs the product's workers from the build, which loads in a third of the time that the sources take, and in threads that are reused.
// Workers that use a test's own registry stay on the sources, because that registry imports them too.
import processes from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { fileURLToPath } from 'node:url';
import threads, { type WorkerOptions } from 'node:worker_threads';
import { ReusedWorker } from './reused-worker.ts';

const SOURCES = new URL('../../src/', import.meta.url).href;
const BUILD = new URL('../../dist/', import.meta.url).href;

const built = (url: string): string => url.replace(SOURCES, BUILD).replace(/\.ts$/, '.js');

/**
 * Never reused: tests terminate builds halfway, and check which thread answers their own inquiries. An operator's
 * projection file changes the thread that runs it.
 */
const OWN_THREAD = /(build|describe)-worker\.[jt]s$|inquiry-worker\.ts$/;

function fromBuild(file: string, options: WorkerOptions): [string, WorkerOptions] {
  const registryUrl: string | undefined = options.workerData?.registryUrl;
  if (registryUrl?.startsWith(SOURCES) === false) return [file, options];
  const workerData = { ...options.workerData, ...(registryUrl && { registryUrl: built(registryUrl) }) };
  return [built(file), { ...options, workerData }];
}

const BACKUP = `${SOURCES}app/backups/backup-worker.ts`;
/** Keeps a backup at the tests' priority. At its own, the lowest, it would starve beside them. */
const SAME_PRIORITY = `--import=${new URL('./same-priority.mjs', import.meta.url).href}`;
const withBuiltBackup = (arg: string): string[] =>
  arg === fileURLToPath(BACKUP) ? [SAME_PRIORITY, fileURLToPath(built(BACKUP))] : [arg];

// Set by scripts/test.mjs when the build is sure to be fresh, so not with `--watch`.
if (process.env['BIOLITHIC_TEST_BUILT']) {
  threads.Worker = new Proxy(threads.Worker, {
    construct(Worker, [source, given = {}]: [string | URL, WorkerOptions?]) {
      if (!String(source).startsWith(SOURCES)) return new Worker(source, given);
      const [file, options] = fromBuild(String(source), given);
      return OWN_THREAD.test(file) || options.workerData?.own
        ? new Worker(new URL(file), options)
        : new ReusedWorker(file, options);
    },
  });
  // Each nightly backup is made by a process of its own.
  processes.execFile = new Proxy(processes.execFile, {
    apply: (execFile, _, [file, args, ...rest]) =>
      Reflect.apply(execFile, processes, [file, Array.isArray(args) ? args.flatMap(withBuiltBackup) : args, ...rest]),
  });
  syncBuiltinESMExports();
}
