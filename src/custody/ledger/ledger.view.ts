// The ledger view: every lot's entries, each owner's account for each material, and the community's figures.
import type { CharterEvent, PartyEvent } from '#community';
import { inBaseUnit, instantOf, negated, type Recorded, type Unit } from '#kernel';
import {
  facts,
  json,
  oneOf,
  temporal,
  view,
  type Read,
  type ReaderOf,
  type Row,
  type RowsOf,
  type FormatNoticed,
} from '#runtime';
import type { LotMerged, QuantityBooked } from '../lot-state/movement.events.ts';
import type { SourceCorrected } from '../names/source.events.ts';
import type { Figures, RunFields, RunEvent } from '../runs/recording/run.ts';
import {
  inheritDeparture,
  locateAfterHandover,
  locateAsStated,
  projectOutsider,
  type Whereabouts,
} from '../material-custody/departure.rows.ts';
import { authorOf, projectSeller, sellerTables } from '../material-custody/seller.rows.ts';
import type { CorrectionEvent } from '../corrections/correction.events.ts';
import type { SaleEvent } from '../trade/sale.events.ts';
import { authorTables, noteAuthor, readAuthor } from './authors.rows.ts';
import { calendarTables, openCalendar, recordDayOfEntry } from './calendar.rows.ts';
import {
  correctedPositionOf,
  quantityInUnit,
  toLedgerEntries,
  type Entry,
  type LedgerEvent,
  type EntryKind,
} from './entries.ts';
import { accountKey, applyPosting, postingsOf, type Posting } from './equation.ts';
import { addToFigures, figureTables } from './figures.rows.ts';
import { ownersSinceCorrectedEntry, lineageAfter, type Lineage } from './lineage.ts';
import { addToOpeningStock, openingTables } from './opening.rows.ts';
import { isLate } from './timing.ts';
import { noteRejects, rejectTables } from './rejects.rows.ts';
import { followReturns, returnTables } from './returns.rows.ts';
import { projectFormatNotice, undoingTables, withUndoings } from './undoing.rows.ts';

const tables = {
  entry: facts(
    {
      at: 'instant',
      lot: 'text',
      material: 'text',
      kind: oneOf<EntryKind>(),
      amount: 'text',
      balance: 'text',
      unit: oneOf<Unit>(),
      bookedTo: 'text?',
      owner: 'text',
      custodian: 'text',
      formerOwner: 'text?',
      formerCustodian: 'text?',
      location: 'text',
      place: 'text?',
      otherLot: 'text?',
      run: 'text?',
      container: 'text?',
      provenance: 'text?',
      ticket: 'text?',
      reason: 'text?',
      operation: 'text?',
      count: 'text?',
      corrects: 'integer?',
      reweighed: 'text?',
      by: 'text',
      recordedAt: 'instant',
      day: 'text?',
      proposedBy: 'text?',
    },
    [['lot'], ['material'], ['run'], ['day']],
  ),
  /** An index from each party to the keys of the entries that name it. */
  mention: facts({ party: 'text', entry: 'text' }, [['party']]),
  /**
   * The amount that a correction adds to one of a lot's earlier entries. Besides members, only `owner` and `custodian`
   * may see the row.
   */
  amendment: facts({ lot: 'text', entry: 'integer', amount: 'text', owner: 'text', custodian: 'text' }, [['lot']]),
  /**
   * The entries of loads that were recorded after a stock count had already found their material. `count` is that
   * count's log position.
   */
  backdated: facts({ lot: 'text', entry: 'integer', count: 'integer' }, [['lot']]),
  /** The keys of late entries and corrections, indexed by each lot whose history they change. */
  belated: facts({ lot: 'text', entry: 'text' }, [['lot']]),
  /** The keys of the entries by which a member's own lot became the community's or a facility's. */
  fromMember: facts({ lot: 'text', entry: 'text', member: 'text' }, [['lot']]),
  account: temporal(
    {
      material: 'text',
      owner: 'text',
      unit: oneOf<Unit>(),
      intake: 'text',
      found: 'text',
      received: 'text',
      made: 'text',
      held: 'text',
      used: 'text',
      disposed: 'text',
      given: 'text',
      lost: 'text',
      taken: 'text',
    },
    [['owner'], ['material']],
  ),
  /** Each lot's current state, needed to build its next entry. */
  lot: temporal({
    owner: 'text',
    balance: 'text',
    unit: oneOf<Unit>(),
    location: 'text',
    place: 'text?',
    container: 'text?',
    lineage: json<Lineage>(),
    /** The log position of the lot's intake. Cleared as soon as anything else happens to the lot. */
    takenInAt: 'integer?',
  }),
  /** The keys of the entries that book a difference between what was sent and what arrived. */
  arrival: temporal({}),
  /** A load's corrected source, keyed by lot id. */
  source: temporal({ provenance: 'text' }),
  /** The weight in kilograms that was entered for each input and output of a run, keyed by run and lot. */
  mass: temporal({ kilograms: 'text' }),
  /** Maps a command id to the run that it recorded, because the events for a run's outputs do not name the run. */
  run: temporal({ run: 'text' }),
  ...authorTables,
  ...calendarTables,
  ...figureTables,
  ...openingTables,
  ...rejectTables,
  ...returnTables,
  ...undoingTables,
  ...sellerTables,
} as const;

