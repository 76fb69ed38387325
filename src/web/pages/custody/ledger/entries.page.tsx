// Lists ledger entries like a bank statement: what happened, the amount, and the lot's balance afterwards.
import { isMixed, findTheftFromLot, type HeapTables } from '#custody/heaps';
import { chainOfCustody, findFirstRecipient, lotById, type LinkRow, type LoanTables } from '#custody';
import { quantityInUnit, type LedgerEntryRow, type LedgerTables, isOfOpeningStock } from '#custody/ledger';
import { timingOfEntry } from '#custody/ledger/ledger.queries.ts';
import type { MovementFilter, MovementRow } from '#custody/ledger/movements.queries.ts';
import { formatDay } from '#web/pages/chronicle/dashboards/time-axis.tsx';
import { readsCommunity, type Quantity } from '#kernel';
import type { Page } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Section } from '#web/kit/section.tsx';
import { HappenedAndRecordedDates } from './timing.tsx';
import type { Visit } from '#web/visit.ts';
import { describeLoanHandover } from '../loans/describe-loan.ts';
import { describeRecordedOnBehalf } from '../recorded-handovers/recorded-on-behalf.ts';
import { describeCustodyLink } from '../lots/lot.ts';
import { describeMixedOrigin, formatNonBreakingLotNumber } from '../lots/naming.ts';
import { buildHref, materialName, type LedgerProps } from './links.tsx';
import { describeLaterWeight, isWeightOfSale } from '../recorded-handovers/handover-options.ts';

interface EntryProps {
  readonly visit: Visit;
  readonly row: LedgerEntryRow;
}

interface WithHeaps {
  /** Needed to distinguish a theft from an ordinary split, and a heap from a single load. */
  readonly heaps: HeapTables;
}

type DescriptionProps = Pick<Listing, 'visit' | 'heaps' | 'ledger' | 'custody'> & { readonly row: MovementRow };

const sideOf = ({ amount }: MovementRow) => (amount.startsWith('-') ? 'down' : 'up');

const markIfCorrection = ({ visit, row }: DescriptionProps, kind: string): string =>
  row.corrects === null ? kind : visit.words.custody.ledger.movements.corrected({ kind });

/** A theft is booked by splitting off the stolen part. */
function describeSplitOrMerge({ visit, row, heaps }: DescriptionProps, kind: 'split' | 'merged') {
  const { kinds, steps } = visit.words.custody.ledger;
  const other = row.otherLot ?? '';
  const isSplitOff = kind === 'split' && sideOf(row) === 'down';
  const isTheft = isSplitOff && findTheftFromLot(heaps, visit.viewer, { key: other, owner: row.owner })?.at === row.at;
  const text = isTheft ? kinds.taken : steps[sideOf(row)][kind]({ lot: formatNonBreakingLotNumber(other) });
  return <a href={visit.to(`/lots/${other}`)}>{text}</a>;
}

function describeCancelledSale({ visit, row }: DescriptionProps) {
  if (row.kind !== 'handed-over' || row.corrects === null) return undefined;
  return visit.words.materials.signed.cancelled({ buyer: visit.name(row.formerOwner ?? '') });
}

function describeWeightOnArrival({ visit, row, ledger, custody }: DescriptionProps) {
  const { movements } = visit.words.custody.ledger;
  const { difference } = visit.words.custody.trade;
  const onArrival = movements.onArrival[row.kind === 'found' ? 'found' : 'lost'];
  if (ledger.arrival.get(row.key)) return isWeightOfSale(visit, custody, row.lot, row.since) ? difference : onArrival;
  if (row.reweighed === null) return undefined;
  const ofSale = describeLaterWeight(visit, custody.transfer.get(row.reweighed));
  if (ofSale) return ofSale;
  // In a list of what changed the stock, a corrected arrival has two rows: the loss, and what it takes off the sale.
  const isLoss = row.counted !== null && row.outsideParty === null;
  return isLoss ? movements.corrected({ kind: onArrival }) : movements.reweighed;
}

function describeRecovery({ visit, row }: DescriptionProps) {
  const cameBack = row.kind === 'taken' && sideOf(row) === 'up' && row.corrects === null;
  return cameBack ? visit.words.dashboards.measures.cameBack : undefined;
}

const describeOpeningStock = (props: DescriptionProps) =>
  isOfOpeningStock(props.ledger, props.row)
    ? markIfCorrection(props, props.visit.words.dashboards.measures.openingStock)
    : undefined;

