// Drops undefined properties, because events and states omit unknown values.

/** Keeps only the properties that have a value: `{ lot, ...defined({ ticket, place }) }`. */
export function defined<T extends object>(of: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  const known: Partial<T> = {};
  for (const key in of) if (of[key] !== undefined) known[key] = of[key];
  return known as never;
}
