// Pins the version of each view and process to hashes of the rows that it makes from the frozen logs.
import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { obligationsView, type Registry, type View } from '#runtime';
import { RememberedView } from '../../support/memory-tables.ts';
import type { LogSets } from './frozen-logs.ts';

/** By `view NAME` or `process NAME`. Each set of logs has its own hash, so adding a set changes no other. */
export type Pins = Record<string, { readonly version: number; readonly hashes: Readonly<Record<string, string>> }>;

export const PINS_FILE = new URL('./pins.json', import.meta.url);

export const readPins = (file: URL | string): Pins => JSON.parse(readFileSync(file, 'utf8'));

/** The version of the obligations view is derived from those of the processes, so each process is pinned by itself. */
const projectionsOf = ({ views, processes }: Registry): View[] => [
  ...views.map((view) => ({ ...view, name: `view ${view.name}` })),
  ...processes.map((one) => ({ ...obligationsView([one]), name: `process ${one.name}`, version: one.version })),
];

/** `unreached` lists the handlers that no event calls, and the tables that get no row. */
export function projectLogs(registry: Registry, sets: LogSets): { pins: Pins; unreached: string[] } {
  const events = Object.values(sets).flat(2);
  const met = new Set(['*', ...events.map(({ type }) => type)]);
  const pins: Pins = {};
  const unreached: string[] = [];
  for (const view of projectionsOf(registry)) {
    const empty = new Set(Object.keys(view.tables));
    const hashes: Record<string, string> = {};
    for (const [set, logs] of Object.entries(sets)) {
      const histories = logs.map((log) => new RememberedView(view, log, registry.catalogue).history());
      for (const { table } of histories.flat()) empty.delete(table);
      hashes[set] = hash('sha256', JSON.stringify(histories)).slice(0, 12);
    }
    pins[view.name] = { version: view.version, hashes };
    for (const table of empty) unreached.push(`${view.name}: table ${table}`);
    for (const type of Object.keys(view.project)) if (!met.has(type)) unreached.push(`${view.name}: event ${type}`);
  }
  return { pins, unreached };
}

/** @throws Error if a service that ran the recorded code would keep rows that today's code does not make */
export function assertVersionsRose(recorded: Pins, current: Pins): void {
  const faults = Object.entries(current).flatMap(([name, { version, hashes }]) => {
    const before = recorded[name];
    if (!before || version > before.version) return [];
    const advice = `Set its \`version\` to ${before.version + 1}.`;
    if (version < before.version) return `The ${name} has gone back from version ${before.version}. ${advice}`;
    const kept = Object.keys(hashes).filter((set) => set in before.hashes);
    if (kept.length === 0) throw new Error('No recorded set of frozen logs is left to compare with. Put them back.');
    const hasChanged = kept.some((set) => before.hashes[set] !== hashes[set]);
    return hasChanged ? `The ${name} makes different rows than before, but is still version ${version}. ${advice}` : [];
  });
  if (faults.length > 0)
    throw new Error(
      `${faults.join('\n')}\nWithout a new version, an upgraded service keeps its old rows. The version is next to the name, usually in a *.view.ts or *.process.ts file. Then run \`npm run view-hashes\`. If the rows were not meant to change, fix the code instead.`,
    );
}

/** Writes one line for each view, or nothing at all if a version should have risen. */
export function recordPins(file: URL | string, current: Pins): void {
  assertVersionsRose(readPins(file), current);
  const lines = Object.entries(current).map(([name, pin]) => `  "${name}": ${JSON.stringify(pin)}`);
  writeFileSync(file, `{\n${lines.toSorted().join(',\n')}\n}\n`);
}
