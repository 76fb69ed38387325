// The Sales tab: what a period's material fetched, by material and by buyer, and the sales that add up to it.
import type { CustodyTables } from '#custody';
import { nameKeyOf, tellApart } from '#engine/kernel/names';
import { describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager, paginate } from '#web/kit/pager.tsx';
import { PeriodPicker, type PickedPeriod } from '#web/kit/period-picker.tsx';
import { describePeriod } from '#web/kit/period.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { materialInSentence } from '../lots/naming.ts';
import { basesFor, sumMoney } from '#custody/trade/price.ts';
import type { SaleLine, SalesFilter, SalesTables } from '#custody/trade/sales.queries.ts';
import { howSaleStands } from '#custody/trade/standing.ts';
import { sumSales, type MaterialTotal, type SalesTotals } from '#custody/trade/totals.ts';
import { describeCancellation } from './cancellation.tsx';
import { isKept, isSold } from './lines.tsx';
import { describeGoods } from './offers.ts';
import {
  dealOf,
  describeReturns,
  formatAmounts,
  formatMoney,
  formatPrice,
  materialNameOf,
  sortByMaterial,
} from './wording.ts';
import { buildHref } from '../ledger/links.tsx';

const SALES_PER_PAGE = 10;

interface Props {
  readonly visit: Visit;
  readonly sales: SalesTables;
  readonly custody: CustodyTables;
  readonly filter: SalesFilter & PickedPeriod;
  /** Includes the lines of cancelled sales. */
  readonly listed: readonly SaleLine[];
}

const pathOf = (visit: Visit, { period: { from, to }, material, buyer }: SalesFilter, path = '/sales'): string =>
  buildHref(visit, path, { from, to, material, buyer });

type TotalsProps = Pick<Props, 'visit' | 'filter'> & { readonly rows: readonly MaterialTotal[] };

function Totals({ visit, filter, rows }: TotalsProps) {
  const { columns } = visit.words.custody.trade;
  const amountOf = (part: 'amount' | 'given' | 'withoutPrice' | 'returned') => ({
    heading: columns[part],
    of: (row: MaterialTotal) => row[part] !== '0' && formatExactQuantity(visit, { ...row, amount: row[part] }),
  });
  const formatAverages = ({ unit, values }: MaterialTotal) =>
    values.flatMap(({ average: amount, currency }) =>
      amount === null ? [] : formatPrice(visit, { amount, currency, per: basesFor(unit)[0] ?? 'line' }),
    );
  return (
    <FiguresTable
      rows={sortByMaterial(visit, rows)}
      columns={[
        {
          heading: columns.material,
          of: (row) => <a href={pathOf(visit, { ...filter, material: row.material })}>{materialNameOf(visit, row)}</a>,
        },
        ...(['amount', 'given', 'withoutPrice', 'returned'] as const).map(amountOf),
        { heading: columns.average, of: (row) => visit.say.list(formatAverages(row)) },
        { heading: columns.value, of: ({ values }) => values.length > 0 && <b>{formatMoney(visit, ...values)}</b> },
      ]}
    />
  );
}

function Buyers({ visit, filter, byBuyer }: Pick<Props, 'visit' | 'filter'> & Pick<SalesTotals, 'byBuyer'>) {
  const buyers = Map.groupBy(byBuyer, ({ to }) => to);
  const keyOf = (buyer: string): string => nameKeyOf(visit.name(buyer));
  const twins = Map.groupBy(buyers.keys(), keyOf);
  return Array.from(buyers, ([buyer, rows]) => (
    <>
      <h3 class="buyer">
        <a href={pathOf(visit, { ...filter, buyer })}>
          {tellApart(visit.name(buyer), buyer, twins.get(keyOf(buyer)) ?? [])}
        </a>{' '}
        <span>{formatMoney(visit, ...sumMoney(rows.flatMap(({ values }) => values)))}</span>
      </h3>
      <Totals visit={visit} filter={{ ...filter, buyer }} rows={rows} />
    </>
  ));
}

