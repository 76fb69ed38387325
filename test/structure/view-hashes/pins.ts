// Pins the version of each view and process to hashes of the rows that it makes from the frozen logs.
import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { obligationsView, type Registry, type View } from '#runtime';
import { RememberedView } from '../../support/memory-tables.ts';
import type { LogSets } from './frozen-logs.ts';

/** Keyed by `view NAME` or `process NAME`. */
type ByView<T> = Record<string, T>;

export interface Pins {
  readonly versions: ByView<number>;
  /** One block for each set of logs, so a new set only adds lines. A view that makes no rows from a set is left out. */
  readonly hashes: Record<string, ByView<string>>;
}

export const PINS_FILE = new URL('./pins.json', import.meta.url);

export const readPins = (file: URL | string): Pins => JSON.parse(readFileSync(file, 'utf8'));

/** The version of the obligations view is derived from those of the processes, so each process is pinned by itself. */
const projectionsOf = ({ views, processes }: Registry): View[] =>
  [
    ...views.map((view) => ({ ...view, name: `view ${view.name}` })),
    ...processes.map((one) => ({ ...obligationsView([one]), name: `process ${one.name}`, version: one.version })),
  ].toSorted((a, b) => (a.name < b.name ? -1 : 1));

/** `unreached` lists the handlers that no event calls, and the tables that get no row. */
export function projectLogs(registry: Registry, sets: LogSets): { pins: Pins; unreached: string[] } {
  const events = Object.values(sets).flat(2);
  const met = new Set(['*', ...events.map(({ type }) => type)]);
  const pins: Pins = { versions: {}, hashes: {} };
  const unreached: string[] = [];
  for (const view of projectionsOf(registry)) {
    const empty = new Set(Object.keys(view.tables));
    pins.versions[view.name] = view.version;
    for (const [set, logs] of Object.entries(sets)) {
      const histories = logs.map((log) => new RememberedView(view, log, registry.catalogue).history());
      const rows = histories.flat();
      for (const { table } of rows) empty.delete(table);
      const hashes = (pins.hashes[set] ??= {});
      if (rows.length > 0) hashes[view.name] = hash('sha256', JSON.stringify(histories)).slice(0, 12);
    }
    for (const table of empty) unreached.push(`${view.name}: table ${table}`);
    for (const type of Object.keys(view.project)) if (!met.has(type)) unreached.push(`${view.name}: event ${type}`);
  }
  return { pins, unreached };
}

/** @throws Error if a service that ran the recorded code would keep rows that today's code does not make */
export function assertVersionsRose(recorded: Pins, current: Pins): void {
  const kept = Object.keys(current.hashes).filter((set) => set in recorded.hashes);
  const faults = Object.entries(current.versions).flatMap(([name, version]) => {
    const before = recorded.versions[name];
    if (before === undefined || version > before) return [];
    const advice = `Set its \`version\` to ${before + 1}.`;
    if (version < before) return `The ${name} has gone back from version ${before}. ${advice}`;
    if (kept.length === 0) throw new Error('No recorded set of frozen logs is left to compare with. Put them back.');
    const hasChanged = kept.some((set) => recorded.hashes[set]?.[name] !== current.hashes[set]?.[name]);
    return hasChanged ? `The ${name} makes different rows than before, but is still version ${version}. ${advice}` : [];
  });
  if (faults.length > 0)
    throw new Error(
      `${faults.join('\n')}\nWithout a new version, an upgraded service keeps its old rows. The version is next to the name, usually in a *.view.ts or *.process.ts file. Then run \`npm run record\`. If the rows were not meant to change, fix the code instead.`,
    );
}

/** Writes nothing if a version should have risen. */
export function recordPins(file: URL | string, current: Pins): void {
  assertVersionsRose(readPins(file), current);
  writeFileSync(file, `${JSON.stringify(current, null, 2)}\n`);
}
