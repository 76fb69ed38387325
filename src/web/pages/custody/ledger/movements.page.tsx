// The list of movements: all of them, those of a lot or a period, or those that add up to one of the community's figures.
import { formatDay } from '#web/pages/chronicle/dashboards/time-axis.tsx';
import { isNegative, LAST_DAY, negated, type Quantity, readsCommunity } from '#kernel';
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { describePeriod } from '#web/kit/period.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { formatLotName } from '../lots/naming.ts';
import { MaterialFilter, PartyFilter } from '../lots/stock-filters.tsx';
import { isTrade, quantityInUnit } from '#custody/ledger';
import { listedPeriod, type MovementFilter } from '#custody/ledger/movements.queries.ts';
import { LedgerEntryList, type Listing, formatSignedAmount } from './entries.page.tsx';
import { LedgerPager, materialName } from './links.tsx';
import { nameLosses } from '../trade/in-figures.tsx';
import { isOutsider } from '#web/kit/members.ts';

interface Props extends Listing {
  readonly filter: MovementFilter;
  /** What the whole list adds up to, if it is one of the community's figures. */
  readonly sums: readonly Quantity[] | undefined;
  /** In a list of losses, the part that buyers' scales showed. */
  readonly shortfalls: readonly Quantity[];
}

/** The filters that come from a link, and have no field. */
const KEPT_FILTERS = ['from', 'to', 'measure', 'unit', 'materials', 'after', 'before', 'since', 'until'];

function MovementFilters({ visit, custody, filter: { material, party, measure } }: Props) {
  const { movements } = visit.words.custody.ledger;
  const partyFilter = { visit, name: 'party', chosen: party };
  return (
    <form class="filters" action="/movements" role="search">
      <AsOfField visit={visit} />
      {KEPT_FILTERS.map((name) => visit.query[name] && <input type="hidden" name={name} value={visit.query[name]} />)}
      <MaterialFilter visit={visit} tables={custody} chosen={material} />
      {isTrade(measure) ? (
        <PartyFilter {...partyFilter} label={movements.outsideParty} only={(id) => isOutsider(visit, id)} />
      ) : (
        (measure === undefined || party !== undefined) && <PartyFilter {...partyFilter} label={movements.party} />
      )}
      <button class="btn line">{visit.words.materials.stock.apply}</button>
    </form>
  );
}

function describeList({ visit, custody, filter, sums, shortfalls }: Props) {
  const { words, say } = visit;
  const { movements } = words.custody.ledger;
  const { lot, measure, material, party, unit = 'KGM' } = filter;
  const period = listedPeriod(filter);
  const named = material === undefined ? filter.materials : [material];
  const materials = named && say.list(named.map((code) => materialName(custody, code)));
  if (filter.afterPosition !== undefined) {
    const when = describePeriod(visit, period);
    const isStock = measure === undefined || measure === 'inStock';
    return movements.figure({
      what: isStock ? movements.later : movements.laterIn({ figure: words.dashboards.measures[measure] }),
      material: materials,
      party: party && visit.name(party),
      when: when && movements.butDated({ when }),
      sum: sums?.length ? say.list(sums.map((row) => formatSignedAmount({ visit, row }))) : undefined,
    });
  }
  if (measure === undefined)
    return movements.list({ what: lot ? movements.ofLot : movements.title, when: describePeriod(visit, period) });
  const cameBack = measure === 'stolen' && sums?.[0] && sums.every(isNegative) ? sums.map(negated) : undefined;
  const amounts = cameBack ?? (sums?.length === 0 ? [quantityInUnit(unit)] : sums);
  const name = words.dashboards.measures[cameBack ? 'cameBack' : measure];
  const isStockOnDay = measure === 'inStock' && period.to !== LAST_DAY;
  return movements.figure({
    what: isStockOnDay
      ? movements.stockOn({ day: formatDay(visit, period.to) })
      : nameLosses(visit, shortfalls, sums ?? [], name),
    material: materials,
    party: isTrade(measure) ? party && visit.name(party) : undefined,
    when: isStockOnDay ? undefined : describePeriod(visit, period),
    sum: amounts && say.list(amounts.map((amount) => visit.formatQuantity(amount))),
  });
}

function explainList({ visit, filter, page, sums = [] }: Props): string {
  const { measure, period, lot, afterPosition } = filter;
  const { movements, books } = visit.words.custody.ledger;
  const own = readsCommunity(visit.viewer) ? '' : ` ${books.own}`;
  if (page.rows.length === 0) return (page.next === undefined ? movements.none : movements.noneYet) + own;
  if (measure === undefined) return period && !lot ? movements.byDay : movements.order;
  if (afterPosition !== undefined && measure === 'inStock') return `${movements.laterStock} ${movements.byDay}`;
  const exact = sums.map((sum) => formatExactQuantity(visit, sum));
  const isRounded =
    afterPosition === undefined && sums.some((sum, index) => visit.formatQuantity(sum) !== exact[index]);
  return [
    !readsCommunity(visit.viewer) && books.own,
    measure === 'inStock' && movements.stockChanges,
    isRounded && movements.exactly({ sum: visit.say.list(exact) }),
    movements.byDay,
  ]
    .filter(Boolean)
    .join(' ');
}

function describeMoments({ visit, filter: { since, until } }: Props): string[] {
  const { movements } = visit.words.custody.ledger;
  return [
    ...(since ? [movements.since({ when: visit.formatDayAndTime(since) })] : []),
    ...(until ? [movements.until({ when: visit.formatDayAndTime(until) })] : []),
  ];
}

export function MovementsPage(props: Props) {
  const { visit, filter, page } = props;
  const { lot, party, material, measure, period, afterPosition } = filter;
  // An EPCIS document has the whole history, so it is not offered for a part of it.
  const subject =
    !measure && !period && afterPosition === undefined && (lot ? `/lots/${lot}` : party && `/parties/${party}`);
  const hasEntries = page.rows.length > 0;
  const downloads = hasEntries && (
    <More visit={visit}>
      <SpreadsheetLink visit={visit} list="/movements" filters={['lot', 'party', 'material', ...KEPT_FILTERS]} />
      {subject && (
        <a href={visit.to(`${subject}/epcis.json`)} download>
          {visit.words.custody.ledger.movements.epcis}
        </a>
      )}
    </More>
  );
  return (
    <>
      {lot && (
        <p class="when">
          <a href={visit.to(`/lots/${lot}`)}>{formatLotName(visit, lot)}</a>
        </p>
      )}
      <Headline detail={[...describeMoments(props), explainList(props)].join(' ')} actions={downloads}>
        <Phrase of={describeList(props)} />
      </Headline>
      {!lot && (hasEntries || (party ?? material) !== undefined) && <MovementFilters {...props} />}
      {hasEntries && (
        <section>
          <LedgerEntryList {...props} lot={lot} measure={measure} afterPosition={afterPosition} />
        </section>
      )}
      <LedgerPager visit={visit} page={page} />
    </>
  );
}
