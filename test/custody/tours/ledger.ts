// A tour of every route and event for tracing and adding up.
import type { Tour } from './tour.ts';

export const ledger: Tour = {
  sight: {},
  async walk() {},
};
