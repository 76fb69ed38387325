// Queries for entries and corrections. Members see them all. Others see those that concern a party they act for.
import {
  toPageOptions,
  eligibleConfirmers,
  readVisiblePage,
  type CommunityTables,
  type RequestedPage,
} from '#community';
import { maySee, type Quantity, type Viewer } from '#kernel';
import type { Page, ReaderOf } from '#runtime';
import { membersAnd } from '../lot-state/lot.events.ts';
import type { EntryCause, ConfirmationReason } from './correction.events.ts';
import { unreadKey, type correctionsView } from './corrections.view.ts';

export const CORRECTION_STATES = ['waiting', 'made', 'dropped'] as const;
export type CorrectionState = (typeof CORRECTION_STATES)[number];

export type CorrectionTables = ReaderOf<typeof correctionsView.tables>;
type RowIn<T extends keyof CorrectionTables> = NonNullable<ReturnType<CorrectionTables[T]['get']>>;

export type EntryRow = RowIn<'entry'> & Quantity & { readonly cause: EntryCause };
export type CorrectionRow = RowIn<'correction'> & {
  readonly cause: EntryCause;
  readonly was: Quantity;
  readonly quantity: Quantity;
  readonly state: CorrectionState;
  readonly because: ConfirmationReason | null;
  readonly told: readonly string[];
};

const whoMaySeeEntry = ({ custodian }: EntryRow) => membersAnd(custodian);
const whoMaySeeCorrection = ({ custodian, told }: CorrectionRow) => membersAnd(custodian, ...told);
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
  const row = (position === undefined || intake?.entry === position ? intake : entry.get(String(position))) as
    | EntryRow
    | undefined;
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
  const page = readVisiblePage(viewer, whoMaySeeEntry, (later) => readEntryPage(later) as Page<EntryRow>);
  const intake = findLotEntry(tables, viewer, lot);
  return intake && intake.listedOn !== lot && page.next === undefined ? { rows: [...page.rows, intake] } : page;
}

export function correctionById(
  { correction }: CorrectionTables,
  viewer: Viewer,
  id: string,
): CorrectionRow | undefined {
  const row = correction.get(id) as CorrectionRow | undefined;
  return row && maySee(viewer, whoMaySeeCorrection(row)) ? row : undefined;
}

type Filter = Partial<Pick<CorrectionRow, 'state' | 'lot' | 'entry' | 'bookedOn'>>;

/** Lists the matching corrections that the viewer may see, newest first. */
export const findCorrections = (
  { correction }: CorrectionTables,
  viewer: Viewer,
  where: Filter,
  asked: RequestedPage = {},
): Page<CorrectionRow> =>
  readVisiblePage(
    viewer,
    whoMaySeeCorrection,
    (later) => correction.find({ where, order: 'newest', ...toPageOptions(asked, later) }) as Page<CorrectionRow>,
  );

export const listUnreadCorrections = (tables: CorrectionTables, viewer: Viewer): CorrectionRow[] => {
  const ids = partiesViewerActsFor(viewer).flatMap((party) =>
    tables.unread.list({ where: { party } }).rows.map(({ correction }) => correction),
  );
  return [...new Set(ids)].flatMap((id) => correctionById(tables, viewer, id) ?? []);
};

export const isUnread = ({ unread }: CorrectionTables, viewer: Viewer, correction: string): boolean =>
  partiesViewerActsFor(viewer).some((party) => unread.get(unreadKey(correction, party)));

export const mayCorrect = (viewer: Viewer, { custodian }: EntryRow): boolean =>
  viewer.roles.includes('keeper') || partiesViewerActsFor(viewer).includes(custodian);

export const possibleConfirmersOf = (
  people: CommunityTables,
  { proposedBy }: Pick<CorrectionRow, 'proposedBy'>,
): readonly string[] =>
  eligibleConfirmers(proposedBy, (role) =>
    [...people.role.scan({ role })].filter(({ resting }) => !resting).map(({ person }) => person),
  );
