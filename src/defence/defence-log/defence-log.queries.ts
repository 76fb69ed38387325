// Queries on the defence log. The tables are read at a fixed position, and rows are filtered by what the viewer may
// see.
import type { DecidingBarrier, DecidingClause } from '#custody';
import { mapPage, toPageOptions, readVisiblePage, type RequestedPage } from '#community';
import { maySee, type Audience, type Viewer } from '#kernel';
import type { Page, Read, ReaderOf, Secrets } from '#runtime';
import { sabotageVisibility } from '../sabotage/sabotage.ts';
import { corroborationKey, defenceLogView, listDecidingRules } from './defence-log.view.ts';

type T = typeof defenceLogView.tables;
export type DefenceTables = ReaderOf<T>;
type AttemptRow = Read<T['attempt']['columns']>;
export type DeniedOfferRow = Read<T['deniedOffer']['columns']>;
export type EvidenceRow = Read<T['evidence']['columns']>;
export type SabotageRow = Read<T['sabotage']['columns']>;
type CorroborationRow = Read<T['corroboration']['columns']>;

/** The neutral term that users see for a siphon attempt, as long as no ruling has confirmed it as one. */
export const ATTEMPT_LABEL = 'refused request';

export type RefusedRequest = AttemptRow & { readonly called: typeof ATTEMPT_LABEL };

const COMMUNITY: readonly Audience[] = ['community'];
const attemptAudience = ({ party }: AttemptRow): readonly Audience[] => ['community', { party }];

/**
 * Builds a list's `where` option from the filter's defined values. The table needs an index for each field and for
 * their combination.
 */
function toWhere<F extends Readonly<Record<string, string | undefined>>>(
  filter: F,
): { readonly where?: { readonly [K in keyof F]?: string } } {
  const named = Object.entries(filter).filter(([, value]) => value !== undefined);
  return named.length === 0 ? {} : { where: Object.fromEntries(named) as { [K in keyof F]?: string } };
}

/**
 * Lists refused requests, newest first, optionally by `party` and `lot`. Members see all of them; a party sees its own.
 */
export function listRefusedRequests(
  { attempt }: DefenceTables,
  viewer: Viewer,
  {
    party,
    lot,
    ...page
  }: RequestedPage & { readonly party?: string | undefined; readonly lot?: string | undefined } = {},
): Page<RefusedRequest> {
  const visible = readVisiblePage(viewer, attemptAudience, (later) =>
    attempt.list({ ...toWhere({ party, lot }), order: 'newest', ...toPageOptions(page, later) }),
  );
  return mapPage(visible, (row) => ({ ...row, called: ATTEMPT_LABEL }));
}

/** Counts the refused requests that the viewer may see, using the running total kept for each party. */
export function countRefusedRequests(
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

export function findRefusedRequest({ attempt }: DefenceTables, viewer: Viewer, id: string): RefusedRequest | undefined {
  const row = attempt.get(id);
  return row && maySee(viewer, attemptAudience(row)) ? { ...row, called: ATTEMPT_LABEL } : undefined;
}

/**
 * Lists denied offers, newest first. Only members see them. The intended receiver does not, because somebody else made
 * the offer.
 */
export const listDeniedOffers = (
  { deniedOffer }: DefenceTables,
  viewer: Viewer,
  page: RequestedPage = {},
): Page<DeniedOfferRow> =>
  readVisiblePage(
    viewer,
    () => COMMUNITY,
    (later) => deniedOffer.list({ order: 'newest', ...toPageOptions(page, later) }),
  );

export function findDeniedOffer(tables: DefenceTables, viewer: Viewer, id: string): DeniedOfferRow | undefined {
  const row = tables.deniedOffer.get(id);
  return row && maySee(viewer, COMMUNITY) ? row : undefined;
}

/** A row with its statement decrypted. The statement is null if there is none or its key was destroyed. */
export type WithDecryptedStatement<R extends { readonly statement: string | null }> = Omit<R, 'statement'> & {
  readonly statement: string | null;
};

/** Returns null if the key was destroyed. The caller must check that the viewer may see the statement. */
const decryptStatement = (secrets: Pick<Secrets, 'open'>, encrypted: string): string | null =>
  secrets.open(encrypted) ?? null;

/** Lists sabotage reports, newest first, optionally by `state` and `facility`. */
export function listSabotageReports(
  { sabotage }: DefenceTables,
  viewer: Viewer,
  secrets: Pick<Secrets, 'open'>,
  {
    facility,
    state,
    ...page
  }: RequestedPage & { readonly facility?: string | undefined; readonly state?: string | undefined } = {},
): Page<WithDecryptedStatement<SabotageRow>> {
  const visible = readVisiblePage(viewer, sabotageVisibility, (later) =>
    sabotage.list({ ...toWhere({ facility, state }), order: 'newest', ...toPageOptions(page, later) }),
  );
  return mapPage(visible, (row) => ({ ...row, statement: decryptStatement(secrets, row.statement) }));
}

export type SabotageReport = WithDecryptedStatement<SabotageRow> & {
  readonly corroborators: Page<WithDecryptedStatement<CorroborationRow>>;
};

/** One sabotage report, with a page of its corroborations in the order they were given. */
export function findSabotageReport(
  { sabotage, corroboration }: DefenceTables,
  viewer: Viewer,
  secrets: Pick<Secrets, 'open'>,
  id: string,
  page: RequestedPage = {},
): SabotageReport | undefined {
  const row = sabotage.get(id);
  if (!row || !maySee(viewer, sabotageVisibility(row))) return undefined;
  const corroborations = corroboration.list({ where: { sabotage: id }, ...toPageOptions(page) });
  const corroborators = mapPage(corroborations, (one) => ({
    ...one,
    statement: one.statement === null ? null : decryptStatement(secrets, one.statement),
  }));
  return { ...row, statement: decryptStatement(secrets, row.statement), corroborators };
}

export function findEvidence({ evidence }: DefenceTables, viewer: Viewer, hash: string): EvidenceRow | undefined {
  const row = evidence.get(hash);
  return row && maySee(viewer, COMMUNITY) ? row : undefined;
}

export const hasSeenNothing = (
  { declined }: DefenceTables,
  { person }: Viewer,
  { key }: { readonly key: string },
): boolean => person !== undefined && declined.get(corroborationKey(key, person)) !== undefined;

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

export const decidingRulesOf = ({ clauses, barriers }: RefusedRequest | DeniedOfferRow): string[] =>
  listDecidingRules({ clauses: clauses as DecidingClause[], barriers: barriers as DecidingBarrier[] });
