// A tour of every route and event for handing over loads.
import type { Tour } from './tour.ts';

export const handovers: Tour = {
  sight: {},
  async walk() {},
};
