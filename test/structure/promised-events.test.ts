// Programs rely on the feed's names and properties, so those of a release stay for good.
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import type { Schema } from '#engine/http/openapi/api-schemas.ts';
import { EventCatalogue, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toPublishedEvent } from '#runtime';
import { readDataSchemas, withoutProperties } from '#web/site/meanings/data-schemas.ts';

type Schemas = Readonly<Record<string, Schema>>;

/** The feed's events in 1.4, without their descriptions. */
const promised = JSON.parse(readFileSync(new URL('./promised-events.json', import.meta.url), 'utf8'));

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

function listBroken(events: Schemas): string[] {
  const kept = listPromises({ events, definitions: readDataSchemas().definitions });
  return [...listPromises(promised)].filter((promise) => !kept.has(promise));
}

const today: Schemas = Object.fromEntries(
  Object.entries(readDataSchemas().events).map(([type, schema]) => [
    catalogue.publishedNameOf(type),
    withoutProperties(schema, catalogue.describe(type).withheld ?? []),
  ]),
);

test('the feed has every name and property that it had in 1.4', () => {
  expect(listBroken(today)).toEqual([]);
});

test('a new name or a dropped property would be noticed', () => {
  const { 'community.founded.v2': founded, ...others } = today;
  expect(listBroken({ ...others, 'community.founded.v3': founded! })).toContain('community.founded.v2: object');
  expect(listBroken({ ...today, 'community.founded.v2': withoutProperties(founded!, ['timeZone']) })).toContain(
    'community.founded.v2.timeZone: string',
  );
});

test('a new stored version keeps its name on the feed', () => {
  const upcasters = { 'yard.swept.v1': () => ({ brooms: 1 }) };
  const own = new EventCatalogue([
    { Swept: { wire: 'yard.swept.v2', publishedAs: 'yard.swept.v1', visibility: 'public', upcasters } },
  ]);
  for (const stored of [own.decode('yard.swept.v1', {}), own.decode('yard.swept.v2', { brooms: 1 })])
    expect(toPublishedEvent(own, { ...stored, time: 0 } as Recorded)).toMatchObject({
      type: 'yard.swept.v1',
      data: { brooms: 1 },
    });
  expect([own.findPublished('yard.swept.v1'), own.findPublished('yard.swept.v2')]).toEqual(['Swept', undefined]);
});
