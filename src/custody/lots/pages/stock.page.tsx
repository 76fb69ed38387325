import type { CustodyTables, LotRow, LotSearch } from '#custody';
import { MaterialPatterns, patternFillOf, MaterialSwatch } from '#web/kit/material.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import type { Link } from './custody-pages.ts';
import { formatLotNumber, describeMaterialAmount, partyAsObject } from './naming.ts';
import { isOutsider } from './community-stock.ts';
import { stockListAddress, stockListHref, type Stock, type Sum } from './stock.ts';
import { WaitingList, type TaskLine } from './waiting.tsx';

export interface StockPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly asked: LotSearch;
  readonly isNarrowed: boolean;
  readonly stock: Stock;
  readonly rows: readonly LotRow[];
  readonly waiting: readonly TaskLine[];
  readonly links: readonly Link[];
  readonly next: string | undefined;
}

/** A filter drop-down whose first option means "all". */
function FilterSelect({
  name,
  label,
  all,
  options,
  chosen,
}: {
  readonly name: string;
  readonly label: string;
  readonly all: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly chosen: string | undefined;
}) {
  return (
    <div class="field">
      <label for={name}>{label}</label>
      <select class="f" id={name} name={name}>
        <option value="">{all}</option>
        {options.map(([value, text]) => (
          <option value={value} selected={value === chosen}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}

/**
 * The options for the custodian and owner filters: the community, the reader, registered parties and the current
 * choices.
 */
function holderOptions(visit: Visit, ...chosen: readonly (string | undefined)[]): (readonly [string, string])[] {
  const { people, community, viewer } = visit;
  const parties = sortByName(people.party.scan()).map(({ key }) => key);
  const ids = new Set([community?.community, viewer.person, ...parties, ...chosen].filter((id) => id !== undefined));
  return [...ids].map((id) => [id, partyAsObject(visit, id)] as const);
}

function StockSearchForm({ visit, tables, asked }: Pick<StockPageProps, 'visit' | 'tables' | 'asked'>) {
  const {
    words: {
      materials: { stock: words },
    },
    isPast,
    position,
  } = visit;
  const holders = holderOptions(visit, asked.custodian, asked.owner);
  return (
    <form class="sift" action="/lots" role="search">
      {isPast && <input type="hidden" name="asOf" value={position} />}
      <div class="field">
        <label for="search">{words.search}</label>
        <input class="f" id="search" name="search" type="search" value={asked.search} placeholder={words.searchHint} />
      </div>
      <FilterSelect
        name="material"
        label={words.material}
        all={words.any}
        chosen={asked.material}
        options={sortByName(tables.material.scan()).map(({ key, name }) => [key, name] as const)}
      />
      <FilterSelect
        name="custodian"
        label={words.holder}
        all={words.anybody}
        chosen={asked.custodian}
        options={holders}
      />
      <FilterSelect name="owner" label={words.owner} all={words.anybody} chosen={asked.owner} options={holders} />
      <button class="btn">{words.find}</button>
    </form>
  );
}

/**
 * Shows weighed materials as bars relative to the largest. Other materials follow without bars, as they cannot be
 * compared.
 */
export function StockTotals({
  visit,
  asked,
  stock: { weighed, unweighed },
}: Pick<StockPageProps, 'visit' | 'asked' | 'stock'>) {
  const { materials } = visit.words;
  if (weighed.length + unweighed.length === 0) return null;
  const hrefForMaterial = (material: string): string => stockListHref(visit, { ...asked, material });
  const MaterialNameCell = ({ sum }: { readonly sum: Sum }) => (
    <th scope="row">
      <a href={hrefForMaterial(sum.material)}>{sum.name}</a>
    </th>
  );
  return (
    <section>
      <h2 id="sums">{materials.stock.sums}</h2>
      <table class="stocked" aria-labelledby="sums">
        <tbody>
          {weighed.map((sum) => (
            <tr>
              <MaterialNameCell sum={sum} />
              <td class="bar-cell">
                <svg height="30" width="100%" aria-hidden="true">
                  <rect
                    width={`${Math.max(0.4, Math.round((sum.part ?? 0) * 1000) / 10)}%`}
                    height="30"
                    fill={patternFillOf(sum.material)}
                  />
                </svg>
              </td>
              <td class="n">{sum.amount}</td>
            </tr>
          ))}
        </tbody>
        {unweighed.length > 0 && (
          <tbody>
            <tr>
              <th colSpan={3} scope="rowgroup" class="soft">
                {materials.stock.notWeighed}
              </th>
            </tr>
            {unweighed.map((sum) => (
              <tr>
                <MaterialNameCell sum={sum} />
                <td class="bar-cell soft">
                  {materials.lots({ count: sum.lots, formatted: visit.say.number(sum.lots) })}
                </td>
                <td class="n">{sum.amount}</td>
              </tr>
            ))}
          </tbody>
        )}
      </table>
    </section>
  );
}

function LotTableRow({
  visit,
  tables,
  row,
}: {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
}) {
  const {
    words: {
      materials: { stock },
    },
    say,
  } = visit;
  return (
    <tr>
      <td class="piece">
        <MaterialSwatch code={row.material} />
      </td>
      <th scope="row">
        <a href={visit.to(`/lots/${row.key}`)}>{describeMaterialAmount(visit, tables, row)}</a>
        <small>
          {formatLotNumber(row.number)}
          {isOutsider(visit, row.owner) && `, ${stock.ownedBy({ name: visit.name(row.owner) })}`}
          {row.offeredTo !== null && `, ${stock.offered({ receiver: partyAsObject(visit, row.offeredTo) })}`}
        </small>
      </th>
      <td>
        <span class="tag">{stock.holder} </span>
        {partyAsObject(visit, row.custodian)}
      </td>
      <td>
        <span class="tag"> {stock.rowSince} </span>
        {say.day(row.heldFrom)}
      </td>
      <td>
        <span class="tag">{stock.rowFrom} </span>
        {row.provenance}
      </td>
    </tr>
  );
}

export function LotTable({
  visit,
  tables,
  asked,
  rows,
  next,
}: Pick<StockPageProps, 'visit' | 'tables' | 'asked' | 'rows' | 'next'>) {
  const {
    words: {
      materials: { stock },
    },
  } = visit;
  return (
    <section>
      <h2 id="lots">{stock.list}</h2>
      <p class="soft">{stock.newest}</p>
      <table class="lots" aria-labelledby="lots">
        <thead>
          <tr>
            <td />
            <th scope="col">{stock.lot}</th>
            <th scope="col">{stock.holder}</th>
            <th scope="col">{stock.since}</th>
            <th scope="col">{stock.from}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <LotTableRow visit={visit} tables={tables} row={row} />
          ))}
        </tbody>
      </table>
      <Pager visit={visit} next={next} {...stockListAddress(asked)} label={stock.next} class="foot" button />
    </section>
  );
}

/** Explains why there is nothing to show, and offers to clear any filters. */
function EmptyStockNotice({ visit, isNarrowed }: Pick<StockPageProps, 'visit' | 'isNarrowed'>) {
  const {
    viewer,
    words: {
      materials: { stock },
    },
  } = visit;
  if (isNarrowed)
    return (
      <>
        <h1>
          <b>{stock.none}</b>
        </h1>
        <p class="big">
          <a href={visit.to('/lots')}>{stock.all}</a>
        </p>
      </>
    );
  const [title, why] =
    viewer.person === undefined
      ? [stock.closed, stock.closedWhy]
      : viewer.member
        ? [stock.empty, stock.emptyWhy]
        : [stock.ownEmpty, stock.ownEmptyWhy];
  return (
    <>
      <h1>
        <b>{title}</b>
      </h1>
      <p class="big">{why}</p>
    </>
  );
}

function StockPageLinks({ visit, links }: Pick<StockPageProps, 'visit' | 'links'>) {
  const {
    words: {
      materials: { stock: words },
    },
    viewer,
  } = visit;
  const all: Link[] = [
    ...links,
    ...(viewer.member ? [{ href: visit.to('/totals'), text: visit.words.stories.totals.title }] : []),
    { href: visit.to('/materials'), text: words.catalogue, isRare: viewer.member },
    ...(viewer.person === undefined
      ? []
      : [{ href: visit.to('/requests'), text: words.requests, isRare: viewer.member }]),
  ];
  const rare = all.filter(({ isRare }) => isRare);
  const renderLinkRow = (some: readonly Link[]) => (
    <p class="foot stock-links">
      {some.map(({ href, text }) => (
        <a href={href}>{text}</a>
      ))}
    </p>
  );
  return (
    <>
      {renderLinkRow(all.filter(({ isRare }) => !isRare))}
      {rare.length > 0 && (
        <details class="stock-more">
          <summary>{words.otherPages}</summary>
          {renderLinkRow(rare)}
        </details>
      )}
    </>
  );
}

export function StockPage(seen: StockPageProps) {
  const { visit, tables, asked, stock, rows, isNarrowed, waiting } = seen;
  const {
    words: {
      materials: { stock: words },
    },
  } = visit;
  const isEmpty = rows.length + stock.weighed.length + stock.unweighed.length === 0;
  const codes = [...stock.weighed, ...stock.unweighed, ...rows].map(({ material }) => material);
  return (
    <>
      <MaterialPatterns codes={codes} />
      {isEmpty ? (
        <EmptyStockNotice visit={visit} isNarrowed={isNarrowed} />
      ) : (
        <h1>
          <Phrase of={stock.heading} />
        </h1>
      )}
      {asked.search !== undefined && !isEmpty && <p class="quote">{words.found({ search: asked.search })}</p>}
      <WaitingList waiting={waiting} />
      <StockPageLinks {...seen} />
      {(!isEmpty || isNarrowed) && <StockSearchForm visit={visit} tables={tables} asked={asked} />}
      {!isEmpty && (
        <>
          <StockTotals visit={visit} asked={asked} stock={stock} />
          <LotTable {...seen} />
        </>
      )}
      {!isEmpty && (
        <SpreadsheetLink visit={visit} list="/lots" filters={['search', 'material', 'custodian', 'owner']} />
      )}
    </>
  );
}
