// Returns from before 2.0 leave the figures at the log's notice of a newer format, which must not wait for a write.
import type { Upgrade } from '#runtime';
import { ledgerView } from './ledger.view.ts';
import { hasReturnsToUndo, UNDOING_FORMAT } from './undoing.rows.ts';

export const returnsUpgrade: Upgrade = {
  format: UNDOING_FORMAT,
  isNeeded: async (read) => hasReturnsToUndo(await read(ledgerView)),
};
