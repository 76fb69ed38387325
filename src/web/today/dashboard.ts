// Members' first page as plain data: everything as of one moment.
import { listActsOfPerson, SELF, type CommunityTables } from '#community';
import {
  hasSeenNothing,
  listVisibleAttemptCounts,
  subtractAttemptCounts,
  type AttemptCounts,
  type DefenceTables,
} from '#defence/defence-log';
import { sabotageSiteName } from '#defence/sabotage/pages/report.ts';
import { upcomingExpiries, proposalsUnderWay, type Clock, type mandatesView } from '#governance';
import { after, type Instant } from '#kernel';
import {
  listUpcomingDeadlines,
  deadlinePathOf,
  listAwaitingAttention,
  type MyPageTables,
  type UpcomingDeadline,
  type Task,
} from '#personal/my-page';
import type { ReaderOf } from '#runtime';
import type { ProtocolRow } from '#governance/proposals/pages/protocol-status.page.tsx';
import { loadRecentRefusals, type RecentRefusals } from '#governance/proposals/pages/recent-refusals.ts';
import type { ReadTasks } from '../tasks.ts';
import type { Visit } from '../visit.ts';
import { gateOf, type Gate } from './gate.ts';
import { nextSteps, type NextStep } from './guide.ts';
import type { Lookups, StockShown } from './lookups.ts';
import { decidedSince, type Decided } from './news.ts';
import type { Emergency, Situation, Unwitnessed } from './situation.ts';
import { openVotes, type VoteShown } from './votes.ts';

export interface DashboardTables extends MyPageTables {
  readonly mandates: ReaderOf<typeof mandatesView.tables>;
}

export interface DashboardShown {
  readonly situation: Situation;
  /** Empty where the past is read: there is nothing to be done in it. */
  readonly tasks: readonly Task[];
  readonly votes: readonly VoteShown[];
  readonly clocks: readonly UpcomingDeadline[];
  readonly gate: Gate;
  readonly guide: readonly NextStep[];
  readonly protocols: {
    readonly rows: readonly ProtocolRow[];
    readonly refusals: RecentRefusals | undefined;
  };
  readonly stock: StockShown | undefined;
  /** `since`: the reader's last visit, or a week ago; absent where nothing has been decided since then: then it is what was decided last. */
  readonly news: { readonly since?: Instant; readonly decided: readonly Decided[] };
}

const DAYS = 7;
const MOST_CLOCKS = 6;
const MOST_NEWS = 5;
const MOST_PROTOCOLS = 9;
const LAST_DECIDED = 3;
/** Of the reader's own acts so many are looked at for the last one before today. */
const ACTS = 20;

const sumOf = (attempts: readonly AttemptCounts[]): number => attempts.reduce((sum, { all }) => sum + all, 0);

/** Founders who have accepted the charter, until it is in force. */
function formingOf({ community, seat, invitation }: CommunityTables): Situation['forming'] {
  const self = community.get(SELF);
  if (self?.status !== 'forming') return undefined;
  // Beside the first founder there are those who have come in by their invitations, and those who still can.
  const invited = invitation.find({ where: { purpose: 'founder' } }).rows.length;
  return { accepted: (self.founders as readonly string[]).length, founders: 1 + seat.count() + invited };
}

/** What ends unless it is ratified, with what was refused since. */
async function emergenciesIn(
  visit: Visit,
  { mandates }: DashboardTables,
  ends: readonly Clock[],
  refusedSince: (position: number) => Promise<number>,
): Promise<readonly Emergency[]> {
  const open = ends.filter((clock) => clock.unratified !== undefined).toSorted((a, b) => (a.at < b.at ? -1 : 1));
  return Promise.all(
    open.map(async (clock): Promise<Emergency> => {
      const decision = clock.unratified as string;
      const since = mandates.decision.get(decision)?.since;
      return {
        decision,
        title: clock.title,
        to: visit.to(deadlinePathOf(clock)),
        until: clock.at,
        refused: since === undefined ? undefined : await refusedSince(since),
      };
    }),
  );
}

