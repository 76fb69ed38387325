// Logs that tests once wrote, kept as they were stored. Each folder in logs/ is one set, and never changes.
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { LogReader, StoredEvent } from '#event-log';
import { contentHash, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toProjectedEvent } from '#runtime';

type Log = readonly Recorded[];
export type LogSets = Readonly<Record<string, readonly Log[]>>;

const LOGS = fileURLToPath(new URL('./logs/', import.meta.url));

function readLog(file: string): Log {
  const stored: StoredEvent[] = JSON.parse(brotliDecompressSync(readFileSync(join(LOGS, file))).toString());
  return stored.flatMap((event) => toProjectedEvent(catalogue, event) ?? []);
}

export function readFrozenLogs(): LogSets {
  const sets = Map.groupBy(globSync('*/*.json.br', { cwd: LOGS }).toSorted(), (file) => dirname(file));
  return Object.fromEntries([...sets].map(([set, files]) => [set, files.map(readLog)]));
}

export const discardFrozenLogs = (set: string): void => rmSync(join(LOGS, set), { recursive: true, force: true });

const begunHere = new Set<string>();

/** Adds a log to a new set, unless no community was founded in it. */
export function freezeLog(set: string, log: Pick<LogReader, 'head' | 'readAll'>): void {
  const folder = join(LOGS, set);
  if (existsSync(folder) && !begunHere.has(set))
    throw new Error(`${folder} exists, and frozen logs never change. Choose another name, and run only one suite.`);
  const events: StoredEvent[] = [];
  while (events.length < log.head().position) events.push(...log.readAll(events.length));
  if (!events.some(({ type }) => catalogue.wireNamesOf('CommunityFounded').includes(type))) return;
  begunHere.add(set);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${contentHash(events).slice(0, 8)}.json.br`), brotliCompressSync(JSON.stringify(events)));
  process.stderr.write(`Froze ${events.length} events in ${folder}.\n`);
}
