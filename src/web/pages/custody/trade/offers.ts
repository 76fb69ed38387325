// Joins the offers of one sale, so that a truck is one task and one row, however many lines it has.
import { materialCustodyView, type TransferRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import { describeMaterialAmount } from '../lots/naming.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { saleById } from '#custody/trade/sales.queries.ts';
import { isOnOffer } from './lines.tsx';

const MAX_NAMED = 3;

/** `280 kg of PET, 42 kg of cans and 2 more`. */
export function describeGoods(visit: Visit, goods: readonly string[]): string {
  const count = goods.length - MAX_NAMED;
  return visit.say.list(
    count > 1 ? [...goods.slice(0, MAX_NAMED), visit.words.custody.trade.sale.moreLines({ count })] : goods,
  );
}

/** Keeps the first open offer of each sale, and adds where it is answered and what is offered. */
export async function joinOffersOfSales(visit: Visit, offers: readonly TransferRow[]) {
  if (offers.length === 0) return [];
  const sales = await visit.read(salesView);
  const custody = await visit.read(materialCustodyView);
  const seen = new Set<string>();
  return offers.flatMap((offer) => {
    const sale = sales.whole.get(sales.line.get(offer.key)?.sale ?? '')?.key;
    if (sale === undefined)
      return { ...offer, href: `/lots/${offer.lot}`, goods: describeMaterialAmount(visit, custody, offer) };
    if (seen.has(sale)) return [];
    seen.add(sale);
    const open = saleById(sales, visit.viewer, sale)?.lines.filter(isOnOffer) ?? [];
    const goods = open.map((line) => describeMaterialAmount(visit, custody, { ...line, amount: line.sent }));
    return { ...offer, href: `/sales/${sale}`, goods: describeGoods(visit, goods) };
  });
}