const unwitnessed = (visit: Visit, defence: DefenceTables): Unwitnessed[] =>
  defence.sabotage
    .list({ where: { awaitsWitnesses: true }, order: 'newest', limit: 50 })
    .rows.filter((report) => !hasSeenNothing(defence, visit.viewer, report))
    .map((report) => ({
      sabotage: report.key,
      facility: sabotageSiteName(visit, report),
      missing: report.needed - report.corroborations,
    }));

/** Since the reader's last act on an earlier day, but for a week at least. */
function lastVisit({ viewer, say, now }: Visit, { acts }: DashboardTables): Instant {
  const weekAgo = after(now, { days: -DAYS });
  if (viewer.person === undefined) return weekAgo;
  const last =
    listActsOfPerson(acts, viewer.person, { limit: ACTS }).rows.find(({ at }) => say.daysFromNow(at) < 0)?.at ??
    weekAgo;
  return last < weekAgo ? last : weekAgo;
}

/** `isWall`: nothing that is one reader's own, and no stock. */
export async function dashboard(
  visit: Visit,
  tables: DashboardTables,
  lookups: Lookups,
  readTasks: ReadTasks,
  isWall: boolean,
): Promise<DashboardShown> {
  const { governance, defence, custody, delegations, mandates } = tables;
  const { viewer, now, people } = visit;
  const waiting =
    !visit.isPast && !isWall && viewer.person !== undefined
      ? listAwaitingAttention(tables, { ...viewer, person: viewer.person }, now)
      : undefined;
  const materials = (code: string): string => custody.material.get(code)?.name ?? code;
  const rows = proposalsUnderWay(governance, viewer);
  const ends = upcomingExpiries(governance, mandates, visit.viewer, now);
  const refused = listVisibleAttemptCounts(defence, viewer);
  const refusedSince = async (position: number): Promise<number> =>
    sumOf(subtractAttemptCounts(refused, await lookups.refusedBefore(position, viewer)));
  const [counted, days, emergencies] = await Promise.all([
    lookups.countsOf(rows, governance, delegations, people),
    lookups.lastDays(visit, DAYS),
    emergenciesIn(visit, tables, ends, refusedSince),
  ]);
  const votes = openVotes(governance, rows, {
    counted,
    mine: new Set(waiting?.ballots.map(({ proposal }) => proposal)),
  });
  const gate = gateOf(days, refused);
  const since = lastVisit(visit, tables);
  const fresh = decidedSince(visit, governance, since, MOST_NEWS);
  const news =
    fresh.length > 0
      ? { since, decided: fresh }
      : { decided: decidedSince(visit, governance, undefined, LAST_DECIDED) };
  // Open votes and fresh results tell their own deadlines. A wall has room for few of them.
  const told = new Set([...votes.map(({ proposal }) => proposal), ...news.decided.map(({ vote }) => vote?.key)]);
  const waitingRows = rows.filter(({ key }) => isWall || !told.has(key));
  return {
    situation: {
      forming: formingOf(people),
      votes,
      emergencies,
      sabotage: unwitnessed(visit, defence),
      refused: gate.all,
    },
    tasks: waiting ? await readTasks(visit, waiting) : [],
    votes,
    clocks: listUpcomingDeadlines(
      { underWay: waitingRows, endings: ends, offers: waiting?.offers ?? [], materials },
      now,
      MOST_CLOCKS,
    ),
    gate,
    guide: waiting ? nextSteps(visit, governance, custody) : [],
    protocols: {
      rows: governance.protocol.list({ order: 'newest', limit: MOST_PROTOCOLS }).rows,
      refusals: await loadRecentRefusals(visit, (refusals) => lookups.latestRefusals(refusals)),
    },
    stock: isWall ? undefined : lookups.stock(custody, people, viewer, visit.community?.community ?? ''),
    news,
  };
}
