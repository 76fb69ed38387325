// Events are plain data, but `@EventsHandler` and `ofType` match classes. So each type gets an empty one.
const classes = new Map<string, new () => object>();

/** @param type the event's name in code */
export const eventClassOf = (type: string): new () => object =>
  classes.getOrInsertComputed(type, () => Object.defineProperty(class {}, 'name', { value: type }));
