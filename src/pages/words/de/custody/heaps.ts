// Words for splitting, merging and writing off lots, in German.
import type { Words } from '../../en/index.ts';

export const heaps: Words['custody']['heaps'] = {
  acts: {},
};
