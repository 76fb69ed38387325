// Lists ledger entries like a bank statement: what happened, the amount, and the lot's balance afterwards.
import { isMixed, findTheftFromLot, type HeapTables } from '../../heaps/index.ts';
import { findLotUnchecked, chainOfCustody, lotById, type LinkRow } from '#custody';
import { quantityInUnit, type EntryKind, type LedgerEntryRow, type LedgerTables } from '../index.ts';
import { timingOfEntry, type EntryFilter } from '../ledger.queries.ts';
import type { Page } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { HappenedAndRecordedDates } from '#web/kit/timing.tsx';
import type { Visit } from '#web/visit.ts';
import { describeRecordedOnBehalf } from '../../sales/pages/recorded-on-behalf.ts';
import { describeCustodyLink, type Method } from '../../lots/pages/lot.ts';
import { formatLotName, formatNonBreakingLotNumber } from '../../lots/pages/naming.ts';
import { buildHref, materialName, LedgerPager, type LedgerProps } from './links.tsx';
import { MaterialFilter, PartyFilter } from '../../lots/pages/stock-filters.tsx';

interface EntryProps {
  readonly visit: Visit;
  readonly row: LedgerEntryRow;
}

interface WithHeaps {
  /** Needed to distinguish a theft from an ordinary split, and a heap from a single load. */
  readonly heaps: HeapTables;
}

function EntryDescription({ visit, row, heaps }: EntryProps & WithHeaps) {
  const { kinds, steps, movements } = visit.words.custody.ledger;
  const kind = row.kind as EntryKind;
  const side = row.amount.startsWith('-') ? 'down' : 'up';
  if (kind === 'split' || kind === 'merged') {
    const other = row.otherLot ?? '';
    const theft =
      kind === 'split' && side === 'down'
        ? findTheftFromLot(heaps, visit.viewer, { key: other, owner: row.owner })
        : undefined;
    return (
      <a href={visit.to(`/lots/${other}`)}>
        {theft?.at === row.at ? kinds.taken : steps[side][kind]({ lot: formatNonBreakingLotNumber(other) })}
      </a>
    );
  }
  if (row.reweighed !== null) return <>{movements.reweighed}</>;
  if (kind === 'taken' && side === 'up' && row.corrects === null)
    return <>{visit.words.custody.heaps.forms.recovered.name}</>;
  if (row.count !== null && (kind === 'found' || kind === 'lost')) {
    const counted =
      row.corrects === null ? movements.counted[kind] : movements.corrected({ kind: movements.counted[kind] });
    return visit.viewer.member ? <a href={visit.to(`/counts/${row.count}`)}>{counted}</a> : <>{counted}</>;
  }
  const plain = row.run === null ? kinds[kind] : kind === 'used' ? steps.down.used() : steps.up.made();
  const text = row.corrects === null ? plain : movements.corrected({ kind: plain });
  return row.run === null ? <>{text}</> : <a href={visit.to(`/runs/${row.run}`)}>{text}</a>;
}

/** Says who signed for the lot. For a handover, it links to the handover's record. */
function SignatureLine({ visit, custody, link }: LedgerProps & { readonly link: LinkRow }) {
  const entered =
    link.transfer === null ? undefined : describeRecordedOnBehalf(visit, custody.transfer.get(link.transfer));
  const text = describeCustodyLink(visit, link, findLotUnchecked(custody, link.lot)?.method as Method, entered);
  return link.transfer === null ? <>{text}</> : <a href={visit.to(`/transfers/${link.transfer}/arrival`)}>{text}</a>;
}

/** The source and ticket of an entry's load, which is either this lot or a lot merged into it. */
function describeSource({ visit, custody, heaps, row }: EntryProps & LedgerProps & WithHeaps): (string | null)[] {
  const load =
    row.kind === 'merged' && !row.amount.startsWith('-')
      ? lotById(custody, visit.viewer, row.otherLot ?? '')
      : undefined;
  if (load && isMixed(heaps, load.key)) return [visit.words.custody.counts.sheet.heap];
  const { provenance, ticket } = load ?? row;
  return [provenance, ticket && visit.words.custody.tickets.ticket({ number: ticket })];
}

/** Says who received, or was offered, a part that was split off this lot. */
function describeRecipient({
  visit,
  custody,
  row: { kind, amount, otherLot },
}: EntryProps & LedgerProps): string | undefined {
  if (kind !== 'split' || !amount.startsWith('-') || otherLot === null) return undefined;
  const { trace, movements } = visit.words.custody.ledger;
  const handover = chainOfCustody(custody, visit.viewer, otherLot).find(({ how }) => how === 'handed-over');
  if (handover) return trace.given({ name: visit.name(handover.custodian) });
  const offeredTo = lotById(custody, visit.viewer, otherLot)?.offeredTo;
  return offeredTo ? movements.offeredTo({ name: visit.name(offeredTo) }) : undefined;
}