type Rows = RowsOf<typeof tables>;
type LotState = Row<typeof tables.lot.columns>;
export type LedgerTables = ReaderOf<typeof tables>;
export type LedgerEntryRow = Read<typeof tables.entry.columns>;

export function withSourceCorrected({ source }: LedgerTables, row: LedgerEntryRow): LedgerEntryRow {
  const corrected = row.provenance === null ? undefined : source.get(row.lot);
  return corrected ? { ...row, provenance: corrected.provenance } : row;
}

/** Where an event puts a lot, or undefined if it says nothing of that. Also keeps the table `departed` in step. */
function locateLot({ type, data }: LedgerEvent, lot: string, rows: Rows): Whereabouts | undefined {
  const readWhereabouts = (): Whereabouts => {
    const { location, place } = rows.lot.require(data.lot);
    return { location, place };
  };
  if (type === 'OfferAccepted') return locateAfterHandover(rows, data, readWhereabouts());
  if (type === 'LotSplit' && data.neverLeft && lot === data.lot) return undefined;
  if (type === 'LotSplit' && inheritDeparture(rows, data)) return readWhereabouts();
  if ('location' in data) return locateAsStated(rows, lot, { location: data.location, place: data.place ?? null });
  return undefined;
}

function lotStateAfter(event: Recorded<LedgerEvent>, entry: Entry, before: LotState | undefined, rows: Rows): LotState {
  const { type, data, position } = event;
  return {
    // A lot's first entry always sets its balance, unit and location.
    balance: '0',
    unit: 'KGM',
    location: '',
    place: null,
    container: null,
    ...before,
    owner: entry.owner,
    ...(entry.balance && { balance: entry.balance.amount, unit: entry.balance.unit }),
    ...locateLot(event, entry.lot, rows),
    ...(type === 'LotPacked' && { container: data.container }),
    takenInAt: type === 'LotRegistered' && entry.kind === 'intake' ? position : null,
    lineage: lineageAfter(event, position, entry, before?.lineage),
  };
}

function toEntryDetailColumns(event: Recorded<LedgerEvent>, rows: Rows) {
  const { type, data, commandId } = event;
  const none = {
    run: null,
    count: null,
    provenance: null,
    ticket: null,
    reason: null,
    operation: null,
    corrects: null,
    reweighed: null,
    proposedBy: null,
  };
  if (type === 'LotRegistered') {
    const run = data.cause === 'made' ? rows.run.current(commandId)?.run : undefined;
    return { ...none, provenance: data.provenance, ticket: data.ticket ?? null, run: run ?? null };
  }
  if (type === 'TransferCancelled') return { ...none, corrects: data.corrects, ...readAuthor(rows, event) };
  if (type !== 'QuantityBooked') return none;
  const author = readAuthor(rows, event);
  const { partOf, reason = author.reason, operation = null, corrects = null } = data;
  const idIfPartOf = (kind: 'run' | 'count') => (partOf?.kind === kind ? partOf.id : null);
  const reweighed = data.reweighed?.transfer ?? null;
  return {
    ...none,
    ...author,
    reason,
    operation,
    corrects,
    reweighed,
    run: idIfPartOf('run'),
    count: idIfPartOf('count'),
  };
}

