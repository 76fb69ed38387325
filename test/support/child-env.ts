import { LONG_WAITS } from './patience.ts';

/** A child process gets none of the developer's settings, but shares the cache of compiled code. */
export const CHILD_ENV = {
  PATH: process.env['PATH'],
  NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
  ...LONG_WAITS,
};
