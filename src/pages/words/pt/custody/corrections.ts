// Words for correcting entries, in Portuguese.
import type { Words } from '../../en/index.ts';

export const corrections: Words['custody']['corrections'] = {
  acts: {},
};
