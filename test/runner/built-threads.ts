// Runs the product's workers from the build, which loads in a third of the time that the sources take, and in threads that are reused.
// Workers that use a test's own registry stay on the sources, because that registry imports them too.
import { syncBuiltinESMExports } from 'node:module';
import threads, { type WorkerOptions } from 'node:worker_threads';
import { ReusedWorker } from './reused-worker.ts';

const SOURCES = new URL('../../src/', import.meta.url).href;
const BUILD = new URL('../../dist/', import.meta.url).href;

const built = (url: string): string => url.replace(SOURCES, BUILD).replace(/\.ts$/, '.js');

// Set by scripts/test.mjs when the build is sure to be fresh.
if (process.env['BIOLITHIC_TEST_BUILT']) {
  threads.Worker = new Proxy(threads.Worker, {
    construct(Worker, [file, options = {}]: [string | URL, WorkerOptions?]) {
      const registryUrl: string | undefined = options.workerData?.registryUrl;
      if (!String(file).startsWith(SOURCES) || registryUrl?.startsWith(SOURCES) === false)
        return new Worker(file, options);
      const workerData = { ...options.workerData, ...(registryUrl && { registryUrl: built(registryUrl) }) };
      return new ReusedWorker(built(String(file)), { ...options, workerData });
    },
  });
  syncBuiltinESMExports();
}
