/** The URL of one of our modules, named without its extension. It is TypeScript in the source, and JavaScript once built. */
export const moduleUrlOf = (path: string, from: string): URL => new URL(path + from.slice(-3), from);
