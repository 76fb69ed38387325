// What the ledger adds to the stock page and to a lot's page.
import { heapsView } from '../../heaps/index.ts';
import { listLedgerEntries } from '../ledger.queries.ts';
import { ledgerView } from '../index.ts';
import type { StockParts } from '../../lots/pages/custody-pages.ts';
import { parseLotFilters } from '../../lots/pages/stock.ts';
import { EntriesOfLot } from './entries.page.tsx';
import { buildHref } from './links.tsx';

const ENTRIES_ON_A_LOT = 8;

export const ledgerParts: StockParts = {
  links(visit) {
    const { books, movements, labels } = visit.words.custody.ledger;
    const asked = parseLotFilters(visit);
    const party = asked.custodian ?? asked.owner;
    return visit.viewer.person === undefined
      ? []
      : [
          { href: buildHref(visit, '/ledger', { material: asked.material, owner: asked.owner }), text: books.title },
          {
            href: buildHref(visit, '/movements', { material: asked.material, party }),
            text: movements.title,
            isRare: true,
          },
          { href: buildHref(visit, '/labels', { ...asked }), text: labels.title, isRare: true },
        ];
  },

  async onLot(visit, { key: lot }, custody) {
    const ledger = await visit.read(ledgerView);
    const page = listLedgerEntries(ledger, visit.viewer, { lot, limit: ENTRIES_ON_A_LOT });
    return page.rows.length === 0
      ? {}
      : { section: EntriesOfLot({ visit, custody, ledger, lot, page, heaps: await visit.read(heapsView) }) };
  },
};
