// The pages for sales, gifts and returns.
import { transfers, type CustodyTables, type LotRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import type { CustodyPages } from '../../lots/pages/custody-pages.ts';
import { whom } from '../../lots/pages/naming.ts';
import { enteredInWords } from './entered.ts';
import { buyersOf, isFree, isKeeper, mayComeBack } from './possible.ts';
import { SalePages } from './sale.controller.ts';

/**
 * Describes the lot's last handover if a keeper recorded it, or else tells members that only keepers can record a sale.
 */
function noticeOf(visit: Visit, lot: LotRow, tables: CustodyTables): string | undefined {
  const { sales } = visit.words.custody;
  const [latest] = transfers(tables, visit.viewer, { lot: lot.key, limit: 1 }).rows;
  const entered = enteredInWords(visit, latest);
  if (entered && latest?.state === 'offered') return sales.waits(whom(visit, latest.to));
  if (entered && latest?.state === 'accepted') return entered;
  const couldBeSold = lot.owner === visit.community?.community && isFree(visit, lot);
  return couldBeSold && visit.viewer.member && !isKeeper(visit) ? sales.keepersOnly : undefined;
}

export const salesPages: CustodyPages = {
  routes: [SalePages],

  onLot(visit, lot, tables) {
    const { sale, back } = visit.words.custody.sales;
    const notice = noticeOf(visit, lot, tables);
    return {
      acts: [
        ...(buyersOf(visit, lot) ? [{ href: `/lots/${lot.key}/sale`, text: sale.title, isMain: true }] : []),
        ...(mayComeBack(visit, lot) ? [{ href: `/lots/${lot.key}/return`, text: back.title }] : []),
      ],
      notice: notice === undefined ? undefined : <p class="quote">{notice}</p>,
    };
  },
};