/** Posts an entry to the accounts. `bookedTo` is the owner whose account was charged or credited with its cause. */
function postToAccounts(
  rows: Rows,
  event: LedgerEvent,
  entry: Entry,
  before: LotState | undefined,
  after: LotState,
): { readonly bookedTo: string; readonly postings: readonly Posting[] } {
  const { material } = event.data;
  const givers = ownersSinceCorrectedEntry(event, (lot) => rows.lot.current(lot)?.lineage);
  const toAccountBalance = ({ owner, unit, balance }: LotState) => ({
    owner,
    material,
    quantity: quantityInUnit(unit, balance),
  });
  const postings = postingsOf(entry, before && toAccountBalance(before), toAccountBalance(after), givers);
  for (const posting of postings) {
    const key = accountKey(posting);
    const account = rows.account.current(key);
    rows.account.put(key, applyPosting(account, posting));
  }
  return { bookedTo: givers[0]?.owner ?? entry.owner, postings };
}

const isFromMember = ({ ourSide, outsider }: Rows, from: string, to: string): boolean =>
  Boolean(ourSide.current(to)) && !ourSide.current(from) && !outsider.current(from);

function projectLedgerEntries(event: Recorded<LedgerEvent>, rows: Rows): void {
  const { data, position, time } = event;
  const recordedAt = instantOf(time);
  const at = ('occurredAt' in data ? data.occurredAt : undefined) ?? recordedAt;
  const corrects = correctedPositionOf(event);
  const day = recordDayOfEntry(rows, event);
  const { operation, partOf, load } = event.type === 'QuantityBooked' ? event.data : {};
  const datedBy = corrects ?? position;
  const undoings = followReturns(rows, event, (lot) => {
    const { balance, unit } = rows.lot.require(lot);
    return quantityInUnit(unit, balance);
  });
  const isRevision = corrects !== undefined || at !== recordedAt || undoings.length > 0;
  const revision = isRevision ? { position, at: recordedAt } : undefined;
  for (const [index, entry] of toLedgerEntries(event).entries()) {
    const { lot, kind, owner, custodian, change, formerOwner = null, formerCustodian = null, otherLot = null } = entry;
    const before = rows.lot.current(lot);
    const after = lotStateAfter(event, entry, before, rows);
    const { balance, unit, location, place } = after;
    rows.lot.put(lot, after);
    const key = `${position}.${index}`;
    if (partOf?.kind === 'transfer') rows.arrival.open(key, {});
    const { bookedTo, postings } = postToAccounts(rows, event, entry, before, after);
    if (formerOwner !== null && rows.return.current(String(position)))
      rows.returner.open(String(position), { buyer: formerOwner, owner });
    for (const posting of postings) addToOpeningStock(rows, datedBy, posting);
    for (const posting of withUndoings(rows, { key, lot, datedBy, material: data.material, unit }, postings, undoings))
      addToFigures(rows, { key, lot, day, datedBy, operation, revision }, posting);
    rows.entry.add({
      at,
      lot,
      material: data.material,
      kind,
      amount: change?.amount ?? '0',
      balance,
      unit,
      owner,
      custodian,
      formerOwner,
      formerCustodian,
      location,
      place,
      otherLot,
      container: after.container ?? before?.container ?? null,
      ...toEntryDetailColumns(event, rows),
      bookedTo,
      by: authorOf(rows, event),
      recordedAt,
      day,
    });
    for (const party of new Set([owner, custodian, formerOwner, formerCustodian])) {
      if (party !== null) rows.mention.add({ party, entry: key });
    }
    if (formerOwner !== null && corrects === undefined && isFromMember(rows, formerOwner, owner))
      rows.fromMember.add({ lot, entry: key, member: formerOwner });
    if (corrects === undefined && !isLate(at, recordedAt)) continue;
    for (const changed of new Set([lot, load ?? lot])) {
      rows.belated.add({ lot: changed, entry: key });
    }
  }
}

