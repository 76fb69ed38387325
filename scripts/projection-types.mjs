// Writes the types that the package exports, for `--projection`. The events' come from their JSON schemas.
import { isAlwaysConfidential } from '#engine/runtime/views/own/file.ts';
import { catalogue } from '#registry.ts';
import { readDataSchemas, withoutProperties } from '#reference/data-schemas.ts';

const PROJECTION = `
interface Values { text: string; integer: number; boolean: boolean }
/** A \`?\` allows null. */
type Columns = Readonly<Record<string, keyof Values | \`\${keyof Values}?\`>>;
type Value<C> = C extends \`\${infer T extends keyof Values}?\` ? Values[T] | null : Values[C & keyof Values];
type Row<C extends Columns> = { readonly [K in keyof C]: Value<C[K]> };

export interface Table<C extends Columns> {
  get(key: string): Row<C> | undefined;
  /** Adds the row, or replaces the one with this key. */
  put(key: string, row: Row<C>): void;
  delete(key: string): void;
}

/** An event as \`/events\` has it. Personal texts are encrypted. */
export interface FeedEvent<Name extends keyof Events> {
  readonly position: number;
  readonly type: Name;
  readonly stream: string;
  readonly revision: number;
  /** When it was recorded, such as \`2147-03-02T09:00:00.000Z\`. */
  readonly time: string;
  /** Who acted: a person’s id, or the service or its operator. */
  readonly actor: string;
  readonly onBehalfOf?: string;
  readonly commandId: string;
  readonly data: Events[Name];
}

export interface Projection<T extends Readonly<Record<string, Columns>>> {
  readonly tables: T;
  /** A handler may use only its event and the tables: no clock, no random numbers, and nothing async. */
  readonly on: {
    readonly [Name in keyof Events]?: (event: FeedEvent<Name>, tables: { readonly [K in keyof T]: Table<T[K]> }) => void;
  };
  /** The table that the route lists, and the columns that it can be filtered by. \`readKeys\` opens it to read keys. */
  readonly query: { [K in keyof T]: { readonly table: K; readonly filters?: readonly (keyof T[K])[]; readonly readKeys?: boolean } }[keyof T];
}
`;

const commentOn = ({ description }) => (description ? `/** ${description.replaceAll('*/', '* /')} */\n` : '');

function objectTypeOf({ properties, required = [], additionalProperties }) {
  if (!properties) return `Readonly<Record<string, ${typeOf(additionalProperties ?? {})}>>`;
  const lines = Object.entries(properties).map(
    ([name, one]) =>
      `${commentOn(one)}readonly ${JSON.stringify(name)}${required.includes(name) ? '' : '?'}: ${typeOf(one)};\n`,
  );
  return `{\n${lines.join('')}}`;
}

function typeOf(schema) {
  const { $ref, type, items, prefixItems, anyOf, oneOf = anyOf } = schema;
  const values = 'const' in schema ? [schema.const] : schema.enum;
  if ($ref) return `Data.${$ref.split('/').at(-1)}`;
  if (values) return values.map((value) => JSON.stringify(value)).join(' | ');
  if (oneOf) return oneOf.map(typeOf).join(' | ');
  if (Array.isArray(type)) return type.map((one) => typeOf({ ...schema, type: one })).join(' | ');
  if (prefixItems) return `readonly [${prefixItems.map(typeOf).join(', ')}]`;
  if (type === 'array') return `readonly (${typeOf(items)})[]`;
  if (type === 'object') return objectTypeOf(schema);
  return type === 'integer' ? 'number' : (type ?? 'unknown');
}

export function generateProjectionTypes() {
  const { events, definitions } = readDataSchemas();
  const readable = catalogue.types().filter((type) => !isAlwaysConfidential(catalogue, type));
  const lines = readable.map((type) => {
    const data = withoutProperties(events[type] ?? {}, catalogue.describe(type).withheld ?? []);
    return `'${catalogue.publishedNameOf(type)}': ${typeOf(data)};\n`;
  });
  const shared = Object.entries(definitions).map(([name, one]) => `${commentOn(one)}type ${name} = ${typeOf(one)};\n`);
  return `${PROJECTION}\nexport interface Events {\n${lines.join('')}}\n\ndeclare namespace Data {\n${shared.join('')}}\n\nexport {};\n`;
}
