// A tour of every route and event for packing lots.
import type { Tour } from './tour.ts';

export const containers: Tour = {
  sight: {},
  async walk() {},
};
