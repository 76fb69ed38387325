// What sales add to the reader's tasks and to a lot's page.
import { correctionsView, correctorsOf, listTransfers } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { StockParts } from '../../lots/pages/custody-pages.ts';
import { saleById, saleLineOf } from '../sales.queries.ts';
import { salesView } from '../sales.view.ts';
import { isOnOffer, isSold } from './lines.tsx';
import { describePrice } from './wording.ts';

export const tradeParts: StockParts = {
  async tasks(visit) {
    const { viewer, people } = visit;
    if (!viewer.member || visit.isPast) return [];
    const { trade, corrections } = visit.words.custody;
    const sales = await visit.read(salesView);
    const tables = await visit.read(correctionsView);
    const lotsOf = (sale: string) => Array.from(sales.line.scan({ sale }), ({ lot }) => lot);
    return sales.waiting
      .list()
      .rows.filter(({ key, proposedBy }) =>
        correctorsOf(people, tables, proposedBy, lotsOf(key)).seconds.includes(viewer.person ?? ''),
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
  },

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
