// Words for taking loads in, in German.
import type { Words } from '../../en/index.ts';

export const intake: Words['custody']['intake'] = {
  acts: {},
};