function describeEntryDetails(
  entry: EntryProps & LedgerProps & WithHeaps,
  isSigned: boolean,
  isDated: boolean,
): string {
  const { visit, row } = entry;
  const {
    words: {
      custody: { ledger },
      materials,
    },
    say,
  } = visit;
  const people = [
    visit.nameOf(row.by),
    row.formerCustodian && ledger.heldBy({ name: visit.name(row.custodian) }),
    row.formerOwner && ledger.ownedBy({ name: visit.name(row.owner) }),
  ];
  return [
    !isDated && say.dayAndTime(row.at),
    ...(isSigned ? [] : people),
    row.kind === 'moved' && row.location,
    ...describeSource(entry),
    describeRecipient(entry),
    row.operation,
    row.reason && materials.quoted({ text: row.reason }),
  ]
    .filter(Boolean)
    .join(' · ');
}

export function formatSignedAmount({ visit, row: { amount, unit } }: EntryProps): string {
  return amount === '0'
    ? ''
    : `${amount.startsWith('-') ? '−' : '+'}${formatExactQuantity(visit, quantityInUnit(unit, amount.replace('-', '')))}`;
}

interface Listing extends LedgerProps, WithHeaps {
  readonly ledger: LedgerTables;
  readonly page: Page<LedgerEntryRow>;
}

/** For a single lot, entries say who signed for it. For several lots, each entry names its lot. */
function LedgerEntryList({ visit, custody, ledger, lot, page: { rows }, heaps }: Listing & Pick<EntryFilter, 'lot'>) {
  const { movements } = visit.words.custody.ledger;
  const chain = lot ? chainOfCustody(custody, visit.viewer, lot) : [];
  return (
    <ol class="statement">
      {rows.map((row) => {
        const link =
          row.otherLot === null && row.run === null ? chain.find(({ since }) => since === row.since) : undefined;
        const timing = timingOfEntry(ledger, visit.viewer, row);
        return (
          <li>
            {!lot && (
              <a class="of-lot" href={visit.to(`/lots/${row.lot}`)}>
                {materialName(custody, row.material)}, {formatNonBreakingLotNumber(row.lot)}
              </a>
            )}
            <div>
              {link ? (
                <SignatureLine visit={visit} custody={custody} link={link} />
              ) : (
                <EntryDescription visit={visit} row={row} heaps={heaps} />
              )}
              <small>
                {describeEntryDetails({ visit, custody, heaps, row }, link !== undefined, timing !== undefined)}
              </small>
              <HappenedAndRecordedDates visit={visit} timing={timing} />
            </div>
            <div class="n">
              <b>{formatSignedAmount({ visit, row })}</b>
              {row.balance !== row.amount && (
                <small>
                  {movements.balance({ amount: formatExactQuantity(visit, quantityInUnit(row.unit, row.balance)) })}
                </small>
              )}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

export function EntriesOfLot(listing: Listing & { readonly lot: string }) {
  const { visit, lot, page } = listing;
  const { movements, trace } = visit.words.custody.ledger;
  return (
    <Section title={movements.ofLot}>
      <LedgerEntryList {...listing} />
      <p class="foot">
        <a href={visit.to(`/lots/${lot}/trace`)}>{trace.title}</a>
        <a href={buildHref(visit, '/movements', { lot })}>
          {page.next === undefined ? movements.download : movements.all}
        </a>
      </p>
    </Section>
  );
}

function MovementFilters({ visit, custody, filter }: LedgerProps & { readonly filter: EntryFilter }) {
  return (
    <form class="filters" action="/movements" role="search">
      {visit.isPast && <input type="hidden" name="asOf" value={visit.position} />}
      <MaterialFilter visit={visit} tables={custody} chosen={filter.material} />
      <PartyFilter
        visit={visit}
        name="party"
        label={visit.words.custody.ledger.movements.party}
        chosen={filter.party}
      />
      <button class="btn line">{visit.words.materials.stock.apply}</button>
    </form>
  );
}

export function MovementsPage(listing: Listing & { readonly filter: EntryFilter }) {
  const { visit, custody, filter, page } = listing;
  const { movements } = visit.words.custody.ledger;
  const { lot, party, material } = filter;
  const subject = lot ? `/lots/${lot}` : party && `/parties/${party}`;
  const hasEntries = page.rows.length > 0;
  const downloads = hasEntries && (
    <More visit={visit}>
      <SpreadsheetLink visit={visit} list="/movements" filters={['lot', 'party', 'material']} />
      {subject && (
        <a href={visit.to(`${subject}/epcis.json`)} download>
          {movements.epcis}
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
      <Headline detail={hasEntries ? movements.order : movements.none} actions={downloads}>
        <b>{lot ? movements.ofLot : movements.title}</b>
      </Headline>
      {!lot && (hasEntries || (party ?? material) !== undefined) && (
        <MovementFilters visit={visit} custody={custody} filter={filter} />
      )}
      {hasEntries && (
        <section>
          <LedgerEntryList {...listing} lot={lot} />
        </section>
      )}
      <LedgerPager visit={visit} page={page} />
    </>
  );
}
