// Words for splitting, merging and writing off lots, in Portuguese.
import type { Words } from '../../en/index.ts';

export const heaps: Words['custody']['heaps'] = {
  acts: {},
};
