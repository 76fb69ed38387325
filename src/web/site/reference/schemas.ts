// Reads JSON schemas for the reference: which named types are shown in place, and which are linked.
import type { Schema } from '#engine/http/openapi';

export type Types = Readonly<Record<string, Schema>>;

export const referencedName = ({ $ref }: Schema): string | undefined => $ref?.split('/').at(-1);

/** The name of a type that is shown in place. */
export const unfoldedName = ({ unfolded }: Schema): string | undefined =>
  typeof unfolded === 'string' ? unfolded : undefined;

/** Replaces the references to a body, and to the rows of a list, with their types. Deeper types stay links. */
export function unfold(schema: Schema, types: Types): Schema {
  const name = referencedName(schema);
  if (name !== undefined) return { ...unfold(types[name] ?? {}, types), unfolded: name };
  const { items, properties } = schema;
  if (items) return { ...schema, items: unfold(items, types) };
  const rows = properties?.['rows'];
  return rows ? { ...schema, properties: { ...properties, rows: unfold(rows, types) } } : schema;
}

/** A schema and every schema inside it. References are not followed. */
export function partsOf(schema: Schema): Schema[] {
  const {
    properties = {},
    items = [],
    prefixItems = [],
    additionalProperties,
    oneOf = [],
    anyOf = [],
    allOf = [],
  } = schema;
  const values = typeof additionalProperties === 'object' ? additionalProperties : [];
  return [
    schema,
    ...[Object.values(properties), items, prefixItems, values, oneOf, anyOf, allOf].flat().flatMap(partsOf),
  ];
}

export const propertyNamesIn = (schema: Schema): string[] =>
  partsOf(schema).flatMap(({ properties = {} }) => Object.keys(properties));

/** The types that these schemas link to, directly or through other types, by name. */
export function linkedTypes(schemas: readonly Schema[], types: Types): Map<string, Schema> {
  const linksIn = (schema: Schema): string[] => partsOf(schema).flatMap((part) => referencedName(part) ?? []);
  const names = new Set(schemas.flatMap(linksIn));
  for (const name of names) for (const inner of linksIn(types[name] ?? {})) names.add(inner);
  return new Map([...names].toSorted().map((name) => [name, types[name] ?? {}]));
}
