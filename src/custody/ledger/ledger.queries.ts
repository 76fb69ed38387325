// Queries for ledger entries and accounts. Members see them all. Others see those that name a party they act for.
import {
  defined,
  isInPeriod,
  maySee,
  type Audience,
  type Instant,
  type Period,
  type Unit,
  type Viewer,
  readsCommunity,
} from '#kernel';
import { mapPage, readVisiblePage, toPageOptions, type Page, type RequestedPage } from '#runtime';
import { toPartyAudiences } from '../material-custody/material-custody.queries.ts';
import { unaccountedQuantityOf, type LedgerAccount } from './equation.ts';
import { matchesFilter, type FigureFilter } from './figures.queries.ts';
import { withSourceCorrected, type LedgerEntryRow, type LedgerTables } from './ledger.view.ts';
import { isBetween, type Moments } from './moments.queries.ts';
import { isLate, type Timing } from './timing.ts';
import { readsNotesOf, redactPlace } from '../material-custody/redacting.ts';

const partiesNamedInEntry = (row: LedgerEntryRow) => [row.owner, row.custodian, row.formerOwner, row.formerCustodian];
const whoMaySeeLedgerEntry = (row: LedgerEntryRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(...partiesNamedInEntry(row)),
];

export const maySeeBooksOf = (viewer: Viewer, ...parties: readonly (string | null)[]): boolean =>
  readsCommunity(viewer) || maySee(viewer, toPartyAudiences(...parties));
export const maySeeLedgerEntry = (viewer: Viewer, row: LedgerEntryRow): boolean =>
  maySeeBooksOf(viewer, ...partiesNamedInEntry(row));

export interface EntryFilter extends FigureFilter, Moments {
  readonly lot?: string | undefined;
  readonly party?: string | undefined;
  readonly unit?: Unit | undefined;
  /** Only entries that count on these days. */
  readonly period?: Period | undefined;
  /** Only entries after this log position. */
  readonly afterPosition?: number | undefined;
  /** Only entries that happened by this time, and their corrections. With `lot`, only late entries and corrections. */
  readonly before?: Instant | undefined;
}

function listByBestIndex(
  { belated, entry, mention }: LedgerTables,
  { lot, party, material, before }: EntryFilter,
  page: RequestedPage,
): Page<LedgerEntryRow> {
  const options = { ...toPageOptions(page), order: 'newest' } as const;
  const toEntries = ({ rows, ...rest }: Page<{ readonly entry: string }>) => ({
    ...rest,
    rows: rows.flatMap((row) => entry.get(row.entry) ?? []),
  });
  if (lot !== undefined && before !== undefined) return toEntries(belated.list({ ...options, where: { lot } }));
  if (lot !== undefined) return entry.list({ ...options, where: { lot } });
  if (party === undefined) return entry.list({ ...options, where: defined({ material }) });
  return toEntries(mention.list({ ...options, where: { party } }));
}

/** Hides the former owner in a correction from an outsider who may not see that owner's books. */
const redactFormerOwner = (viewer: Viewer, row: LedgerEntryRow): LedgerEntryRow =>
  row.bookedTo === row.owner || maySeeBooksOf(viewer, row.bookedTo) ? row : { ...row, bookedTo: null };

/** A correction has the day of the entry that it corrects, so it is hidden together with that entry. */
function redactDay({ entry }: LedgerTables, viewer: Viewer, row: LedgerEntryRow): LedgerEntryRow {
  const corrected = readsCommunity(viewer) || row.corrects === null ? undefined : entry.get(`${row.corrects}.0`);
  return corrected && !maySeeLedgerEntry(viewer, corrected) ? { ...row, day: null } : row;
}

function redactNotes(tables: LedgerTables, viewer: Viewer, row: LedgerEntryRow): LedgerEntryRow {
  if (readsCommunity(viewer)) return withSourceCorrected(tables, row);
  const isOwn = readsNotesOf(viewer, row.proposedBy ?? row.by);
  return redactPlace(viewer, isOwn ? row : { ...row, provenance: null, ticket: null, reason: null });
}

/** An entry as the viewer may read it. */
export const redactEntry = (tables: LedgerTables, viewer: Viewer, row: LedgerEntryRow): LedgerEntryRow =>
  redactNotes(tables, viewer, redactDay(tables, viewer, redactFormerOwner(viewer, row)));

/** When an entry happened. A correction has the time of the entry that it corrects. */
const dateOfEntry = ({ entry }: LedgerTables, row: LedgerEntryRow): Instant =>
  row.corrects === null ? row.at : (entry.get(`${row.corrects}.0`) ?? row).at;