/**
 * Records a correction against the corrected load, and against each merge that the load has been through since. If a
 * load weighed less than was recorded, less went into its heap too.
 */
function projectAmendments(
  { data: { lot, load = lot, change, corrects, owner, custodian } }: QuantityBooked,
  rows: Rows,
): void {
  if (corrects === undefined) return;
  const amount = inBaseUnit(change).amount;
  const opposite = inBaseUnit(negated(change)).amount;
  const amendments = [{ lot: load, entry: corrects, amount }];
  for (let from = load; from !== lot;) {
    const { mergedInto, mergedAt } = rows.lot.current(from)?.lineage ?? {};
    if (!mergedInto || !mergedAt) return;
    amendments.push({ lot: from, entry: mergedAt, amount: opposite }, { lot: mergedInto, entry: mergedAt, amount });
    from = mergedInto;
  }
  for (const amendment of amendments) rows.amendment.add({ ...amendment, owner, custodian });
}

/**
 * A load that is recorded late may explain the surplus found by an earlier stock count. Backdates the load to that
 * count, so that traces treat it as part of everything that has left the heap since.
 */
function backdateLateLoad({ data: { lot, into, explains }, position }: Recorded<LotMerged>, rows: Rows): void {
  const takenInAt = explains && rows.lot.current(lot)?.takenInAt;
  if (!takenInAt) return;
  const entries = [
    { lot, entry: takenInAt },
    { lot, entry: position },
    { lot: into, entry: position },
  ];
  for (const one of entries)
    if (one.entry > explains.position) rows.backdated.add({ ...one, count: explains.position });
}

function projectRunMasses({ run, inputs, outputs }: RunFields & Figures, rows: Rows): void {
  for (const { lot, mass } of [...inputs, ...outputs]) {
    rows.mass.put(`${run} ${lot}`, { kilograms: inBaseUnit(mass).amount });
  }
}

type Projected =
  | FormatNoticed
  | CharterEvent
  | PartyEvent
  | LedgerEvent
  | RunEvent
  | SourceCorrected
  | SaleEvent
  | CorrectionEvent;

export const ledgerView = view<Projected>()({
  name: 'ledger',
  version: 18,
  tables,
  project: {
    FormatNoticed: projectFormatNotice,
    CommunityFounded({ data }, rows) {
      openCalendar(rows, data.timeZone);
      rows.ourSide.open(data.community, {});
    },
    PartyRegistered(event, rows) {
      projectOutsider(event, rows);
      if (event.data.kind === 'facility') rows.ourSide.open(event.data.party, {});
    },
    PartyRenamed: projectOutsider,
    RunRecorded({ data, commandId }, rows) {
      rows.run.open(commandId, { run: data.run });
      noteRejects(rows, data);
      projectRunMasses(data, rows);
    },
    RunCorrected(event, rows) {
      noteAuthor(event, rows);
      projectRunMasses(event.data, rows);
    },
    CorrectionMade: noteAuthor,
    SaleCorrected: noteAuthor,
    SaleCancelled: noteAuthor,
    QuantityBooked(event, rows) {
      projectLedgerEntries(event, rows);
      projectAmendments(event, rows);
    },
    LotMerged(event, rows) {
      backdateLateLoad(event, rows);
      projectLedgerEntries(event, rows);
    },
    SourceCorrected: ({ data: { lot, provenance } }, rows) => rows.source.put(lot, { provenance }),
    SaleRecorded: projectSeller,
    LotRegistered(event, rows) {
      if (event.data.isOpeningStock) rows.opening.open(String(event.position), {});
      projectLedgerEntries(event, rows);
    },
    LotSplit: projectLedgerEntries,
    LotMoved: projectLedgerEntries,
    LotPacked: projectLedgerEntries,
    OfferAccepted: projectLedgerEntries,
    TransferCancelled: projectLedgerEntries,
    CustodyEntrusted: projectLedgerEntries,
    CustodyReturned: projectLedgerEntries,
    OwnershipGivenUp: projectLedgerEntries,
  },
});
