// Decorators and helpers that describe routes for the OpenAPI document. A decorated class can be used wherever a schema
// is expected.
import type { Column, Columns, FactTable, TemporalTable } from '#runtime';
import { describeRoute, type ResponseShape } from './metadata.ts';

/** Gives a route a one-line summary, and optionally a longer description. */
export const Describes =
  (summary: string, description?: string): MethodDecorator =>
  (target, name) =>
    describeRoute(target, name, { summary, ...(description === undefined ? {} : { description }) });

type Body = [
  of: ResponseShape['of'] | (abstract new (...args: never[]) => object),
  as?: ResponseShape['as'],
  rest?: Pick<ResponseShape, 'status' | 'mediaType'>,
];

const startsWithName = (args: Body | [string, ...Body]): args is [string, ...Body] => typeof args[0] === 'string';

/**
 * Describes the 2xx response. 'page' means `{ rows, next? }`, 'counted page' adds `total?`, and 'list' is an array. A
 * command that returns a plain Acknowledgement does not need this.
 *
 * A JSON schema needs a name, which generated clients give to its type: `@Answers('Lot', lotRow, 'page')` declares
 * `Lot` and `LotPage`. A class has its own name, and a file needs none.
 */
export const Answers =
  (...args: Body | [name: string, ...Body]): MethodDecorator =>
  (target, method) => {
    const [name, of, as = 'one', rest] = startsWithName(args) ? args : [undefined, ...args];
    describeRoute(target, method, { answers: { name, of: of as ResponseShape['of'], as, ...rest } });
  };

/** Marks a command that always creates something with `newId()`, so that its acknowledgement always has an `id`. */
export const Creates = (): MethodDecorator => (target, name) => describeRoute(target, name, { creates: true });

/** Declares another status that has the same body as the one in `Answers`. */
export const AlsoAnswers =
  (status: number, description: string): MethodDecorator =>
  (target, name) =>
    describeRoute(target, name, { alsoAnswers: { status, description } });

/** Lists the rejections that the route can give, in addition to the common ones. */
export const Rejects =
  (...names: readonly string[]): MethodDecorator =>
  (target, name) =>
    describeRoute(target, name, { rejects: names });

/** Marks a route as resumable with the `Last-Event-ID` header. */
export const Resumes = (): MethodDecorator => (target, name) => describeRoute(target, name, { resumes: true });

const SCHEMAS: Record<string, object> = {
  text: { type: 'string' },
  integer: { type: 'integer' },
  boolean: { type: 'boolean' },
  instant: { type: 'string', format: 'date-time' },
  json: {},
};

type Words = Readonly<Record<string, unknown>>;

export function makeNullable(schema: object): object {
  if (typeof schema === 'function') return { anyOf: [schema, { type: 'null' }] };
  const { type, enum: listed } = schema as { readonly type?: string; readonly enum?: readonly unknown[] };
  if (type === undefined) {
    const { description, ...shape } = schema as Words;
    return { anyOf: [shape, { type: 'null' }], description };
  }
  return { ...schema, type: [type, 'null'], ...(listed ? { enum: [...new Set([...listed, null])] } : {}) };
}

/** Combines a column's type with the description or schema given for it. */
function schemaOfColumn(column: Column, said: object | string = {}): object {
  if (typeof said === 'string') return schemaOfColumn(column, { description: said });
  const nullable = column.endsWith('?');
  const schema = typeof said === 'function' ? said : { ...SCHEMAS[nullable ? column.slice(0, -1) : column], ...said };
  return nullable ? makeNullable(schema) : schema;
}

/**
 * Builds the JSON schema of a view table's rows, as the API returns them.
 * @param columns a description for each column, or a schema where the column's type is not enough (JSON and enums)
 * @param more the properties that the route adds to each row
 */
export function rowOf<C extends Columns>(
  table: TemporalTable<C> | FactTable<C>,
  columns: { readonly [K in keyof C | 'key']?: object | string } = {},
  more: Words = {},
): Record<string, unknown> {
  const said: Readonly<Record<string, object | string | undefined>> = columns;
  const properties: Record<string, unknown> = {};
  for (const [name, column] of Object.entries(table.columns)) properties[name] = schemaOfColumn(column, said[name]);
  properties['key'] = schemaOfColumn('text', said['key']);
  properties['since'] = {
    type: 'integer',
    minimum: 1,
    description: 'The log position of the event that last changed this row.',
  };
  Object.assign(properties, more);
  return { type: 'object', properties, required: Object.keys(properties) };
}

/** Adds required properties to an object's schema. */
export const withProperties = (schema: Words, more: Words): Record<string, unknown> => ({
  ...schema,
  properties: { ...(schema['properties'] as Words), ...more },
  required: [...(schema['required'] as readonly string[]), ...Object.keys(more)],
});

/** The JSON schema of an object with the properties of `T`. Those in `O` are optional. */
export const objectOf = <T, O extends keyof T = never>(
  properties: Readonly<Record<Exclude<keyof T, O>, object>>,
  optional?: Readonly<Record<O, object>>,
) => ({ type: 'object', properties: { ...properties, ...optional }, required: Object.keys(properties) });
