// An operator's own projection file, and how to run it. Only worker threads may run it.
import { type EventCatalogue, maySee, type Viewer } from '#kernel';
import assert from 'node:assert';
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { PublishedEvent } from '../../published.ts';
import { type Columns, temporal, type TemporalTable, type View } from '../../view.ts';

/** What a file exports. The types that its author sees are written by scripts/library/projection-types.mjs. */
export interface OwnExport {
  readonly tables: Readonly<Record<string, Columns>>;
  readonly on: Readonly<Record<string, (event: PublishedEvent, tables: object) => unknown>>;
  readonly query: { readonly table: string; readonly filters?: readonly string[]; readonly readKeys?: boolean };
}

/** The file as it was at the start. Threads that start later run this code, even if the file has been edited since. */
export interface OwnFile extends Omit<OwnExport, 'on'> {
  readonly name: string;
  readonly path: string;
  readonly version: number;
  /** Without types, but with the same line numbers. */
  readonly code: string;
  readonly events: readonly string[];
}

export type OwnCode = Pick<OwnFile, 'path' | 'code'>;

/** Keeps the views' names apart from those of the built-in ones. */
export const OWN_VIEW_PREFIX = 'own-';

/** A file that leaks must not take the town's memory. */
export const OWN_HEAP = { maxOldGenerationSizeMb: 256 };

export const EVERY_MEMBER: Viewer = { linked: true, member: true, roles: ['member'], parties: [] };

/** Whether no event of this type is for every member. That is sure if its audience depends only on people's ids. */
export function isAlwaysConfidential(catalogue: EventCatalogue, type: string): boolean {
  if (catalogue.describe(type).isNeverForAllMembers) return true;
  const get = (_: object, name: string) =>
    /^(person|officer|voter|party|author|by)$/.test(name) ? name : assert.fail();
  try {
    return !maySee(EVERY_MEMBER, catalogue.audienceOf({ type, data: new Proxy({}, { get }) }));
  } catch {
    // The audience depends on what the event says.
    return false;
  }
}

/** Without handlers, which is enough for reading. */
export function toOwnView({ name, version, tables, query }: OwnFile): View<Record<string, TemporalTable>> {
  const lists = query.filters?.map((column) => [column]);
  const toTable = (table: string, columns: Columns) => temporal(columns, table === query.table ? lists : []);
  const entries = Object.entries(tables).map(([table, columns]) => [table, toTable(table, columns)] as const);
  return { name: OWN_VIEW_PREFIX + name, version, tables: Object.fromEntries(entries), project: {} };
}

/** Imports the code as a module, whatever its extension and its package say. */
export async function importOwnCode({ path, code }: OwnCode): Promise<unknown> {
  const url = pathToFileURL(path).href;
  process.exit = () => {
    throw new Error('a projection must not call process.exit');
  };
  registerHooks({
    resolve: (asked, context, next) => (asked === url ? { url, shortCircuit: true } : next(asked, context)),
    load: (asked, context, next) =>
      asked === url ? { format: 'module', source: code, shortCircuit: true } : next(asked, context),
  });
  return ((await import(url)) as { readonly default?: unknown }).default;
}

/** Gives `FILE:LINE: message`. The line is the one that threw, or else the first that has the text `near`. */
export function describeFault({ path, code }: OwnCode, error: unknown, near?: string): string {
  const { stack = '', message = error } = Object(error) as Partial<Error>;
  const thrown = /^\d+/.exec(stack.split(`${pathToFileURL(path).href}:`)[1] ?? '')?.[0];
  const line = thrown ?? (near && code.split('\n').findIndex((one) => one.includes(near)) + 1);
  return `${path}${line ? `:${line}` : ''}: ${String(message)}`;
}
