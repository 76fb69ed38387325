// A tour of every route and event for taking in files of tickets.
import type { Tour } from './tour.ts';

export const tickets: Tour = {
  sight: {},
  async walk() {},
};
