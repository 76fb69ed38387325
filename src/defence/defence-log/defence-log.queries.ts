// Queries on the defence log. The tables are read at a fixed position, and rows are filtered by what the viewer may
// see.
import { eachShown, paging, visiblePage, type PageOf } from '#community';
import { maySee, type Audience, type Viewer } from '#kernel';
import type { Page, Read, ReaderOf, Secrets } from '#runtime';
import { corroborationKey, defenceLog } from './defence-log.view.ts';

type T = typeof defenceLog.tables;
export type DefenceTables = ReaderOf<T>;
export type AttemptRow = Read<T['attempt']['columns']>;
export type DeniedOfferRow = Read<T['deniedOffer']['columns']>;
export type EvidenceRow = Read<T['evidence']['columns']>;
export type SabotageRow = Read<T['sabotage']['columns']>;
export type CorroborationRow = Read<T['corroboration']['columns']>;

/** The neutral term shown to users for an attempt that has not been upheld. */
export const CALLED = 'refused request';

export type RefusedRequest = AttemptRow & { readonly called: typeof CALLED };

const COMMUNITY: readonly Audience[] = ['community'];
const ofAttempt = ({ party }: AttemptRow): readonly Audience[] => ['community', { party }];
const ofSabotage = ({ facility }: SabotageRow): readonly Audience[] => ['community', { party: facility }];

/**
 * Builds a list's `where` option from the filter's defined values. The table needs an index for each field and for
 * their combination.
 */
function where<F extends Readonly<Record<string, string | undefined>>>(
  filter: F,
): { readonly where?: { readonly [K in keyof F]?: string } } {
  const named = Object.entries(filter).filter(([, value]) => value !== undefined);
  return named.length === 0 ? {} : { where: Object.fromEntries(named) as { [K in keyof F]?: string } };
}

/**
 * Lists refused requests, newest first, optionally by `party` and `lot`. Members see all of them; a party sees its own.
 */
export function refusedRequests(
  { attempt }: DefenceTables,
  viewer: Viewer,
  { party, lot, ...page }: PageOf & { readonly party?: string | undefined; readonly lot?: string | undefined } = {},
): Page<RefusedRequest> {
  const visible = visiblePage(viewer, ofAttempt, (later) =>
    attempt.list({ ...where({ party, lot }), order: 'newest', ...paging(page, later) }),
  );
  return eachShown(visible, (row) => ({ ...row, called: CALLED }));
}

/** Counts the refused requests that the viewer may see, using the running total kept for each party. */
export function refusedRequestCount(
  { attempt, attempts }: DefenceTables,
  viewer: Viewer,
  { party, lot }: { readonly party?: string | undefined; readonly lot?: string | undefined },
): number {
  const seen = [...attempts.scan()].filter(
    ({ key }) => (party ?? key) === key && maySee(viewer, ['community', { party: key }]),
  );
  return seen.reduce(
    (count, { key, all }) => count + (lot === undefined ? all : attempt.count({ party: key, lot })),
    0,
  );
}

export function refusedRequest({ attempt }: DefenceTables, viewer: Viewer, id: string): RefusedRequest | undefined {
  const row = attempt.get(id);
  return row && maySee(viewer, ofAttempt(row)) ? { ...row, called: CALLED } : undefined;
}

/** Lists denied offers, newest first. Only members see them, since they are not attempts by the intended receiver. */
export const deniedOffers = ({ deniedOffer }: DefenceTables, viewer: Viewer, page: PageOf = {}): Page<DeniedOfferRow> =>
  visiblePage(
    viewer,
    () => COMMUNITY,
    (later) => deniedOffer.list({ order: 'newest', ...paging(page, later) }),
  );

export function deniedOffer(tables: DefenceTables, viewer: Viewer, id: string): DeniedOfferRow | undefined {
  const row = tables.deniedOffer.get(id);
  return row && maySee(viewer, COMMUNITY) ? row : undefined;
}

/** A row with its statement decrypted. The statement is null if there is none or its key was destroyed. */
export type Opened<R extends { readonly statement: string | null }> = Omit<R, 'statement'> & {
  readonly statement: string | null;
};

/** Returns null if the key was destroyed. The caller must check that the viewer may see the statement. */
const opened = (secrets: Pick<Secrets, 'open'>, sealed: string): string | null => secrets.open(sealed) ?? null;

/** Lists sabotage reports, newest first, optionally by `state` and `facility`. */
export function sabotageReports(
  { sabotage }: DefenceTables,
  viewer: Viewer,
  secrets: Pick<Secrets, 'open'>,
  {
    facility,
    state,
    ...page
  }: PageOf & { readonly facility?: string | undefined; readonly state?: string | undefined } = {},
): Page<Opened<SabotageRow>> {
  const visible = visiblePage(viewer, ofSabotage, (later) =>
    sabotage.list({ ...where({ facility, state }), order: 'newest', ...paging(page, later) }),
  );
  return eachShown(visible, (row) => ({ ...row, statement: opened(secrets, row.statement) }));
}

export type SabotageReport = Opened<SabotageRow> & { readonly corroborators: Page<Opened<CorroborationRow>> };

/** One sabotage report, with a page of its corroborations in the order they were given. */
export function sabotageReport(
  { sabotage, corroboration }: DefenceTables,
  viewer: Viewer,
  secrets: Pick<Secrets, 'open'>,
  id: string,
  page: PageOf = {},
): SabotageReport | undefined {
  const row = sabotage.get(id);
  if (!row || !maySee(viewer, ofSabotage(row))) return undefined;
  const said = corroboration.list({ where: { sabotage: id }, ...paging(page) });
  const corroborators = eachShown(said, (one) => ({
    ...one,
    statement: one.statement === null ? null : opened(secrets, one.statement),
  }));
  return { ...row, statement: opened(secrets, row.statement), corroborators };
}

export function evidenceOnFile({ evidence }: DefenceTables, viewer: Viewer, hash: string): EvidenceRow | undefined {
  const row = evidence.get(hash);
  return row && maySee(viewer, COMMUNITY) ? row : undefined;
}

/**
 * Unconfirmed reports that the viewer can still corroborate. The viewer must be a member who has neither filed nor
 * corroborated the report.
 */
export function awaitingCorroborationBy(
  { sabotage, corroboration }: DefenceTables,
  viewer: Viewer,
  limit: number,
): SabotageRow[] {
  const { person } = viewer;
  if (!viewer.member || person === undefined) return [];
  const waiting: SabotageRow[] = [];
  for (const row of sabotage.scan({ state: 'reported' })) {
    if (row.reporter === person || corroboration.get(corroborationKey(row.key, person))) continue;
    if (waiting.push(row) === limit) break;
  }
  return waiting;
}