function describeCount(props: DescriptionProps) {
  const { visit, row } = props;
  if (row.count === null || (row.kind !== 'found' && row.kind !== 'lost')) return undefined;
  const text = markIfCorrection(props, visit.words.custody.ledger.movements.counted[row.kind]);
  return readsCommunity(visit.viewer) ? <a href={visit.to(`/counts/${row.count}`)}>{text}</a> : text;
}

function describeRun(props: DescriptionProps) {
  const { visit, row } = props;
  if (row.run === null) return undefined;
  const { down, up } = visit.words.custody.ledger.steps;
  const text = markIfCorrection(props, row.kind === 'used' ? down.used() : up.made());
  return <a href={visit.to(`/runs/${row.run}`)}>{text}</a>;
}

function EntryDescription(props: DescriptionProps) {
  const { kind } = props.row;
  if (kind === 'split' || kind === 'merged') return describeSplitOrMerge(props, kind);
  const description =
    describeCancelledSale(props) ??
    describeWeightOnArrival(props) ??
    describeRecovery(props) ??
    describeOpeningStock(props) ??
    describeCount(props) ??
    describeRun(props) ??
    markIfCorrection(props, props.visit.words.custody.ledger.kinds[kind]);
  return <>{description}</>;
}

/** Says who signed for the lot. For a handover, it links to the handover's record. */
function SignatureLine({
  visit,
  custody,
  loans,
  link,
}: LedgerProps & { readonly loans: LoanTables; readonly link: LinkRow }) {
  const transfer = link.transfer === null ? undefined : custody.transfer.get(link.transfer);
  const loan = transfer && loans.handover.get(transfer.key);
  const entered = describeRecordedOnBehalf(visit, transfer);
  const { method } = custody.lot.get(link.lot) ?? custody.emptied.require(link.lot);
  const signed = describeCustodyLink(visit, link, method, entered);
  const text = loan ? `${signed} ${describeLoanHandover(visit, loan, transfer)}` : signed;
  return link.transfer === null ? <>{text}</> : <a href={visit.to(`/transfers/${link.transfer}/arrival`)}>{text}</a>;
}

/** The source and ticket of an entry's load, which is either this lot or a lot merged into it. */
function describeSource({ visit, custody, heaps, row }: EntryProps & LedgerProps & WithHeaps): (string | null)[] {
  const load =
    row.kind === 'merged' && !row.amount.startsWith('-')
      ? lotById(custody, visit.viewer, row.otherLot ?? '')
      : undefined;
  if (load && isMixed(heaps, load.key)) return [describeMixedOrigin(visit, load)];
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
  const recipient = findFirstRecipient(custody, visit.viewer, otherLot);
  if (recipient) return trace.given({ name: visit.name(recipient) });
  const offeredTo = lotById(custody, visit.viewer, otherLot)?.offeredTo;
  return offeredTo ? movements.offeredTo({ name: visit.name(offeredTo) }) : undefined;
}

/** Who made a correction and who confirmed it. Undefined if one person did both. */
function describeAuthors({ visit, row: { proposedBy, by } }: EntryProps): string | undefined {
  const author = proposedBy === null ? undefined : visit.nameOf(proposedBy);
  return author && visit.words.custody.ledger.movements.confirmed({ author, name: visit.name(by) });
}

interface SaidElsewhere {
  /** Whether the entry's first line names its people or parties. */
  readonly namesPeople: boolean;
  readonly isDated: boolean;
  /** In a list of later entries, every entry says who entered it, and when. */
  readonly isLater: boolean;
}

function describeEntryDetails(
  entry: EntryProps & LedgerProps & WithHeaps,
  { namesPeople, isDated, isLater }: SaidElsewhere,
): string {
  const { visit, row } = entry;
  const { say } = visit;
  const { materials } = visit.words;
  const { ledger, heaps } = visit.words.custody;
  const operations: Readonly<Record<string, string>> = heaps.operations;
  const by = visit.nameOf(row.by);
  const author = by && (row.kind === 'taken' ? ledger.reportedBy({ name: by }) : by);
  const enteredBy = isLater && by ? ledger.movements.enteredBy({ name: by }) : undefined;
  const parties = [
    row.formerCustodian && ledger.heldBy({ name: visit.name(row.custodian) }),
    row.formerOwner && ledger.ownedBy({ name: visit.name(row.owner) }),
  ];
  return [
    !isDated &&
      (isLater ? ledger.movements.enteredOn({ day: say.dayAndTime(row.recordedAt) }) : say.dayAndTime(row.at)),
    describeAuthors(entry) ?? enteredBy ?? (!namesPeople && author),
    ...(namesPeople ? [] : parties),
    row.kind === 'moved' && row.location,
    ...describeSource(entry),
    describeRecipient(entry),
    row.operation && operations[row.operation],
    row.reason && materials.quoted({ text: row.reason }),
  ]
    .filter(Boolean)
    .join(' · ');
}