function ListedSale({ visit, sales, custody, lines }: Props & { readonly lines: readonly SaleLine[] }) {
  const { say } = visit;
  const { trade, handovers, breaches } = visit.words.custody;
  const [last] = lines;
  if (!last) return null;
  const href = visit.to(`/sales/${last.sale}`);
  const title = `${visit.name(last.to)}, ${say.day(say.noonOn(last.day))}`;
  const cancellation = sales.cancellation.get(last.sale);
  const { standing, total } = howSaleStands(lines);
  const describeLine = ({ kept, sent, unit, material }: SaleLine) =>
    describeExactAmount(
      visit,
      { amount: cancellation ? sent : kept, unit },
      materialInSentence(visit, custody, material),
    );
  const standingLines = cancellation ? lines : lines.filter(isKept);
  const goods = describeGoods(visit, standingLines.toReversed().map(describeLine));
  if (cancellation) {
    const detail = (
      <>
        <del>{goods}</del> · {describeCancellation(visit, cancellation)}
      </>
    );
    return (
      <ListItem href={href} title={<del>{title}</del>} detail={detail}>
        <Badge>{handovers.overview.outcomes.cancelled}</Badge>
      </ListItem>
    );
  }
  const facts = [
    goods,
    describeReturns(visit, custody, lines),
    last.enteredOn > last.day && breaches.enteredOn({ day: say.day(say.noonOn(last.enteredOn)) }),
  ];
  const priceless = trade.price[dealOf(standingLines) === 'given' ? 'gift' : 'none'];
  const detail = (
    <>
      {facts.filter(Boolean).join(' · ')}{' '}
      {lines.some(({ broke }) => broke.length > 0) && <Badge tone="alarm">{breaches.labels.breach}</Badge>}
    </>
  );
  return (
    <ListItem href={href} title={title} detail={detail}>
      {standing === 'returned' ? (
        <Badge>{trade.columns.returned}</Badge>
      ) : (
        <span>{formatMoney(visit, ...total) || priceless}</span>
      )}
    </ListItem>
  );
}

function SaleList(props: Props) {
  const { visit, listed } = props;
  const { rows, next } = paginate(visit, [...Map.groupBy(listed, ({ sale }) => sale).values()], SALES_PER_PAGE);
  return (
    <Section id="each" title={visit.words.custody.trade.report.each}>
      <List>
        {rows.map((lines) => (
          <ListedSale {...props} lines={lines} />
        ))}
      </List>
      <Pager visit={visit} next={next} query={visit.query} anchor="each" />
    </Section>
  );
}

export function SalesPage(props: Props) {
  const { visit, filter, listed } = props;
  const lines = listed.filter(isSold);
  const { trade, sales } = visit.words.custody;
  const { report: words } = trade;
  const { period, material, buyer } = filter;
  const { total, withoutPrice, byMaterial, byBuyer, toMembers } = sumSales(lines);
  const when = describePeriod(visit, period) ?? words.soFar;
  const only = [material && materialNameOf(visit, { material }), buyer && visit.name(buyer)]
    .filter(Boolean)
    .join(' · ');
  const heading =
    total.length > 0
      ? words.fetched({ when, total: formatMoney(visit, ...total) })
      : words[lines.some(isKept) ? 'noPrices' : 'none']({ when });
  const isByBuyer = visit.query['by'] === 'buyer';
  const actions = (
    <>
      {visit.actsAs('keeper') && <ButtonLink href="/sales/new">{sales.sale.title}</ButtonLink>}
      <More visit={visit}>
        {lines.length > 0 && <a href={pathOf(visit, filter, '/sales.xlsx')}>{visit.words.readable.spreadsheet}</a>}
      </More>
    </>
  );
  return (
    <>
      {only && (
        <p class="when">
          <a href={pathOf(visit, { period })}>{words.all}</a> · <b>{only}</b>
        </p>
      )}
      <Headline
        actions={actions}
        detail={withoutPrice.length > 0 && words.unpriced({ amount: formatAmounts(visit, withoutPrice) })}
      >
        <Phrase of={heading} />
      </Headline>
      <PeriodPicker visit={visit} {...filter} keeps={['material', 'buyer', 'by']} />
      {byMaterial.length > 0 && (
        <Section title={isByBuyer ? words.byBuyer : words.byMaterial}>
          <p class="no-print">
            <a href={`${pathOf(visit, filter)}${isByBuyer ? '' : '&by=buyer'}`}>
              {isByBuyer ? words.showByMaterial : words.showByBuyer}
            </a>
          </p>
          {isByBuyer ? <Buyers {...props} byBuyer={byBuyer} /> : <Totals {...props} rows={byMaterial} />}
        </Section>
      )}
      {toMembers.length > 0 && (
        <Section title={words.toMembers}>
          <Totals {...props} rows={toMembers} />
        </Section>
      )}
      {listed.length > 0 && <SaleList {...props} />}
    </>
  );
}
