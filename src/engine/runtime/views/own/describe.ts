// Finds out what an operator's file declares, without running it in this thread.
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { errorCodeOf, type EventCatalogue, VERSION, moduleUrlOf } from '#kernel';
import { layoutOf } from '../layout.ts';
import type { FromDescribing } from './describe-worker.ts';
import { describeFault, isAlwaysConfidential, OWN_HEAP, type OwnCode, type OwnFile, toOwnView } from './file.ts';

const LOAD_SECONDS = 10;

function readCode(path: string): OwnCode {
  try {
    return { path, code: readFileSync(path, 'utf8') };
  } catch (error) {
    throw new Error(`${path}: it cannot be read (${errorCodeOf(error)})`, { cause: error });
  }
}

const versionOf = ({ code }: OwnCode): number => Number.parseInt(hash('sha256', VERSION + code).slice(0, 8), 16) + 1;

/** @throws Error if a rebuild would not be of what the file says now */
export function assertUnedited({ path, version }: OwnFile): void {
  if (versionOf(readCode(path)) !== version)
    throw new Error(`${path} has changed since the start: restart the service`);
}

async function loadInThread(file: OwnCode): Promise<FromDescribing> {
  const url = moduleUrlOf('./describe-worker', import.meta.url);
  const worker = new Worker(url, { workerData: file, resourceLimits: OWN_HEAP });
  const { promise, resolve } = Promise.withResolvers<FromDescribing>();
  const fail = (why: unknown): void => resolve({ fault: describeFault(file, why) });
  const timer = setTimeout(fail, LOAD_SECONDS * 1000, `it was still loading after ${LOAD_SECONDS} s`);
  worker.once('message', resolve).on('error', fail);
  worker.once('exit', () => fail('it waits for something that never comes'));
  return promise.finally(() => {
    clearTimeout(timer);
    void worker.terminate();
  });
}

function findEventFault(name: string, catalogue: EventCatalogue): string | undefined {
  const type = catalogue.findPublished(name);
  if (type === undefined) return catalogue.explainUnpublished(name);
  return isAlwaysConfidential(catalogue, type)
    ? `not every member may read ${name}, so a projection never gets it`
    : undefined;
}

export interface DescribedFile {
  readonly name: string;
  /** Or why it does not load. */
  readonly file: OwnFile | Error;
}

/** @param paths by the projection's name */
export const describeOwnFiles = (
  paths: Readonly<Record<string, string>>,
  catalogue: EventCatalogue,
): Promise<DescribedFile[]> =>
  Promise.all(
    Object.entries(paths).map(async ([name, path]) => ({
      name,
      file: await describeOwnFile(name, path, catalogue).catch((error: Error) => error),
    })),
  );

/** @throws Error that names the file, and the line if there is one */
async function describeOwnFile(name: string, path: string, catalogue: EventCatalogue): Promise<OwnFile> {
  const source = readCode(path);
  const described = await loadInThread(source);
  if ('fault' in described) throw new Error(described.fault);
  for (const event of described.events) {
    const fault = findEventFault(event, catalogue);
    if (fault !== undefined) throw new Error(describeFault(source, fault, event));
  }
  const file = { ...described, name, path, version: versionOf(source) };
  try {
    layoutOf(toOwnView(file));
  } catch (error) {
    const rule = 'Names have a–z, digits and _, and key and since are taken';
    throw new Error(`${describeFault(source, error, 'tables')}. ${rule}`, { cause: error });
  }
  return file;
}
