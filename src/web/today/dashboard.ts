// The members' dashboard as plain data: everything as of one moment.
import { materialCustodyView } from '#custody';
import {
  defenceLogView,
  hasSeenNothing,
  listVisibleAttemptCounts,
  subtractAttemptCounts,
  type AttemptCounts,
  type DefenceTables,
} from '#defence/defence-log';
import { sabotageSiteName } from '#defence/sabotage/pages/report.ts';
import {
  delegationsView,
  mandatesView,
  protocolStatusView,
  upcomingExpiries,
  proposalsUnderWay,
  type Clock,
} from '#governance';
import { listUpcomingDeadlines, deadlinePathOf, type UpcomingDeadline } from '#personal/my-page';
import type { ReaderOf } from '#runtime';
import type { ProtocolRow } from '#governance/proposals/pages/protocol-status.page.tsx';
import { loadRecentRefusals, type RecentRefusals } from '#governance/proposals/pages/recent-refusals.ts';
import type { Visit } from '../visit.ts';
import { gateOf, type Gate } from './gate.ts';
import type { Lookups, StockShown } from './lookups.ts';
import { decidedSince, type Decided } from './decided.ts';
import { foundingProgressOf, type Emergency, type Situation, type Unwitnessed } from './situation.ts';
import { openVotes, type VoteShown } from './votes.ts';

export interface DashboardShown {
  readonly situation: Situation;
  readonly votes: readonly VoteShown[];
  readonly clocks: readonly UpcomingDeadline[];
  readonly gate: Gate;
  readonly protocols: {
    readonly rows: readonly ProtocolRow[];
    readonly refusals: RecentRefusals | undefined;
  };
  readonly stock: StockShown | undefined;
  /** The latest results, shown while no vote is open. */
  readonly decided: readonly Decided[];
}

const DAYS = 7;
const MOST_CLOCKS = 6;
const MOST_PROTOCOLS = 9;
const LAST_DECIDED = 3;

const sumOf = (attempts: readonly AttemptCounts[]): number => attempts.reduce((sum, { all }) => sum + all, 0);

/** What ends unless it is ratified, with what was refused since. */
async function emergenciesIn(
  visit: Visit,
  mandates: ReaderOf<typeof mandatesView.tables>,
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

/** The wall has no room for the stock. */
export async function loadDashboard(visit: Visit, lookups: Lookups, isWall: boolean): Promise<DashboardShown> {
  const { viewer, now, people } = visit;
  const [governance, defence, custody, delegations, mandates] = await Promise.all([
    visit.read(protocolStatusView),
    visit.read(defenceLogView),
    visit.read(materialCustodyView),
    visit.read(delegationsView),
    visit.read(mandatesView),
  ]);
  const materials = (code: string): string => custody.material.get(code)?.name ?? code;
  const rows = proposalsUnderWay(governance, viewer);
  const ends = upcomingExpiries(governance, mandates, visit.viewer, now);
  const refused = listVisibleAttemptCounts(defence, viewer);
  const refusedSince = async (position: number): Promise<number> =>
    sumOf(subtractAttemptCounts(refused, await lookups.refusedBefore(position, viewer)));
  const [counted, days, emergencies] = await Promise.all([
    lookups.countsOf(rows, governance, delegations, people),
    lookups.lastDays(visit, DAYS),
    emergenciesIn(visit, mandates, ends, refusedSince),
  ]);
  const votes = openVotes(governance, rows, counted);
  const gate = gateOf(days, refused);
  const decided = votes.length > 0 ? [] : decidedSince(visit, governance, undefined, LAST_DECIDED);
  // Open votes and results show their own deadlines, but the wall has room for only a few of them.
  const told = new Set([...votes.map(({ proposal }) => proposal), ...decided.map(({ vote }) => vote?.key)]);
  const waitingRows = rows.filter(({ key }) => isWall || !told.has(key));
  return {
    situation: {
      forming: foundingProgressOf(people),
      votes,
      emergencies,
      sabotage: unwitnessed(visit, defence),
      refused: gate.all,
    },
    votes,
    clocks: listUpcomingDeadlines({ underWay: waitingRows, endings: ends, materials }, now, MOST_CLOCKS),
    gate,
    protocols: {
      rows: governance.protocol.list({ order: 'newest', limit: MOST_PROTOCOLS }).rows,
      refusals: await loadRecentRefusals(visit, (refusals) => lookups.latestRefusals(refusals)),
    },
    stock: isWall ? undefined : lookups.stock(custody, people, viewer, visit.community?.community ?? ''),
    decided,
  };
}
