// A tour of every route and event for splitting, merging and writing off lots.
import type { Tour } from './tour.ts';

export const heaps: Tour = {
  sight: {},
  async walk() {},
};
