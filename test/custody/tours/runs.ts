// A tour of every route and event for facilities, runs and yields.
import type { Tour } from './tour.ts';

export const runs: Tour = {
  sight: {},
  async walk() {},
};
