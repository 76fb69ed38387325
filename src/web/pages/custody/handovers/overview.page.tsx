// The Handovers tab.
import { happenedAtOf, saleLineOf, type LoanTables, type TransferRow, type SaleLine } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem, Badge } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { partiesReaderActsFor } from '../lots/handled-parties.ts';
import { describeMaterialAmount } from '../lots/naming.ts';
import { LoanBadge, LoanStepBadge } from '../loans/loan-badge.tsx';
import { mayRequestMaterial } from './ask-link.tsx';
import { BlockedOffers } from './blocked-offers.tsx';
import type { HandoversOverview } from './overview.ts';
import { describeRoute } from './route.ts';
import { isKept } from '../trade/lines.tsx';
import { dealOf, describeReturns } from '../trade/wording.ts';
import { isKeeper } from '../recorded-handovers/handover-options.ts';
import { readsCommunity } from '#kernel';

/** A buyer who already holds the lot gets it from its owner. */
const giverOf = ({ from, to, owner }: TransferRow): string => (from === to ? owner : from);

function Tasks({ visit, tasks }: HandoversOverview) {
  return tasks.length === 0 ? null : (
    <Section class="yours" title={visit.words.custody.handovers.overview.yours}>
      <List>
        {tasks.map(({ title, href, action }) => (
          <ListItem title={title}>
            <ButtonLink variant="secondary" href={href}>
              {action}
            </ButtonLink>
          </ListItem>
        ))}
      </List>
    </Section>
  );
}

function OpenOffers({ visit, loans, tasks, open }: HandoversOverview) {
  const { overview: words } = visit.words.custody.handovers;
  const rows = open.rows.filter((row) => !tasks.some(({ href }) => href === row.href));
  return rows.length === 0 && open.next === undefined ? null : (
    <Section id="open" title={visit.words.materials.offered.title}>
      <List>
        {rows.map((row) => (
          <ListItem
            href={visit.to(row.href)}
            title={row.goods}
            detail={describeRoute(visit, giverOf(row), row.to, row.sentAt ?? row.offeredAt)}
          >
            <LoanBadge visit={visit} loans={loans} lot={row.lot} />
          </ListItem>
        ))}
      </List>
      <Pager visit={visit} next={open.next} param="open" anchor="open" label={words.olderOffers} />
    </Section>
  );
}

/** An ordinary handover needs no badge. */
function OutcomeBadge({
  visit,
  loans,
  line,
  row: { key, state, passes },
}: {
  readonly visit: Visit;
  readonly loans: LoanTables;
  readonly line: SaleLine | undefined;
  readonly row: TransferRow;
}) {
  const { outcomes } = visit.words.custody.handovers.overview;
  if (state !== 'offered' && state !== 'accepted') return <Badge>{outcomes[state]}</Badge>;
  if (passes === 'custody') return <LoanStepBadge visit={visit} loans={loans} transfer={key} />;
  if (line && !isKept(line)) return <Badge>{visit.words.custody.trade.columns.returned}</Badge>;
  return <Badge tone="good">{line ? visit.words.custody.trade.deals[dealOf([line])] : outcomes.newOwner}</Badge>;
}

function SettledOffers({ visit, tables, loans, sales, settled: { rows, next } }: HandoversOverview) {
  const { overview: words } = visit.words.custody.handovers;
  const lineOf = ({ key }: TransferRow) => saleLineOf(sales, visit.viewer, key);
  function pathOf(row: TransferRow): string {
    const line = lineOf(row);
    if (line) return `/sales/${line.sale}`;
    return row.state === 'accepted' ? `/transfers/${row.key}/arrival` : `/lots/${row.lot}`;
  }
  function describe(row: TransferRow) {
    const line = lineOf(row);
    const kept = line && isKept(line) ? line : undefined;
    const route = describeRoute(visit, giverOf(row), row.to, happenedAtOf(row));
    return {
      title: describeMaterialAmount(visit, tables, { ...row, amount: kept?.kept ?? row.accepted ?? row.amount }),
      detail: [route, kept && describeReturns(visit, tables, [kept])].filter(Boolean).join(' · '),
    };
  }
  return rows.length === 0 && next === undefined ? null : (
    <Section id="settled" title={words.settled}>
      <List>
        {rows.map((row) => (
          <ListItem href={visit.to(pathOf(row))} {...describe(row)}>
            <OutcomeBadge visit={visit} loans={loans} line={lineOf(row)} row={row} />
          </ListItem>
        ))}
      </List>
      <Pager visit={visit} next={next} anchor="settled" label={words.older} />
    </Section>
  );
}

/** Whether the reader, or a party that they act for, holds a lot. Only members can use the yard. */
const canHandOver = ({ visit, tables }: HandoversOverview): boolean =>
  !visit.isPast &&
  visit.viewer.member &&
  [visit.viewer.person ?? '', ...partiesReaderActsFor(visit)].some(
    (custodian) => tables.lot.list({ where: { custodian }, limit: 1 }).rows.length > 0,
  );

export function HandoversPage(seen: HandoversOverview) {
  const { visit, open, settled } = seen;
  const { materials, custody } = visit.words;
  const { overview: words, asking } = custody.handovers;
  const handsOver = canHandOver(seen);
  const asks = mayRequestMaterial(visit);
  const hasOffers = open.count + settled.rows.length > 0;
  const isOutside = !readsCommunity(visit.viewer) && visit.viewer.person !== undefined;
  const actions = (
    <>
      {handsOver && <ButtonLink href="/yard/hand-over">{custody.intake.offer.title}</ButtonLink>}
      {handsOver && isKeeper(visit) && (
        <ButtonLink variant="secondary" href="/sales/new">
          {custody.sales.sale.title}
        </ButtonLink>
      )}
      {!handsOver && asks && <ButtonLink href="/requests/new">{asking.title}</ButtonLink>}
      <More visit={visit}>
        {handsOver && asks && <a href="/requests/new">{asking.title}</a>}
        <a href={visit.to('/requests')}>{materials.requests.title}</a>
        {(hasOffers || isOutside) && <SpreadsheetLink visit={visit} list="/transfers" />}
      </More>
    </>
  );
  return (
    <>
      <Headline detail={isOutside ? words.ownOnly : !hasOffers && words.how} actions={actions}>
        <Phrase of={words.heading({ count: open.count })} />
      </Headline>
      <div class="halves">
        <div>
          <Tasks {...seen} />
          <OpenOffers {...seen} />
          <BlockedOffers {...seen} />
        </div>
        <SettledOffers {...seen} />
      </div>
    </>
  );
}
