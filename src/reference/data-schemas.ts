// The schemas of the events' data, which `npm run record` generates from their types.
import { readFileSync } from 'node:fs';
import type { JsonSchema as Schema } from '#http';

interface DataSchemas {
  /** By the event's name in code. They include `withheld` properties. */
  readonly events: Readonly<Record<string, Schema>>;
  readonly definitions: Readonly<Record<string, Schema>>;
}

export const readDataSchemas = (): DataSchemas =>
  JSON.parse(readFileSync(new URL('./event-schemas.json', import.meta.url), 'utf8'));

/** The schema of an object without some of its properties. */
export function withoutProperties(schema: Schema, names: readonly string[]): Schema {
  const { properties, required } = schema;
  return {
    ...schema,
    ...(properties && {
      properties: Object.fromEntries(Object.entries(properties).filter(([name]) => !names.includes(name))),
    }),
    ...(required && { required: required.filter((name) => !names.includes(name)) }),
  };
}
