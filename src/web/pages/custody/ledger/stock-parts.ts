// What the ledger adds to a lot's page.
import { heapsView } from '#custody/heaps';
import { loansView } from '#custody/loans';
import { listMovements } from '#custody/ledger/movements.queries.ts';
import { ledgerView } from '#custody/ledger';
import type { StockParts } from '../lots/custody-pages.ts';
import { EntriesOfLot } from './entries.page.tsx';

const ENTRIES_ON_A_LOT = 8;

export const ledgerParts: StockParts = {
  async onLot(visit, { key: lot }, custody) {
    const ledger = await visit.read(ledgerView);
    const page = listMovements(ledger, visit.viewer, { lot, limit: ENTRIES_ON_A_LOT });
    const heaps = await visit.read(heapsView);
    const loans = await visit.read(loansView);
    if (page.rows.length === 0) return {};
    return {
      section: EntriesOfLot({ visit, custody, ledger, lot, page, heaps, loans }),
      isDivided: page.rows.some(({ kind }) => kind === 'split'),
    };
  },
};
