// What stock counts add to the reader's tasks and to a lot's page.
import { stockCountsView } from '#custody/counts/counts.view.ts';
import type { StockParts } from '../lots/custody-pages.ts';
import { UnconfirmedCountNotice } from './count.page.tsx';
import { waitsForReader } from './may-confirm.ts';
import { readsCommunity } from '#kernel';

export const countsParts: StockParts = {
  async tasks(visit) {
    if (!visit.viewer.roles.some((role) => role === 'keeper' || role === 'steward')) return [];
    const { waits, review } = visit.words.custody.counts;
    const { count, line } = await visit.read(stockCountsView);
    return count.list({ where: { state: 'waiting' } }).rows.flatMap(({ key, countedBy, location }) => {
      const { length } = [...line.scan({ count: key })].filter((one) => waitsForReader(visit, one));
      if (length === 0) return [];
      const title = waits({ who: visit.name(countedBy), place: location, count: length });
      return { kind: 'counts', urgency: 'normal', title, href: `/counts/${key}`, action: review } as const;
    });
  },

  async onLot(visit, lot) {
    if (!readsCommunity(visit.viewer)) return {};
    const [line] = (await visit.read(stockCountsView)).line.list({
      where: { lot: lot.key, outcome: 'waiting' },
      limit: 1,
    }).rows;
    return { notice: line && UnconfirmedCountNotice({ visit, line }) };
  },
};
