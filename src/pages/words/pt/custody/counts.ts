// Words for counting stock, in Portuguese.
import type { Words } from '../../en/index.ts';

export const counts: Words['custody']['counts'] = {
  acts: {},
};
