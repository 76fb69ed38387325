// A tour of every route and event for correcting entries.
import type { Tour } from './tour.ts';

export const corrections: Tour = {
  sight: {},
  async walk() {},
};
