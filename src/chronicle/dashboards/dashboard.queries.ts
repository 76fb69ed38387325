// Puts a period's dashboard together from the same sums as `/series`.
import { communityView, type CommunityTables } from '#community';
import { ledgerView, matchesFilter, readBreachAmounts, sumByUnit } from '#custody';
import { countSabotageReports, defenceLogView, listSabotageReportsIn, type DefenceTables } from '#defence/defence-log';
import { countReportedAttempts, siphoningView } from '#defence/siphoning';
import { countVotes, listProtocolCourses, protocolStatusView, type VoteCount } from '#governance';
import { isInPeriod } from '#kernel';
import type { ReadView } from '#runtime';
import { compareBeforeAndAfter } from './before-and-after.ts';
import { readCustody, readCustodyTotals } from './custody.queries.ts';
import type { Comparison, Dashboard, DashboardQuery, SabotageShown, VotesShown } from './dashboard.ts';
import { turnoutOf } from './measures.ts';
import { findEarlierPeriod, hasBegun } from './periods.ts';
import { selectCourses } from './protection.ts';
import { counted, countKept, countRefusals, readRefusals, sum } from './refusals.queries.ts';
import { readScope, type Scope } from './scope.ts';

const LATEST_SABOTAGE = 5;

const NO_FIGURES = {
  custody: null,
  protocols: [],
  keptFromOutsiders: null,
  siphonAttempts: null,
  blockedOffers: null,
  reportedAttempts: null,
  votes: null,
  sabotageReports: null,
  comparison: null,
};

function showVotes(bySteps: readonly VoteCount[]): VotesShown {
  const all = (what: keyof VoteCount): number => sum(bySteps.map((step) => step[what]));
  const votes = { votes: all('votes'), eligible: all('eligible'), voted: all('voted') };
  return { ...votes, turnout: turnoutOf(votes), turnoutBySteps: bySteps.map(turnoutOf) };
}

function showSabotage(
  defence: DefenceTables,
  people: CommunityTables,
  { period, steps, clearance }: Scope,
): SabotageShown {
  const latest = listSabotageReportsIn(defence, period, LATEST_SABOTAGE).map((report) => ({
    sabotage: report.key,
    facility: (clearance.names && report.facility && people.party.get(report.facility)?.name) || null,
    at: report.occurredAt ?? report.reportedAt,
    isOpen: report.outcome === null,
  }));
  return { ...counted(countSabotageReports(defence, steps)), latest };
}

/** Unasked, it compares with the period before, and only if the community existed for all of that. */
async function readComparison(read: ReadView, scope: Scope, shown: Dashboard): Promise<Comparison | null> {
  const kind = scope.compare ?? 'previous';
  const period = findEarlierPeriod(shown, kind);
  if (!period || (scope.compare === undefined && period.from < scope.foundedOn)) return null;
  const wasFounded = scope.foundedOn <= period.to;
  const [governance, defence] = await Promise.all([read(protocolStatusView), read(defenceLogView)]);
  return {
    ...period,
    kind,
    custody: shown.custody && (await readCustodyTotals(read, scope, period, shown.custody.unit)),
    keptFromOutsiders: shown.keptFromOutsiders && wasFounded ? countKept(readRefusals(defence, scope, [period])) : null,
    turnout:
      shown.votes && showVotes(countVotes(governance, [period], scope.timeZone, scope.clearance.includes)).turnout,
  };
}

async function readFigures(read: ReadView, scope: Scope): Promise<Dashboard> {
  const { period, today, timeZone, foundedOn, recordsFrom, step, steps, material = null } = scope;
  const about = { ...period, timeZone, today, foundedOn, recordsFrom, material, step, steps };
  if (!hasBegun(about)) return { ...about, ...NO_FIGURES };
  const { everything, totals, decisions, includes } = scope.clearance;
  const [people, governance, defence, siphoning] = await Promise.all([
    read(communityView),
    read(protocolStatusView),
    read(defenceLogView),
    read(siphoningView),
  ]);
  const courses = listProtocolCourses(governance, includes);
  const refusals = countRefusals(defence, people, scope);
  const breaches = everything ? await readBreachAmounts(read) : null;
  const sumBreaches = (rule: string) =>
    breaches &&
    sumByUnit(breaches.listBooked(rule).filter((one) => isInPeriod(one.day, period) && matchesFilter(one, scope)));
  const protocols = selectCourses(scope, courses).map((course) => ({
    ...course,
    ...refusals.under(course.key),
    leftAgainst: sumBreaches(course.key),
    beforeAndAfter: null,
  }));
  const isWhole = material === null;
  return {
    ...about,
    custody: totals ? await readCustody(read, scope, courses) : null,
    protocols,
    ...refusals.totals,
    reportedAttempts: everything && isWhole ? counted(countReportedAttempts(siphoning, steps)) : null,
    votes: decisions && isWhole ? showVotes(countVotes(governance, steps, timeZone, includes)) : null,
    sabotageReports: everything && isWhole ? showSabotage(defence, people, scope) : null,
    comparison: null,
  };
}

/**
 * The period's own figures, which are all that the wall, embeds and reports show.
 * @throws Rejection TooManyYears
 */
export const readDashboard = async (read: ReadView, query: DashboardQuery): Promise<Dashboard> =>
  readFigures(read, await readScope(read, query));

/**
 * Also compares: with an earlier period, and each protocol's before and after.
 * @throws Rejection TooManyYears
 */
export async function readComparedDashboard(read: ReadView, query: DashboardQuery): Promise<Dashboard> {
  const scope = await readScope(read, query);
  const shown = await readFigures(read, scope);
  const ledger = scope.clearance.totals ? await read(ledgerView) : null;
  return {
    ...shown,
    protocols: shown.protocols.map((one) => ({
      ...one,
      beforeAndAfter: ledger && compareBeforeAndAfter(ledger, scope, one),
    })),
    comparison: await readComparison(read, scope, shown),
  };
}
