// What the wall shows. It hangs in a hall, so it names no person and no storage place, whoever has opened it.
import type { VNode } from 'preact';
import { PUBLIC } from '#community';
import { clearanceOf } from '#defence/defence-log';
import { recentPeriod } from '#web/pages/defence/defence-log/kept.tsx';
import { renderAlarmLine } from '#web/pages/defence/incidents/alarm-line.tsx';
import {
  delegationsView,
  findTimeInForce,
  mandatesView,
  proposalsUnderWay,
  protocolStatusView,
  upcomingExpiries,
  type Clock,
} from '#governance';
import { type Instant, type Viewer } from '#kernel';
import { listUpcomingDeadlines, type UpcomingDeadline } from '#personal/my-page';
import { decidedSince, type Decided } from '#web/pages/governance/proposals/decided.ts';
import type { Lookups } from '#web/pages/governance/voting/lookups.ts';
import { openVotes, type VoteShown } from '#web/pages/governance/voting/open-votes.ts';
import type { Visit } from '#web/visit.ts';
import type { Dashboard, MaterialShown, ProtocolShown } from '#chronicle/dashboards';
import { loadDashboard } from '../dashboards/load.ts';

/** No card has room for more rows. */
export const MAX_ROWS = 10;
const LAST_DECIDED = 3;

interface InForce extends ProtocolShown {
  readonly since: Instant;
}

export interface WallShown {
  readonly year: Dashboard;
  readonly alarm: VNode | undefined;
  /** What ends unless a vote ratifies it, the soonest first. */
  readonly emergencies: readonly Clock[];
  readonly votes: readonly VoteShown[];
  readonly decided: readonly Decided[];
  readonly deadlines: readonly UpcomingDeadline[];
  /** With the refusals of the recent period, the most first. */
  readonly inForce: readonly InForce[];
  /** The largest first. */
  readonly stocks: readonly MaterialShown[];
}

/** Sees what every member sees, and nothing that is somebody's own. */
const ANY_MEMBER: Viewer = { ...PUBLIC, member: true };

function listInForce({ protocols }: Dashboard): InForce[] {
  return protocols
    .filter(({ state }) => state === 'in-force' || state === 'suspended')
    .map((protocol) => ({ ...protocol, since: findTimeInForce(protocol.phases)?.since ?? '' }))
    .toSorted(
      (a, b) =>
        (b.leftAgainst?.length ?? 0) - (a.leftAgainst?.length ?? 0) ||
        (b.keptFromOutsiders?.count ?? 0) - (a.keptFromOutsiders?.count ?? 0) ||
        b.since.localeCompare(a.since),
    );
}

/** Weights come first, because litres and pieces cannot be compared with them. */
const listStocks = ({ custody }: Dashboard): MaterialShown[] =>
  (custody?.materials ?? [])
    .filter(({ inStock }) => Number(inStock) > 0)
    .toSorted((a, b) => Number(b.unit === 'KGM') - Number(a.unit === 'KGM') || Number(b.inStock) - Number(a.inStock));

export async function loadWall(visit: Visit, lookups: Lookups): Promise<WallShown> {
  // A visitor's titles have no names in them.
  const nameless = visit.asVisitor();
  const { everything } = clearanceOf(visit.viewer);
  const viewer = everything ? ANY_MEMBER : nameless.viewer;
  const [year, governance, mandates, delegations] = await Promise.all([
    loadDashboard(visit),
    nameless.read(protocolStatusView),
    visit.read(mandatesView),
    visit.read(delegationsView),
  ]);
  const underWay = proposalsUnderWay(governance, viewer);
  const endings = upcomingExpiries(governance, mandates, viewer, visit.now);
  const counted = everything ? await lookups.countsOf(underWay, governance, delegations, visit.people) : undefined;
  const votes = openVotes(governance, underWay, counted ?? (() => undefined));
  const waiting = underWay.filter(({ key }) => !votes.some(({ proposal }) => proposal === key));
  return {
    year,
    alarm: await renderAlarmLine(visit, viewer),
    emergencies: endings.filter(({ unratified }) => unratified).toSorted((a, b) => a.at.localeCompare(b.at)),
    // Only members may know how a vote stands, or how many have voted.
    votes: everything ? votes : votes.map(({ proposal, title, closesAt }) => ({ proposal, title, closesAt })),
    decided: decidedSince(nameless, governance, undefined, LAST_DECIDED, viewer).filter(({ vote }) => vote),
    deadlines: listUpcomingDeadlines({ underWay: waiting, endings, materials: (code) => code }, visit.now, MAX_ROWS),
    inForce: listInForce(await loadDashboard(visit, recentPeriod(visit))),
    stocks: listStocks(year),
  };
}
