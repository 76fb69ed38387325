// Words for packing lots, in Portuguese.
import type { Words } from '../../en/index.ts';

export const containers: Words['custody']['containers'] = {
  acts: {},
};
