// A tour of every route and event for taking loads in.
import type { Tour } from './tour.ts';

export const intake: Tour = {
  sight: {},
  async walk() {},
};