export const entryMatcher =
  (tables: LedgerTables, { lot, party, period, afterPosition = 0, before, since, until, ...ofMaterial }: EntryFilter) =>
  (row: LedgerEntryRow): boolean =>
    (lot ?? row.lot) === row.lot &&
    matchesFilter(row, ofMaterial) &&
    row.since > afterPosition &&
    (before === undefined || dateOfEntry(tables, row) <= before) &&
    (!(since ?? until) || isBetween(dateOfEntry(tables, row), { since, until })) &&
    (party === undefined || partiesNamedInEntry(row).includes(party)) &&
    (period === undefined || (row.day !== null && isInPeriod(row.day, period)));

/** Lists the matching entries that the viewer may see, newest first. */
export function listLedgerEntries(
  tables: LedgerTables,
  viewer: Viewer,
  filter: EntryFilter & RequestedPage,
): Page<LedgerEntryRow> {
  const { afterPosition = 0 } = filter;
  // A load's correction may be booked on its heap, so only the index decides which lot an entry concerns.
  const fits = entryMatcher(tables, { ...filter, lot: undefined });
  return readVisiblePage(viewer, whoMaySeeLedgerEntry, (later) => {
    const page = listByBestIndex(tables, filter, toPageOptions(filter, later));
    const recent = page.rows.filter(({ since }) => since > afterPosition);
    return {
      ...(recent.length === page.rows.length && page),
      rows: recent.map((row) => redactEntry(tables, viewer, row)).filter(fits),
    };
  });
}

/**
 * When a late or corrected entry happened, and when it was recorded. For a correction, returns undefined unless the
 * viewer may see the entry that it corrects.
 */
export function timingOfEntry({ entry }: LedgerTables, viewer: Viewer, row: LedgerEntryRow): Timing | undefined {
  const { at, recordedAt, corrects } = row;
  if (corrects === null) return isLate(at, recordedAt) ? { kind: 'late', happenedAt: at, recordedAt } : undefined;
  const corrected = entry.get(`${corrects}.0`);
  return corrected && maySeeLedgerEntry(viewer, corrected)
    ? { kind: 'correction', happenedAt: corrected.at, recordedAt }
    : undefined;
}

export interface RetroactiveFilter extends EntryFilter {
  /** Only entries that change one of the community's figures. Moving a lot changes none. */
  readonly changesFigures?: true;
}

/**
 * Finds the entries that were recorded after the past moment `then` but change the books as of that moment. Such an
 * entry is either backdated to before it, or corrects an entry from before it.
 * Returns one entry per event, oldest first. Yields after each row so that other work can run.
 */
export function* findRetroactiveEntries(
  tables: LedgerTables,
  viewer: Viewer,
  then: { readonly position: number; readonly now: Instant },
  { lot, party, material, materials, changesFigures }: RetroactiveFilter,
  most: number,
): Generator<void, LedgerEntryRow[]> {
  const { belated, entry, contribution } = tables;
  const found: LedgerEntryRow[] = [];
  // A load's correction may be booked on its heap, so only the index decides which lot an entry concerns.
  const fits = entryMatcher(tables, { party, material, materials, afterPosition: then.position, before: then.now });
  for (const { entry: key } of belated.scan(defined({ lot }), `${then.position}.0`)) {
    const row = entry.get(key);
    if (
      row &&
      fits(row) &&
      (!changesFigures || contribution.get(`${row.since}.0`)) &&
      maySeeLedgerEntry(viewer, row) &&
      found.at(-1)?.since !== row.since
    )
      found.push(row);
    if (found.length === most) break;
    yield;
  }
  return found;
}

export interface AccountFilter {
  readonly owner?: string | undefined;
  readonly material?: string | undefined;
}

export type CheckedAccount = LedgerAccount & { readonly difference: string; readonly openingStock: string };

export function listLedgerAccounts(
  { account, openingStock }: LedgerTables,
  viewer: Viewer,
  filter: AccountFilter & RequestedPage,
): Page<CheckedAccount> {
  const where = defined({ owner: filter.owner, material: filter.material });
  const readAccountPage = (later?: string) => account.find({ where, ...toPageOptions(filter, later) });
  return mapPage(
    readVisiblePage(viewer, ({ owner }) => ['community', { party: owner }], readAccountPage),
    (row) => ({
      ...row,
      difference: unaccountedQuantityOf(row).amount,
      openingStock: openingStock.get(row.key)?.amount ?? '0',
    }),
  );
}

/**
 * Collects the rows of all pages, yielding after each page so that other work can run. Stops once it has more than
 * `most` rows.
 */
export function* collectAllPages<R>(read: (page: RequestedPage) => Page<R>, most = Infinity): Generator<void, R[]> {
  const rows: R[] = [];
  for (let after: string | undefined; ; yield) {
    const page = read({ after, limit: 500 });
    rows.push(...page.rows);
    after = page.next;
    if (after === undefined || rows.length > most) return rows;
  }
}
