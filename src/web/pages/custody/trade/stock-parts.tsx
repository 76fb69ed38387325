// What sales add to the reader's tasks and to a lot's page.
import { correctionsView, correctorsOf, listTransfers } from '#custody';
import { after } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import type { StockParts } from '../lots/custody-pages.ts';
import { saleById, saleLineOf } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { isOnOffer, isSold } from './lines.tsx';
import { describePrice, formatSaleName } from './wording.ts';

const NOTICE_SHOWN_FOR = { days: 30 };

/** Tells buyers of price changes and cancellations. A new weight has its own notice. */
async function listBuyerNotices(visit: Visit): Promise<Task[]> {
  const { viewer, now } = visit;
  const { trade, corrections } = visit.words.custody;
  const { notice, cancellation } = await visit.read(salesView);
  return [viewer.person ?? '', ...viewer.parties]
    .flatMap((to) => [...notice.scan({ to })])
    .filter(({ at }) => now < after(at, NOTICE_SHOWN_FOR))
    .map(({ key }) => ({
      kind: 'corrected',
      urgency: 'low',
      title: trade.purchases[cancellation.get(key) ? 'cancelled' : 'repriced']({ sale: formatSaleName(visit, key) }),
      href: `/sales/${key}`,
      action: corrections.read,
    }));
}

async function listCorrectionsToConfirm(visit: Visit): Promise<Task[]> {
  const { viewer, people } = visit;
  if (!viewer.member) return [];
  const { trade, corrections } = visit.words.custody;
  const sales = await visit.read(salesView);
  const tables = await visit.read(correctionsView);
  const lotsOf = (sale: string) => Array.from(sales.line.scan({ sale }), ({ lot }) => lot);
  return sales.waiting
    .list()
    .rows.filter(({ key, proposedBy }) =>
      correctorsOf(people, tables, proposedBy, lotsOf(key), 'sale').seconds.includes(viewer.person ?? ''),
    )
    .map(({ key, proposedBy, cancellation }) => ({
      kind: 'corrections',
      urgency: 'normal',
      title: trade[cancellation ? 'cancel' : 'weights'].task({
        name: visit.name(proposedBy),
        buyer: visit.name(saleById(sales, viewer, key)?.to ?? ''),
      }),
      href: `/sales/${key}`,
      action: corrections.check,
    }));
}

export const tradeParts: StockParts = {
  tasks: async (visit) => [...(await listCorrectionsToConfirm(visit)), ...(await listBuyerNotices(visit))],

  async onLot(visit, { key: lot }, tables) {
    const { sale: words } = visit.words.custody.trade;
    const sales = await visit.read(salesView);
    const [latest] = listTransfers(tables, visit.viewer, { lot, limit: 1 }).rows;
    const line = latest && saleLineOf(sales, visit.viewer, latest.key);
    if (!line) return {};
    const href = `/sales/${line.sale}`;
    if (isSold(line)) return { links: [{ href, text: words.see, isBeside: true }] };
    if (!isOnOffer(line) || !sales.whole.get(line.sale)) return {};
    return {
      isPartOfSale: true,
      notice: (
        <p class="acts">
          <ButtonLink variant="secondary" href={visit.to(href)}>
            {words.see}
          </ButtonLink>
          {describePrice(visit, line)}
        </p>
      ),
    };
  },
};
