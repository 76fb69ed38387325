// Words for taking loads in, in Portuguese.
import type { Words } from '../../en/index.ts';

export const intake: Words['custody']['intake'] = {
  acts: {},
};
