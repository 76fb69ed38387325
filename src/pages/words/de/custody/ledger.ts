// Words for tracing and adding up, in German.
import type { Words } from '../../en/index.ts';

export const ledger: Words['custody']['ledger'] = {
  acts: {},
};
