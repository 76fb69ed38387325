// Words for facilities, runs and yields, in Portuguese.
import type { Words } from '../../en/index.ts';

export const runs: Words['custody']['runs'] = {
  acts: {},
};
