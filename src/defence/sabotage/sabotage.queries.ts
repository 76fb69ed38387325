// Queries on sabotage reports and their witnesses. Members and the facility's representatives may read them.
import { listWordings } from '#community';
import { defined, maySee, type Period, type Viewer } from '#kernel';
import { mapPage, readVisiblePage, toPageOptions, type Page, type RequestedPage, type Secrets } from '#runtime';
import { countEntries, listEntries, type Selection } from '../day-counts/index.ts';
import { fits, type DefenceTables } from '../defence-log/defence-log.queries.ts';
import { mayReadWords } from '../incidents/index.ts';
import { corroborationKey } from './sabotage.rows.ts';
import { sabotageVisibility, type SabotageState } from './sabotage.ts';

type RowIn<T extends keyof DefenceTables> = NonNullable<ReturnType<DefenceTables[T]['get']>>;

export type SabotageRow = RowIn<'sabotage'>;

type StatementReader = Pick<Secrets, 'open'>;

/** Returns null if there is no text, or its key was destroyed. The caller must check that the viewer may see it. */
const decrypt = (reader: StatementReader, encrypted: string | null): string | null =>
  encrypted === null ? null : (reader.open(encrypted) ?? null);

/** Decrypts the words of a report or of its witnesses, if the viewer may still read them. */
function createWordsOpener({ agreedAt }: SabotageRow, viewer: Viewer, reader: StatementReader) {
  return (author: string, encrypted: string | null) =>
    mayReadWords(viewer, author, agreedAt) ? decrypt(reader, encrypted) : null;
}

function withStatement(row: SabotageRow, viewer: Viewer, reader: StatementReader): SabotageRow {
  const open = createWordsOpener(row, viewer, reader);
  return { ...row, statement: open(row.reporter, row.statement) };
}

/** The report of an entry in the counts by day. Undefined if the report has since been moved to another day. */
export const findCountedReport = ({ sabotage, redated }: DefenceTables, id: string, position: number) =>
  (redated.get(id)?.position ?? position) === position ? sabotage.get(id) : undefined;

interface SabotageFilter {
  readonly period?: Period | undefined;
  readonly facility?: string | undefined;
}

const selectSabotage = (viewer: Viewer, { period, facility }: SabotageFilter): Selection => ({
  kind: 'sabotage',
  period,
  includes: ({ party }) => fits(facility, party) && maySee(viewer, sabotageVisibility({ facility: party ?? null })),
});

/**
 * Lists sabotage reports, newest first. With a period, they are in the order of the days on which it happened.
 * Accidents and false alarms are listed only if `state` asks for them, and are never quoted.
 */
export function listSabotageReports(
  tables: DefenceTables,
  viewer: Viewer,
  reader: StatementReader,
  asked: RequestedPage & SabotageFilter & { readonly state?: SabotageState | undefined } = {},
): Page<SabotageRow> {
  const { period, facility, state } = asked;
  const where = { ...defined({ facility }), ...(state ? { state } : { isSuspected: true }) };
  const visible = period
    ? listEntries(tables, selectSabotage(viewer, asked), asked, (id, position) => {
        const row = findCountedReport(tables, id, position);
        return (state ? row?.state === state : row?.isSuspected) ? row : undefined;
      })
    : readVisiblePage<SabotageRow>(viewer, sabotageVisibility, (later) =>
        tables.sabotage.list({ where, order: 'newest', ...toPageOptions(asked, later) }),
      );
  return mapPage(visible, (row) => ({
    ...withStatement(row, viewer, reader),
    ...(!row.isSuspected && { statement: null }),
  }));
}

/** What a read key gets: the state and the times. The rest could name a person or a place. */
export function toReportForKey(row: SabotageRow) {
  const { key, since, state, outcome, isAccident, isWithdrawn, needed, corroborations, awaitsWitnesses } = row;
  const { occurredAt, reportedAt, confirmedAt, correctedAt, agreedAt, isSuspected } = row;
  const standing = { key, since, state, outcome, isAccident, isWithdrawn, needed, corroborations, awaitsWitnesses };
  const times = { occurredAt, reportedAt, confirmedAt, correctedAt, agreedAt };
  const withheld = { reporter: null, statement: null, evidence: [], facility: null, place: null, location: null };
  return { ...standing, isSuspected, ...times, ...withheld } satisfies Record<keyof SabotageRow, unknown>;
}

export const countVisibleSabotageReports = (tables: DefenceTables, viewer: Viewer, filter: SabotageFilter): number =>
  countEntries(tables, selectSabotage(viewer, filter));

export type SabotageReport = SabotageRow & {
  readonly corroborators: Page<RowIn<'corroboration'> & { readonly isOfEarlierWording: boolean }>;
  /** Empty unless the report was changed. */
  readonly wordings: readonly RowIn<'reportWording'>[];
};

/** One sabotage report, with a page of its corroborations in the order they were given. */
export function findSabotageReport(
  tables: DefenceTables,
  viewer: Viewer,
  reader: StatementReader,
  id: string,
  page: RequestedPage = {},
): SabotageReport | undefined {
  const row = tables.sabotage.get(id);
  if (!row || !maySee(viewer, sabotageVisibility(row))) return undefined;
  const open = createWordsOpener(row, viewer, reader);
  const all = listWordings(tables.reportWording, id, viewer);
  const changedAt = all.at(-1)?.since ?? 0;
  const corroborations = tables.corroboration.list({ where: { sabotage: id }, ...toPageOptions(page) });
  const corroborators = mapPage(corroborations, (one) => {
    // A withdrawal gives the row a new position, but not a new time.
    const isOfEarlierWording = one.isWithdrawn ? one.at < (row.correctedAt ?? '') : one.since < changedAt;
    return { ...one, statement: open(one.by, one.statement), isOfEarlierWording };
  });
  const wordings = all.map((one) => ({ ...one, text: open(row.reporter, one.text) }));
  return { ...withStatement(row, viewer, reader), corroborators, wordings };
}

const hasSeenNothing = ({ declined }: DefenceTables, { person }: Viewer, { key }: { readonly key: string }): boolean =>
  person !== undefined && declined.get(corroborationKey(key, person)) !== undefined;

/** Whether the report needs witnesses, and the viewer is a member who has neither filed nor answered it. */
export function isAskedToCorroborate(
  tables: DefenceTables,
  viewer: Viewer,
  report: Pick<SabotageRow, 'key' | 'reporter' | 'awaitsWitnesses'>,
): boolean {
  const { person, member } = viewer;
  if (!member || person === undefined || person === report.reporter || !report.awaitsWitnesses) return false;
  return !tables.corroboration.get(corroborationKey(report.key, person)) && !hasSeenNothing(tables, viewer, report);
}

export function reportsToCorroborate(tables: DefenceTables, viewer: Viewer, limit: number): SabotageRow[] {
  if (!viewer.member) return [];
  const waiting: SabotageRow[] = [];
  for (const row of tables.sabotage.scan({ awaitsWitnesses: true }))
    if (isAskedToCorroborate(tables, viewer, row) && waiting.push(row) === limit) break;
  return waiting;
}
