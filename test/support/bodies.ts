// Bodies made from schemas: one that is as its schema asks, and all that differ from it in one place.
import { createECDH, randomUUID } from 'node:crypto';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly enum?: readonly Json[];
  readonly format?: string;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
}

type Schemas = Readonly<Record<string, Schema>>;
/** Names of properties and places in lists, from the body inwards. */
type Path = readonly (string | number)[];

/** Texts that the patterns of the API's texts take. */
const SAMPLES = [
  'Told_in_words',
  'pet-flakes',
  '12.5',
  '5.1.1',
  '150102',
  'a1'.repeat(32),
  'a1'.repeat(6),
  `letter-${'a1'.repeat(6)}.${'A'.repeat(22)}`,
  'A'.repeat(43),
  '2020-06-21T12:00:00Z',
  '2020-06-21',
  'https://town.invalid/protocols/copper/share',
];
/** Texts that say more than their schema does. */
const BY_NAME: Readonly<Record<string, string>> = {
  timeZone: 'Europe/Lisbon',
  language: 'pt-BR',
  currency: 'BRL',
  views: 'material-custody',
  endpoint: 'https://push.invalid/device',
  p256dh: createECDH('prime256v1').generateKeys('base64url'),
  phone: '+351 21 000 0000',
  number: '112',
  auth: 'A'.repeat(22),
};

function resolved(schema: Schema, schemas: Schemas): Schema {
  const reference = schema.$ref ?? schema.anyOf?.[0]?.$ref;
  return reference === undefined ? schema : resolved(schemas[reference.split('/').at(-1) ?? ''] ?? {}, schemas);
}

function text(schema: Schema, name: string): string {
  if (schema.format === 'uuid') return randomUUID();
  if (schema.format === 'email') return 'somebody@example.org';
  const pattern = new RegExp(schema.pattern ?? '', 'u');
  const found =
    BY_NAME[name] ??
    SAMPLES.map((sample) => sample.padEnd(schema.minLength ?? 0, 'a')).find(
      (sample) => pattern.test(sample) && sample.length <= (schema.maxLength ?? Infinity),
    );
  if (found === undefined) throw new Error(`no text for ${name} is known that ${schema.pattern} takes`);
  return found;
}

/** A body with everything that the schema names. @throws Error for what it knows no value of */
export function validBody(given: Schema, schemas: Schemas, name = ''): Json {
  const schema = resolved(given, schemas);
  if (schema.enum) return schema.enum[0] as Json;
  // The last alternative is the one that has most to it.
  if (schema.oneOf) return validBody(schema.oneOf.at(-1) as Schema, schemas, name);
  switch (schema.type) {
    case 'object':
      return Object.fromEntries(
        Object.entries(schema.properties ?? {}).map(([key, of]) => [key, validBody(of, schemas, key)]),
      );
    case 'array':
      return Array.from({ length: Math.max(1, schema.minItems ?? 1) }, () =>
        validBody(schema.items ?? {}, schemas, name),
      );
    case 'string':
      return text(schema, name);
    case 'integer':
      // No time at all is not taken everywhere.
      return name === 'days' ? 1 : (schema.minimum ?? 1);
    case 'boolean':
      return true;
    default:
      throw new Error(`${name}: nothing is known of ${JSON.stringify(schema)}`);
  }
}

/** Names that a body's properties must not pass for known by. */
const INHERITED = Object.getOwnPropertyNames(Object.prototype);

export interface Mutated {
  /** What was done to it. */
  readonly how: string;
  /** The same for what was done in the same way to a place with the same schema. */
  readonly kind: string;
  /** The body as it is sent. Made on demand: most are never tried. */
  text(): string;
}

