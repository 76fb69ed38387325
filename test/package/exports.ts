// The names that the built package exports. `exports.json` records those that programs may rely on.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const EXPORTS_FILE = new URL('./exports.json', import.meta.url);
export const LIBRARY = new URL('../../dist/app/library/', import.meta.url);
export const ENTRIES = {
  biolithic: 'index',
  'biolithic/web': 'web',
  'biolithic/events': 'events',
  'biolithic/commands': 'commands',
};

export type Exports = Record<string, string[]>;

const LIST = `
  const entries = process.argv.slice(1).map(async (name) => [name, Object.keys(await import(name))]);
  console.log(JSON.stringify(Object.fromEntries(await Promise.all(entries))));`;

/** Another process imports them, by the names that a user writes. */
export function listExports(): Exports {
  const cwd = fileURLToPath(new URL('../../', import.meta.url));
  const args = ['--input-type=module', '--eval', LIST, ...Object.keys(ENTRIES)];
  return JSON.parse(execFileSync(process.execPath, args, { cwd, encoding: 'utf8' }));
}

export const readRecordedExports = (): Exports => JSON.parse(readFileSync(EXPORTS_FILE, 'utf8'));

/** Builds, and records the new names. It removes none, because that breaks programs. */
export function pinExports(): void {
  execFileSync(process.execPath, [fileURLToPath(new URL('../../scripts/build.mjs', import.meta.url))]);
  const before = readRecordedExports();
  const all = Object.entries(listExports()).map(([entry, names]) => [
    entry,
    [...new Set([...(before[entry] ?? []), ...names])].toSorted(),
  ]);
  writeFileSync(EXPORTS_FILE, `${JSON.stringify(Object.fromEntries(all), undefined, 2)}\n`);
  console.error('Recorded the package’s exports.');
}
