// Shorthands for described properties in hand-written schemas.
export const listOf = (items: object, description: string) => ({ type: 'array', items, description });
export const textOrNull = (description: string) => ({ type: ['string', 'null'], description });
export const orNull = (schema: object, description: string) => ({ anyOf: [schema, { type: 'null' }], description });
