// The names and properties of the feed's events, as pinned in promised-events.json.
import { readFileSync, writeFileSync } from 'node:fs';
import type { Schema } from '#engine/http/openapi/api-schemas.ts';
import { catalogue } from '#registry.ts';
import { readDataSchemas, withoutProperties } from '#reference/data-schemas.ts';

type Schemas = Readonly<Record<string, Schema>>;

const FILE = new URL('./promised-events.json', import.meta.url);
const readPromised = () => JSON.parse(readFileSync(FILE, 'utf8'));

/** Everything that a program can rely on: each path with its type or its values, and whether it is always there. */
function listPromises({ events, definitions }: { events: Schemas; definitions: Schemas }): Set<string> {
  const promises = new Set<string>();
  function walk(path: string, schema: Schema, within: readonly string[]): void {
    const { $ref, anyOf, oneOf = anyOf ?? [], properties = {}, required = [], items, additionalProperties } = schema;
    if ($ref)
      return void (within.includes($ref) || walk(path, definitions[$ref.split('/').at(-1)!]!, [...within, $ref]));
    for (const type of [schema.type ?? []].flat()) promises.add(`${path}: ${type}`);
    for (const value of schema.enum ?? ('const' in schema ? [schema.const] : [])) promises.add(`${path} = ${value}`);
    for (const name of required) promises.add(`${path}.${name} is always there`);
    for (const one of oneOf) walk(path, one, within);
    for (const [name, one] of Object.entries(properties)) walk(`${path}.${name}`, one, within);
    for (const one of [items, additionalProperties]) if (typeof one === 'object') walk(`${path}[]`, one, within);
  }
  for (const [name, schema] of Object.entries(events)) walk(name, schema, []);
  return promises;
}

const listMissing = (some: Set<string>, all: Set<string>): string[] => [...some].filter((one) => !all.has(one));

const withDefinitions = (events: Schemas) => ({ events, definitions: readDataSchemas().definitions });

export const listBroken = (events: Schemas): string[] =>
  listMissing(listPromises(readPromised()), listPromises(withDefinitions(events)));

export const listUnpinned = (events: Schemas): string[] =>
  listMissing(listPromises(withDefinitions(events)), listPromises(readPromised()));

export const readFeedSchemas = (): Schemas =>
  Object.fromEntries(
    Object.entries(readDataSchemas().events).map(([type, schema]) => [
      catalogue.publishedNameOf(type),
      withoutProperties(schema, catalogue.describe(type).withheld ?? []),
    ]),
  );

const withoutDescriptions = (key: string, value: unknown) =>
  key === 'description' && typeof value === 'string' ? undefined : value;

const toLines = (schemas: Schemas): string =>
  Object.keys(schemas)
    .toSorted()
    .map((name) => `    "${name}": ${JSON.stringify(schemas[name], withoutDescriptions)}`)
    .join(',\n');

/** Adds to the promises, and never takes one back. */
export function pinEvents(): void {
  const { events, definitions } = withDefinitions(readFeedSchemas());
  const broken = listBroken(events);
  if (broken.length > 0) throw new Error(`The feed has promised these:\n${broken.join('\n')}`);
  writeFileSync(
    FILE,
    `{\n  "events": {\n${toLines(events)}\n  },\n  "definitions": {\n${toLines(definitions)}\n  }\n}\n`,
  );
}
