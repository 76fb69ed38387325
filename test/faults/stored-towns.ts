// Opens the towns of a stored sample, each of which has the files of a data directory by name.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect } from '@jest/globals';
import { logFileIn, openLogReader, verifyLog } from '#event-log';
import { instantOf, msOfDuration, SimulatedClock, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { differingViews } from '../support/rebuilt.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';

const decode = (name: string) =>
  JSON.parse(brotliDecompressSync(readFileSync(new URL(name, import.meta.url))).toString());

export const readSample = <T>(name: string): T[] => decode(name);

/** For a sample of one town. */
export const filesOf = (name: string): Record<string, string> => decode(name);

function listPaths(path: string, value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => listPaths(path, one));
  const properties = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return [path, ...properties.flatMap(([name, one]) => listPaths(`${path}.${name}`, one))];
}

/** Writes the town's files, and returns its events. */
export function unpack(files: Record<string, string>, data: string): Recorded[] {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(data, name)), { recursive: true, mode: 0o700 });
    writeFileSync(join(data, name), content, { encoding: 'latin1', mode: 0o600 });
  }
  const log = openLogReader(logFileIn(data));
  const events: Recorded[] = [];
  for (let after = 0; after < log.head().position; after += 500)
    events.push(...log.readAll(after, 500).flatMap((one) => toRecordedEvent(catalogue, one) ?? []));
  log.close();
  return events;
}

/** Opens the town, lets a month pass, and returns what its log had. */
async function runOn(files: Record<string, string>, data: string): Promise<string[]> {
  const paths = unpack(files, data).flatMap(({ type, data: properties }) => listPaths(type, properties));
  await verifyLog(logFileIn(data));
  const log = openLogReader(logFileIn(data));
  const { time } = log.head();
  log.close();
  const here = await startTestService({ data, clock: new SimulatedClock(time) });
  try {
    await here.passTime(instantOf(time + msOfDuration({ days: 30 })));
    expect(here.service.obligations.status()).toMatchObject({ aside: [], ready: true });
    expect(await differingViews(data)).toEqual([]);
  } finally {
    await here.close();
  }
  return paths;
}

/** Runs each town on, and returns the events and properties that they had, such as `RoleRecalled.notHeld`. */
export async function runTownsOn(sample: string): Promise<Set<string>> {
  const found = new Set<string>();
  for (const files of readSample<Record<string, string>>(sample)) {
    const place = temporaryDirectory();
    for (const path of await runOn(files, place.path).finally(() => place.remove())) found.add(path);
  }
  return found;
}
