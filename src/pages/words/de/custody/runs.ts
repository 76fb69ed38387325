// Words for facilities, runs and yields, in German.
import type { Words } from '../../en/index.ts';

export const runs: Words['custody']['runs'] = {
  acts: {},
};
