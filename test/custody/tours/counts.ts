// A tour of every route and event for counting stock.
import type { Tour } from './tour.ts';

export const counts: Tour = {
  sight: {},
  async walk() {},
};
