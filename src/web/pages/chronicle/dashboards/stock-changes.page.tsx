// Why the stock differs between two days: in a sentence, as an equation, and entry by entry.
import type { CustodyTables } from '#custody';
import { formatSignedAmount, LedgerEntryList, type Listing } from '#web/pages/custody/ledger/entries.page.tsx';
import { buildHref } from '#web/pages/custody/ledger/links.tsx';
import { MaterialFilter } from '#web/pages/custody/lots/stock-filters.tsx';
import { subtractAmounts, type Period } from '#kernel';
import { materialInWords } from '#web/kit/clause.ts';
import { Headline } from '#web/kit/headline.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { describeSpan, SpanForm, type Span } from '#web/kit/two-days.tsx';
import type { Visit } from '#web/visit.ts';
import type { StockInUnit, StockShown } from '#chronicle/dashboards/custody.queries.ts';
import { splitThefts } from '#chronicle/dashboards';
import { WideTable } from './chart-parts.tsx';
import { EquationRows } from './equation.tsx';
import { formatExactAmounts } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
  readonly span: Span;
  /** The days whose entries make the difference. */
  readonly period: Period;
  readonly material: string | undefined;
  readonly stock: StockShown;
  /** Only for members. */
  readonly listing: Listing | undefined;
}

const differenceOf = ({ stockAtStart, inStock, unit }: StockInUnit) => ({
  amount: subtractAmounts(inStock, stockAtStart),
  unit,
});

const hasChanged = (row: StockInUnit): boolean => differenceOf(row).amount !== '0';

/** Leads with the first unit that changed. Amounts are exact, because rounding could hide the difference. */
function describeChange({ visit, material, stock: { totals } }: Props) {
  const { changes } = visit.words.dashboards;
  const exact = (amount: string, { unit }: StockInUnit): string => formatExactAmounts(visit, [{ amount, unit }]);
  const describeDifference = (row: StockInUnit): string => {
    const { amount } = differenceOf(row);
    return changes.difference({ amount: exact(amount.replace('-', ''), row), isMore: !amount.startsWith('-') });
  };
  const name = material && materialInWords(visit, material);
  const [first, ...others] = totals.filter(hasChanged);
  if (!first) {
    const held = totals.filter(({ inStock }) => inStock !== '0').map((row) => exact(row.inStock, row));
    return changes.same({ material: name, amount: visit.say.list(held) || undefined });
  }
  return changes.headline({
    material: name,
    before: exact(first.stockAtStart, first),
    after: exact(first.inStock, first),
    difference: describeDifference(first),
    others: visit.say.list(others.map(describeDifference)) || undefined,
  });
}

const daysOf = ({ earlier, later }: Span) => ({ from: earlier.day, to: later.day });

function ChangedMaterials({ visit, span, stock }: Props) {
  const changed = stock.materials.filter(hasChanged);
  if (changed.length === 0) return null;
  return (
    <Section title={visit.words.dashboards.changes.byMaterial}>
      <ul class="stocked">
        {changed.map((row) => (
          <li>
            <a href={buildHref(visit, visit.path, { ...daysOf(span), material: row.material })}>
              {visit.materialName(row.material) ?? row.material}
            </a>{' '}
            <b>{formatSignedAmount({ visit, row: differenceOf(row) })}</b>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Entries({ visit, span, material, stock, listing }: Props & { readonly listing: Listing }) {
  const { dashboards, record } = visit.words;
  const { rows, next } = listing.page;
  const sums = stock.totals.filter(hasChanged).map((row) => formatSignedAmount({ visit, row: differenceOf(row) }));
  const isPaged = next !== undefined || Boolean(visit.query['cursor']);
  return (
    <Section id="between" title={record.compare.between}>
      <p class="soft">
        {rows.length === 0
          ? dashboards.changes.noEntries
          : dashboards.changes.addUp({ sum: visit.say.list(sums) || undefined, isPaged })}
      </p>
      {rows.length > 0 && <LedgerEntryList {...listing} measure="inStock" />}
      <Pager
        visit={visit}
        next={next}
        query={{ ...daysOf(span), material }}
        anchor="between"
        label={record.older}
        class="no-print"
        button
      />
    </Section>
  );
}

export function StockChangesPage(props: Props) {
  const { visit, custody, span, period, material, stock, listing } = props;
  const { changes, custody: words } = visit.words.dashboards;
  const name = material === undefined ? changes.allMaterials : (visit.materialName(material) ?? material);
  const rows = stock.totals.map((row) => ({
    ...row,
    ...splitThefts(stock.materials.filter(({ unit }) => unit === row.unit)),
    name,
    ...(material && { material }),
  }));
  return (
    <div class="stock-changes">
      <Headline detail={`${describeSpan(visit, span)} ${changes.asHappened}`}>
        <Phrase of={describeChange(props)} />
      </Headline>
      <SpanForm visit={visit} span={span}>
        <MaterialFilter visit={visit} tables={custody} chosen={material} />
      </SpanForm>
      <div class="halves">
        {rows.length > 0 && (
          <Section title={words.equation}>
            <div class="chart">
              <div class="folded-table" id="equation">
                <WideTable title={words.equation}>
                  <EquationRows visit={visit} period={period} rows={rows} />
                </WideTable>
              </div>
            </div>
          </Section>
        )}
        {material === undefined && <ChangedMaterials {...props} />}
      </div>
      {listing ? <Entries {...props} listing={listing} /> : <p class="soft">{changes.entriesForMembers}</p>}
    </div>
  );
}
