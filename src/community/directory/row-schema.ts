// Builds response schemas from the schemas of view rows.
type Schema = Readonly<Record<string, unknown>>;

const INTERNAL_COLUMNS = ['key', 'since'];

/**
 * Builds a response schema from a row's schema. It drops the columns listed in `without`, and adds `properties`
 * (required) and `optional`.
 */
export function responseSchemaFromRow(
  row: Schema,
  without: readonly string[],
  properties: Schema,
  optional: Schema = {},
): Record<string, unknown> {
  const left = [...INTERNAL_COLUMNS, ...without];
  const columns = Object.entries(row['properties'] as Schema).filter(([name]) => !left.includes(name));
  const required = { ...Object.fromEntries(columns), ...properties };
  return { type: 'object', properties: { ...required, ...optional }, required: Object.keys(required) };
}

export const arraySchemaOf = (items: Schema): Schema => ({ type: 'array', items });
