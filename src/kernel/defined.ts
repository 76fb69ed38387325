// Events and states leave out what is not known, rather than say `undefined`.

/** The properties that have a value: `{ lot, ...defined({ ticket, place }) }`. */
export const defined = <T extends object>(of: T): { [K in keyof T]?: Exclude<T[K], undefined> } =>
  Object.fromEntries(Object.entries(of).filter(([, value]) => value !== undefined)) as never;
