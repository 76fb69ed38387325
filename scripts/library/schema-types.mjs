// Turns JSON schemas into TypeScript types.

export const commentOn = ({ description }) => (description ? `/** ${description.replaceAll('*/', '* /')} */\n` : '');

function objectTypeOf({ properties, required = [], additionalProperties }) {
  if (!properties)
    return additionalProperties === false ? '{}' : `Readonly<Record<string, ${typeOf(additionalProperties ?? {})}>>`;
  const lines = Object.entries(properties).map(
    ([name, one]) =>
      `${commentOn(one)}readonly ${JSON.stringify(name)}${required.includes(name) ? '' : '?'}: ${typeOf(one)};\n`,
  );
  return `{\n${lines.join('')}}`;
}

/** A reference becomes a name in the namespace that `declareData` writes. */
export function typeOf(schema) {
  if (schema === true) return 'unknown';
  const { $ref, type, items = {}, prefixItems, allOf, anyOf, oneOf = anyOf, properties } = schema;
  const values = 'const' in schema ? [schema.const] : schema.enum;
  if ($ref) return `Data.${$ref.split('/').at(-1)}`;
  if (values) return values.map((value) => JSON.stringify(value)).join(' | ');
  const own = properties ? [objectTypeOf(schema)] : [];
  if (allOf) return [...allOf.map((one) => `(${typeOf(one)})`), ...own].join(' & ');
  if (oneOf) return [`(${oneOf.map(typeOf).join(' | ')})`, ...own].join(' & ');
  if (Array.isArray(type)) return type.map((one) => typeOf({ ...schema, type: one })).join(' | ');
  if (prefixItems) return `readonly [${prefixItems.map(typeOf).join(', ')}]`;
  if (type === 'array') return `readonly (${typeOf(items)})[]`;
  if (type === 'object' || (type === undefined && properties)) return objectTypeOf(schema);
  return type === 'integer' ? 'number' : (type ?? 'unknown');
}

export function declareData(schemas) {
  const lines = Object.entries(schemas).map(([name, one]) => `${commentOn(one)}type ${name} = ${typeOf(one)};\n`);
  return `declare namespace Data {\n${lines.join('')}}\n`;
}
