// The Stock tab: how much there is of each material, then the lots in short pages.
import type { VNode } from 'preact';
import { type CustodyTables, isAboutOurStock, loanOfLot, type LoanTables, type LotRow, type LotSearch } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { WhatChanged } from '#web/kit/two-days.tsx';
import type { Visit } from '#web/visit.ts';
import { mayRequestMaterial } from '../handovers/ask-link.tsx';
import { mayManageYard } from '../intake/yard.queries.ts';
import { buildHref } from '../ledger/links.tsx';
import { holderOf } from '../loans/describe-loan.ts';
import { ownFacilityLinks } from '../runs/facilities/own-facility-links.ts';
import { leavesOutSoldLots } from './community-stock.ts';
import type { Link } from './custody-pages.ts';
import { LoanBadge } from '../loans/loan-badge.tsx';
import { formatLotName, describeMaterialAmount, partyAsObject } from './naming.ts';
import { StockSearchForm } from './stock-filters.tsx';
import { hasFilters, stockListAddress, stockListHref, type Stock, type Sum } from './stock.ts';
import { isOutsider } from '#web/kit/members.ts';
import { readsCommunity } from '#kernel';

export interface StockPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly loans: LoanTables;
  readonly asked: LotSearch;
  readonly stock: Stock;
  readonly rows: readonly LotRow[];
  readonly next: string | undefined;
}

/** Any further materials are folded away. */
const MAX_MATERIALS = 14;

export const hasStock = ({ rows, stock }: StockPageProps): boolean =>
  rows.length + stock.weighed.length + stock.unweighed.length > 0;

/** Weighed materials get a bar relative to the largest. The others cannot be compared. */
function StockTotals({ visit, asked, stock: { weighed, unweighed } }: StockPageProps) {
  const { stock: words } = visit.words.materials;
  const sums = [...weighed, ...unweighed];
  const repeatsHeadline = asked.material !== undefined && unweighed.length === 0;
  if (sums.length === 0 || repeatsHeadline) return null;
  const renderSums = (some: readonly Sum[]) => (
    <ul class="stocked">
      {some.map(({ material, name, amount, part }) => (
        <li>
          <a href={stockListHref(visit, { ...asked, material })}>{name}</a> <b>{amount}</b>
          {part !== undefined && (
            <svg height="6" width="100%" aria-hidden="true">
              <rect width={`${Math.max(0.4, Math.round(part * 1000) / 10)}%`} height="6" class="f-verdigris" />
            </svg>
          )}
        </li>
      ))}
    </ul>
  );
  return (
    <Section title={words.sums}>
      {renderSums(sums.slice(0, MAX_MATERIALS))}
      {sums.length > MAX_MATERIALS && (
        <details>
          <summary>{visit.words.materials.catalogue.next}</summary>
          {renderSums(sums.slice(MAX_MATERIALS))}
        </details>
      )}
    </Section>
  );
}

