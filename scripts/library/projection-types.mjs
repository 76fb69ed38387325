// The types of events, and of a file for `--projection`. The events' come from their JSON schemas.
import { isAlwaysConfidential } from '#engine/runtime/views/own/file.ts';
import { catalogue } from '#registry.ts';
import { readDataSchemas, withoutProperties } from '#reference/data-schemas.ts';
import { declareData, typeOf } from './schema-types.mjs';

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

export const listReadableEvents = () => catalogue.types().filter((type) => !isAlwaysConfidential(catalogue, type));

export function generateProjectionTypes() {
  const { events, definitions } = readDataSchemas();
  const lines = listReadableEvents().map((type) => {
    const data = withoutProperties(events[type] ?? {}, catalogue.describe(type).withheld ?? []);
    return `'${catalogue.publishedNameOf(type)}': ${typeOf(data)};\n`;
  });
  return `${PROJECTION}\nexport interface Events {\n${lines.join('')}}\n\n${declareData(definitions)}\nexport {};\n`;
}