export function formatSignedAmount({
  visit,
  row: { amount, unit },
}: {
  readonly visit: Visit;
  readonly row: Quantity;
}): string {
  return amount === '0'
    ? ''
    : `${amount.startsWith('-') ? '−' : '+'}${formatExactQuantity(visit, quantityInUnit(unit, amount.replace('-', '')))}`;
}

/** In the list of a measure, an entry shows what it counts. Elsewhere it shows how it changed its lot. */
function EntryAmount({ visit, row }: { readonly visit: Visit; readonly row: MovementRow }) {
  const { amount, balance, unit, counted } = row;
  return (
    <div class="n">
      <b>{formatSignedAmount({ visit, row: { ...row, amount: counted ?? amount } })}</b>
      {counted === null && balance !== amount && (
        <small>
          {visit.words.custody.ledger.movements.balance({
            amount: formatExactQuantity(visit, quantityInUnit(unit, balance)),
          })}
        </small>
      )}
    </div>
  );
}

/** Says which handover a row of trade belongs to, if it is the part of a correction that was passed on. */
function describePassedOn(visit: Visit, row: MovementRow, measure: MovementFilter['measure']): string | undefined {
  const { corrects, outsideParty, day, amount, counted } = row;
  if (corrects === null || outsideParty === null || day === null) return undefined;
  const { passedOn, passedBack } = visit.words.custody.ledger.movements;
  const when = { name: visit.name(outsideParty), day: formatDay(visit, day) };
  if (row.kind === 'handed-over') return passedOn(when);
  // More material that went out raises these measures and lowers the stock. More that came back does the opposite.
  const wentOut = (counted === amount) === (measure === 'wentOut' || measure === 'passedOn');
  return (wentOut ? passedOn : passedBack)(when);
}

/** For a handover to or from an outside party, says which way the material went. */
function describeWayOut(visit: Visit, { corrects, outsideParty, owner }: MovementRow): string | undefined {
  if (corrects !== null || outsideParty === null) return undefined;
  const { wentTo, cameFrom } = visit.words.custody.ledger.movements;
  return (outsideParty === owner ? wentTo : cameFrom)({ name: visit.name(outsideParty) });
}

export interface Listing extends LedgerProps, WithHeaps {
  readonly ledger: LedgerTables;
  readonly loans: LoanTables;
  readonly page: Page<MovementRow>;
}

/** For a single lot, entries say who signed for it. For several lots, each entry names its lot. */
export function LedgerEntryList({
  visit,
  custody,
  ledger,
  loans,
  lot,
  measure,
  afterPosition,
  page: { rows },
  heaps,
}: Listing & Pick<MovementFilter, 'lot' | 'measure' | 'afterPosition'>) {
  const isLater = afterPosition !== undefined;
  const chain = lot ? chainOfCustody(custody, visit.viewer, lot) : [];
  return (
    <ol class="statement">
      {rows.map((row) => {
        const link =
          row.otherLot === null && row.run === null ? chain.find(({ since }) => since === row.since) : undefined;
        const passedOn = describePassedOn(visit, row, measure);
        const wayOut = describeWayOut(visit, row);
        const timing = passedOn === undefined ? timingOfEntry(ledger, visit.viewer, row) : undefined;
        return (
          <li>
            {!lot && (
              <a class="of-lot" href={visit.to(`/lots/${row.lot}`)}>
                {materialName(custody, row.material)}, {formatNonBreakingLotNumber(row.lot)}
              </a>
            )}
            <div>
              {link ? (
                <SignatureLine visit={visit} custody={custody} loans={loans} link={link} />
              ) : (
                (wayOut ?? <EntryDescription visit={visit} row={row} heaps={heaps} ledger={ledger} custody={custody} />)
              )}
              <small>
                {describeEntryDetails(
                  { visit, custody, heaps, row },
                  { namesPeople: (link ?? wayOut) !== undefined, isDated: timing !== undefined, isLater },
                )}
              </small>
              <HappenedAndRecordedDates visit={visit} timing={timing} />
              {passedOn && <small class="both-dates">{passedOn}</small>}
            </div>
            <EntryAmount visit={visit} row={row} />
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
