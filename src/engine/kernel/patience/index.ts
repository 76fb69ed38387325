// Lets tests lengthen the product's waits, so that none of them runs out because the machine is slow. Browser scripts
// import this folder directly.

/** The shortest wait, in ms. It is an environment variable in Node, and a global variable in a browser. */
export const PATIENCE_VARIABLE = 'BIOLITHIC_TEST_PATIENCE';

/**
 * How long to wait for the service's own work before giving up or going on without it: `ms`, except in tests. It is not
 * for pauses and retries, which always last their full time.
 */
export function patience(ms: number): number {
  const variables = typeof process === 'undefined' ? globalThis : process.env;
  const shortest = Number(Reflect.get(variables, PATIENCE_VARIABLE));
  return shortest > ms ? shortest : ms;
}
