// Words for taking in files of tickets, in German.
import type { Words } from '../../en/index.ts';

export const tickets: Words['custody']['tickets'] = {
  acts: {},
};
