// Shorthands for the properties of hand-written schemas. Always call them: a schema takes a bare function for a class.
import { UNITS } from '#kernel';
import { objectOf } from './describe.ts';

/** The schema, with a description if one is given. */
const shorthand =
  (schema: object) =>
  (description?: string): Readonly<Record<string, unknown>> => ({ ...schema, ...(description && { description }) });

export const text = shorthand({ type: 'string' });
export const textOrNull = shorthand({ type: ['string', 'null'] });
export const uuid = shorthand({ type: 'string', format: 'uuid' });
export const uuids = shorthand({ type: 'array', items: uuid() });
export const instant = shorthand({ type: 'string', format: 'date-time' });
export const flag = shorthand({ type: 'boolean' });
export const integer = shorthand({ type: 'integer' });
export const count = shorthand({ type: 'integer', minimum: 0 });
export const logPosition = shorthand({ type: 'integer', minimum: 1 });
export const quantity = shorthand(objectOf({ amount: text(), unit: { enum: UNITS } }));

export const listOf = (items: object, description?: string) => shorthand({ type: 'array', items })(description);
export const orNull = (schema: object, description: string) => ({ anyOf: [schema, { type: 'null' }], description });
