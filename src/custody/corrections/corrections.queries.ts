// Queries for entries and corrections. Members see them all. Others see those that concern a party they act for.
import { eligibleConfirmers, listActiveHolders, type CommunityTables } from '#community';
import { maySee, type Viewer } from '#kernel';
import {
  readVisiblePage,
  toPageOptions,
  type Page,
  type Read,
  type ReaderOf,
  type RequestedPage,
  mapPage,
} from '#runtime';
import { membersAnd } from '../lot-state/lot.events.ts';
import { unreadKey, type correctionsView } from './corrections.view.ts';
import { type Corrected, type Correctors, findCorrectors, type Roster } from '../lot-state/remedy.ts';
import { readsNotesOf } from '../material-custody/redacting.ts';

type Tables = typeof correctionsView.tables;
export type CorrectionTables = ReaderOf<Tables>;
export type EntryRow = Read<Tables['entry']['columns']>;
export type CorrectionRow = Read<Tables['correction']['columns']>;

const whoMaySeeEntry = ({ custodian }: EntryRow) => membersAnd(custodian);
const whoMaySeeCorrection = ({ custodian, told }: CorrectionRow) => membersAnd(custodian, ...told);
const redactReason = (viewer: Viewer, row: CorrectionRow): CorrectionRow =>
  readsNotesOf(viewer, row.proposedBy) ? row : { ...row, reason: null };
const partiesViewerActsFor = ({ person, parties }: Viewer): readonly string[] =>
  person === undefined ? [] : [person, ...parties];

/** Finds an entry by its log position. If no position is given, finds the lot's intake. */
export function findLotEntry(
  { entry }: CorrectionTables,
  viewer: Viewer,
  lot: string,
  position?: number,
): EntryRow | undefined {
  const intake = entry.get(lot);
  const row = position === undefined || intake?.entry === position ? intake : entry.get(String(position));
  return row?.lot === lot && maySee(viewer, whoMaySeeEntry(row)) ? row : undefined;
}

/** A lot's own entries and the loads that went into it, newest first. */
export function listLotEntries(
  tables: CorrectionTables,
  viewer: Viewer,
  lot: string,
  asked: RequestedPage = {},
): Page<EntryRow> {
  const readEntryPage = (later?: string) =>
    tables.entry.list({ where: { listedOn: lot }, order: 'newest', ...toPageOptions(asked, later) });
  const page = readVisiblePage(viewer, whoMaySeeEntry, readEntryPage);
  const intake = findLotEntry(tables, viewer, lot);
  return intake && intake.listedOn !== lot && page.next === undefined ? { rows: [...page.rows, intake] } : page;
}

export function correctionById(
  { correction }: CorrectionTables,
  viewer: Viewer,
  id: string,
): CorrectionRow | undefined {
  const row = correction.get(id);
  return row && maySee(viewer, whoMaySeeCorrection(row)) ? redactReason(viewer, row) : undefined;
}

type Filter = Partial<Pick<CorrectionRow, 'state' | 'lot' | 'entry' | 'bookedOn'>>;

/** Lists the matching corrections that the viewer may see, newest first. */
export const findCorrections = (
  { correction }: CorrectionTables,
  viewer: Viewer,
  where: Filter,
  asked: RequestedPage = {},
): Page<CorrectionRow> =>
  readVisiblePage(viewer, whoMaySeeCorrection, (later) =>
    mapPage(correction.find({ where, order: 'newest', ...toPageOptions(asked, later) }), (row) =>
      redactReason(viewer, row),
    ),
  );

export const listUnreadCorrections = (tables: CorrectionTables, viewer: Viewer): CorrectionRow[] => {
  const ids = partiesViewerActsFor(viewer).flatMap((party) =>
    tables.unread.list({ where: { party } }).rows.map(({ correction }) => correction),
  );
  return [...new Set(ids)].flatMap((id) => correctionById(tables, viewer, id) ?? []);
};

export const isUnread = ({ unread }: CorrectionTables, viewer: Viewer, correction: string): boolean =>
  partiesViewerActsFor(viewer).some((party) => unread.get(unreadKey(correction, party)));

export const rosterOf = (people: CommunityTables): Roster => ({
  holdersOf: (role) => listActiveHolders(people, role),
  isMember: (person) => people.member.get(person)?.status === 'member',
});

/** Who may answer a correction of these lots, with regard to upheld disputes about them. */
export function correctorsOf(
  people: CommunityTables,
  { remedy }: CorrectionTables,
  proposedBy: string,
  lots: readonly string[],
  what: Corrected,
): Correctors {
  const remedies = lots.flatMap((lot) => Array.from(remedy.scan({ lot }), ({ terms }) => terms));
  return findCorrectors(proposedBy, remedies, rosterOf(people), what);
}

/** As `correctorsOf`, for one entry. An arrival is the buyer's weight, so it belongs to the sale. */
export const correctorsOfEntry = (
  people: CommunityTables,
  tables: CorrectionTables,
  proposedBy: string,
  { lot, cause }: Pick<EntryRow, 'lot' | 'cause'>,
): Correctors => correctorsOf(people, tables, proposedBy, [lot], cause === 'arrival' ? 'sale' : 'entry');

export function mayCorrect(
  { viewer, people }: { readonly viewer: Viewer; readonly people: CommunityTables },
  tables: CorrectionTables,
  entry: EntryRow,
): boolean {
  const { person = '', roles } = viewer;
  if (roles.includes('keeper') || partiesViewerActsFor(viewer).includes(entry.custodian)) return true;
  return viewer.member && correctorsOfEntry(people, tables, person, entry).empowered.includes(person);
}

export const possibleConfirmersOf = (
  people: CommunityTables,
  { proposedBy }: Pick<CorrectionRow, 'proposedBy'>,
): readonly string[] => eligibleConfirmers(proposedBy, (role) => listActiveHolders(people, role));

/** The entry that says how much a handover brought. Does no access control. */
export function findArrivalEntry({ arrival, entry }: CorrectionTables, transfer: string): EntryRow | undefined {
  const row = arrival.get(transfer);
  return row && entry.get(String(row.entry));
}
