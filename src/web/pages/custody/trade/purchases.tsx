// A party's purchases on its page, each with its prices, corrections and disputes.
import { listTransfers, materialCustodyView } from '#custody';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { VNode } from 'preact';
import type { Visit } from '#web/visit.ts';
import type { Link } from '../lots/custody-pages.ts';
import { altersFigure, saleById, type SaleLine, type SaleShown } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { keptOf } from '#custody/trade/totals.ts';
import { summariseChange } from './changes.tsx';
import { isKept, isSold } from './lines.tsx';
import { describeReturns, formatMoney, formatPrice, formatSaleName, nameLine } from './wording.ts';

const HANDOVERS_PER_PAGE = 10;

type ListDisputes = (transfer: string) => Promise<readonly Link[]>;

async function renderPurchase(visit: Visit, shown: SaleShown, listDisputes: ListDisputes) {
  const { say, words } = visit;
  const { sale, lines: all, changes, standing, total } = shown;
  const lines = all.filter(isSold);
  const disputes = (await Promise.all(lines.map(({ key }) => listDisputes(key)))).flat();
  const describeLine = (line: SaleLine): string =>
    `${nameLine(visit, all, line)}, ${formatExactQuantity(visit, keptOf(line))}, ${formatPrice(visit, line.price)}`;
  const detail = [
    ...lines.filter(isKept).map(describeLine),
    describeReturns(visit, await visit.read(materialCustodyView), lines),
    ...changes.filter(altersFigure).map((change) => summariseChange(visit, all, change)),
    ...disputes.map(({ href, text }) => <a href={visit.to(href)}>{text}</a>),
  ].filter(Boolean);
  return (
    lines[0] && (
      <ListItem
        href={visit.to(`/sales/${sale}`)}
        title={`${formatSaleName(visit, sale)}, ${say.day(say.noonOn(lines[0].day))}`}
        detail={detail.map((part, index) => [index > 0 && <br />, part])}
      >
        {standing === 'returned' ? (
          <Badge>{words.custody.trade.columns.returned}</Badge>
        ) : (
          <span>{formatMoney(visit, ...total)}</span>
        )}
      </ListItem>
    )
  );
}

export async function renderPurchases(
  visit: Visit,
  to: string,
  listDisputes: ListDisputes,
): Promise<VNode | undefined> {
  const { viewer, words, query } = visit;
  const { purchases } = words.custody.trade;
  const sales = await visit.read(salesView);
  const asked = { to, state: 'accepted', limit: HANDOVERS_PER_PAGE, after: query['purchases'] || undefined } as const;
  const { rows, next } = listTransfers(await visit.read(materialCustodyView), viewer, asked);
  const lines = rows.flatMap(({ key }) => sales.line.get(key) ?? []).filter(({ month }) => month !== null);
  const shown = [...new Set(lines.map(({ sale }) => sale))].flatMap((sale) => saleById(sales, viewer, sale) ?? []);
  const mayHaveOlder = next !== undefined && visit.people.party.get(to)?.kind === 'external';
  if (shown.length === 0 && !mayHaveOlder) return undefined;
  return (
    <Section id="purchases" title={purchases.title}>
      <List>{await Promise.all(shown.map((sale) => renderPurchase(visit, sale, listDisputes)))}</List>
      <p class="foot">
        <Pager visit={visit} next={next} param="purchases" anchor="purchases" label={purchases.older} inline />
        <a href={visit.to(`/sales.xlsx?buyer=${to}`)}>{words.readable.spreadsheet}</a>
      </p>
    </Section>
  );
}