/** What takes the place of a value, whatever that is. */
function* inPlaceOf(value: Json, schema: Schema): Generator<[string, Json]> {
  yield* ([null, true, 7, -1, 1.5, '', ' ', 'x', [], [[]], [null], {}, { x: 1 }] as Json[]).map(
    (other): [string, Json] => [JSON.stringify(other), other],
  );
  yield ['itself in a list', [value]];
  yield ['itself in an object', { value }];
  yield ['itself twice', [value, value]];
  yield ['a very long text', 'x'.repeat(100_000)];
  yield ['half a surrogate', '\ud800'];
  yield ['NUL', 'a\u0000b'];
  const { minimum, maximum, maxLength, maxItems } = schema;
  if (minimum !== undefined) yield ['less than the minimum', minimum - 1];
  if (maximum !== undefined)
    yield* [
      ['more than the maximum', maximum + 1],
      ['far more than the maximum', 1e300],
    ] as [string, Json][];
  if (maxLength !== undefined) yield ['a text that is too long', 'x'.repeat(maxLength + 1)];
  if (maxItems !== undefined && Array.isArray(value)) {
    const [item = null] = value as readonly Json[];
    yield ['too many items', Array.from({ length: maxItems + 1 }, () => item)];
  }
  if (typeof value === 'string')
    yield* [
      ['with a line before it', `x\n${value}`],
      ['with a line after it', `${value}\n`],
    ] as [string, Json][];
}

/** Puts something else in one place of a body; `undefined` takes the place away. */
function replaced(body: Json, path: Path, value: Json | undefined): Json | undefined {
  const [first, ...rest] = path;
  if (first === undefined) return value;
  const within = (item: Json, at: string | number): Json | undefined =>
    at === first ? replaced(item, rest, value) : item;
  if (Array.isArray(body)) return (body as readonly Json[]).map(within).filter((item) => item !== undefined);
  const entries = Object.entries(body as Readonly<Record<string, Json>>).map(
    ([key, item]) => [key, within(item, key)] as const,
  );
  return Object.fromEntries(entries.filter((entry): entry is readonly [string, Json] => entry[1] !== undefined));
}

interface Place {
  readonly path: Path;
  readonly value: Json;
  readonly schema: Schema;
}

/** The body itself, and everything in it. */
function* placesIn(value: Json, given: Schema, schemas: Schemas, path: Path = []): Generator<Place> {
  const schema = resolved(given, schemas);
  yield { path, value, schema };
  if (Array.isArray(value)) {
    const items = (schema.items ?? schema.oneOf?.at(-1)?.items) as Schema;
    for (const [i, item] of value.entries()) yield* placesIn(item as Json, items, schemas, [...path, i]);
  } else if (typeof value === 'object' && value !== null) {
    const { properties } = schema.properties ? schema : resolved(schema.oneOf?.at(-1) ?? {}, schemas);
    for (const [key, item] of Object.entries(value))
      yield* placesIn(item, properties?.[key] ?? {}, schemas, [...path, key]);
  }
}

/** An object's text with one more property, also of a name that an object cannot be given otherwise. */
const withProperty = (object: Json, name: string): string => {
  const inside = JSON.stringify(object).slice(1, -1);
  return `{${inside}${inside === '' ? '' : ','}${JSON.stringify(name)}:{"x":1}}`;
};

const listOf = (times: number, json: string): string => `[${`${json},`.repeat(times - 1)}${json}]`;

const MARK = '~here~';

/** All bodies that differ from a valid one in one place. */
export function* mutations(body: Json, schema: Schema, schemas: Schemas): Generator<Mutated> {
  for (const { path, value, schema: own } of placesIn(body, schema, schemas)) {
    const where = path.join('.') || 'the body';
    const place = JSON.stringify({ ...own, description: undefined });
    const changed = (how: string, text: () => string): Mutated => ({
      how: `${where}: ${how}`,
      kind: `${how} ${place}`,
      text,
    });
    const around = JSON.stringify(replaced(body, path, MARK));
    const withHere = (json: string): string => around.replace(JSON.stringify(MARK), () => json);
    for (const [how, other] of inPlaceOf(value, own)) yield changed(how, () => withHere(JSON.stringify(other)));
    yield changed('itself 3,000 times', () => withHere(listOf(3_000, JSON.stringify(value))));
    if (path.length > 0) yield changed('left out', () => JSON.stringify(replaced(body, path, undefined)));
    if (typeof value !== 'object' || value === null || Array.isArray(value)) continue;
    for (const name of ['weather', 'prototype', ...INHERITED])
      yield changed(`with ${name}`, () => withHere(withProperty(value, name)));
  }
}