function describeLotInList(visit: Visit, loans: LoanTables, row: LotRow): string {
  const { key, owner, offeredTo, provenance } = row;
  const custodian = holderOf(visit, row, loanOfLot(loans, visit.viewer, key));
  const { stock } = visit.words.materials;
  const isTheirs = isOutsider(visit, owner);
  return [
    isTheirs && owner === custodian
      ? stock.heldAndOwnedBy({ name: visit.name(owner) })
      : visit.words.custody.ledger.heldBy({ name: partyAsObject(visit, custodian) }),
    isTheirs && owner !== custodian && stock.ownedBy({ name: visit.name(owner) }),
    offeredTo !== null && stock.offered({ receiver: partyAsObject(visit, offeredTo) }),
    formatLotName(visit, key),
    provenance && provenance !== visit.name(custodian) && stock.from({ source: provenance }),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** The totals and one page of lots, for the whole stock or for one place. */
export function StockAndLots(props: StockPageProps) {
  const { visit, tables, loans, asked, rows, next } = props;
  const { stock: words } = visit.words.materials;
  return (
    <div class="halves">
      <StockTotals {...props} />
      {rows.length > 0 && (
        <Section id="lots" title={words.list}>
          <List>
            {rows.map((row) => (
              <ListItem
                href={visit.to(`/lots/${row.key}`)}
                title={describeMaterialAmount(visit, tables, row)}
                detail={describeLotInList(visit, loans, row)}
              >
                <LoanBadge visit={visit} loans={loans} lot={row.key} />
              </ListItem>
            ))}
          </List>
          <Pager visit={visit} next={next} {...stockListAddress(asked)} anchor="lots" label={words.next} />
        </Section>
      )}
    </div>
  );
}

/** Only members have the tabs Places, Facilities and Books. Others reach their own part of them from here. */
function listPagesWithoutTab(visit: Visit): Link[] {
  const { heaps, ledger } = visit.words.custody;
  return [
    ...ownFacilityLinks(visit),
    { href: visit.to('/places'), text: heaps.places.title },
    { href: visit.to('/ledger'), text: ledger.books.title },
  ];
}

function StockActions(props: StockPageProps) {
  const { visit, tables, asked } = props;
  const { materials, custody } = visit.words;
  const { member, person } = visit.viewer;
  if (person === undefined) return <ButtonLink href={visit.to('/materials')}>{materials.stock.catalogue}</ButtonLink>;
  const isStocked = hasStock(props);
  return (
    <>
      {mayManageYard(visit) && <ButtonLink href="/yard/take-in">{materials.stock.takeIn}</ButtonLink>}
      {!member && mayRequestMaterial(visit) && (
        <ButtonLink href="/requests/new">{custody.handovers.asking.title}</ButtonLink>
      )}
      {readsCommunity(visit.viewer) && tables.material.count() > 0 && (
        <WhatChanged visit={visit} material={asked.material} />
      )}
      <More visit={visit}>
        {!readsCommunity(visit.viewer) && listPagesWithoutTab(visit).map(({ href, text }) => <a href={href}>{text}</a>)}
        {visit.actsAs('keeper') && <a href="/ticket-files">{custody.tickets.title}</a>}
        {(mayManageYard(visit) || tables.material.count() > 0) && (
          <a href={visit.to('/materials')}>{materials.stock.catalogue}</a>
        )}
        {isStocked && <a href={visit.to('/containers')}>{custody.containers.title}</a>}
        {isStocked && <a href={buildHref(visit, '/labels', { ...asked })}>{custody.ledger.labels.title}</a>}
        {isStocked && (
          <SpreadsheetLink
            visit={visit}
            list="/lots"
            filters={['search', 'material', 'custodian', 'owner']}
            always={isAboutOurStock(visit.viewer, asked) ? { ours: 'true' } : {}}
          />
        )}
      </More>
    </>
  );
}

/** A headline that says why there is nothing to show, and the line under it. */
function explainEmptyStock({ visit, asked }: StockPageProps) {
  const { stock } = visit.words.materials;
  if (visit.viewer.person === undefined) return [stock.closed, stock.closedWhy];
  if (hasFilters(asked)) return [stock.none, <a href={visit.to('/lots')}>{stock.all}</a>];
  return readsCommunity(visit.viewer) ? [stock.empty, stock.emptyWhy] : [stock.ownEmpty, stock.ownEmptyWhy];
}

export function StockPage(props: StockPageProps, locked?: VNode) {
  const { visit, asked, stock } = props;
  const isStocked = hasStock(props) || leavesOutSoldLots(visit, props.tables, asked);
  const held = stock.heldByOutsiders && <Phrase of={stock.heldByOutsiders} />;
  const note = asked.search === undefined ? held : visit.words.materials.stock.found({ search: asked.search });
  const [heading, detail] = isStocked ? [<Phrase of={stock.heading} />, note] : explainEmptyStock(props);
  return (
    <>
      <Headline detail={detail} actions={<StockActions {...props} />}>
        {heading}
      </Headline>
      {locked}
      {(isStocked || hasFilters(asked)) && <StockSearchForm {...props} />}
      {isStocked && <StockAndLots {...props} />}
    </>
  );
}
