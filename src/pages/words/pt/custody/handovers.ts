// Words for handing over loads, in Portuguese.
import type { Words } from '../../en/index.ts';

export const handovers: Words['custody']['handovers'] = {
  acts: {},
};
