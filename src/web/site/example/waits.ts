// What Skip ahead can skip to.
import { findPendingImport, listAnnouncedRelinkings } from '#community';
import {
  mandatesView,
  proposalsUnderWay,
  proposerMayFreezeFrom,
  protocolStatusView,
  sessionsView,
  UNDER_WAY,
  upcomingExpiries,
  upcomingSessions,
} from '#governance';
import { impartialStewardsOf } from '#web/pages/governance/proposals/admitters.ts';
import { msOf, type Instant } from '#kernel';
import { deadlinePathOf, listUpcomingDeadlines } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';

export interface Wait {
  readonly at: Instant;
  /** The id of what is waited for. */
  readonly about: string;
  /** The page that shows the outcome. */
  readonly path: string;
}

const MAX_OF_A_KIND = 50;

async function listDeadlines(visit: Visit): Promise<Wait[]> {
  const [governance, mandates] = await Promise.all([visit.read(protocolStatusView), visit.read(mandatesView)]);
  const running = {
    underWay: proposalsUnderWay(governance, visit.viewer),
    endings: upcomingExpiries(governance, mandates, visit.viewer, visit.now),
    materials: String,
  };
  return listUpcomingDeadlines(running, visit.now, Infinity).map((one) => ({ ...one, path: deadlinePathOf(one) }));
}

/** New members, new sign-ins, meetings, and votes that only their proposer can call. */
async function listMembersWaits(visit: Visit): Promise<Wait[]> {
  const { people, viewer } = visit;
  const [{ proposal }, sessions] = await Promise.all([visit.read(protocolStatusView), visit.read(sessionsView)]);
  const added = findPendingImport(people);
  const waitFor = (list: string, about: string, at: Instant): Wait => ({ at, about, path: `${list}/${about}` });
  return [
    ...(added?.entersAt ? [{ at: added.entersAt, about: added.import, path: '/members' }] : []),
    ...listAnnouncedRelinkings(people, viewer, MAX_OF_A_KIND).map((one) =>
      waitFor('/members', one.person, one.effectiveAt),
    ),
    ...upcomingSessions(sessions).map(({ key, beginsAt }) => waitFor('/sessions', key, beginsAt)),
    ...proposal
      .list({ where: { state: 'deliberation' }, order: 'newest', limit: MAX_OF_A_KIND })
      .rows.filter((row) => impartialStewardsOf(visit, row).length === 0)
      .map(({ key, standsSince }) => waitFor('/proposals', key, proposerMayFreezeFrom(standsSince))),
  ];
}

/** The next wait of the thing that the reader is looking at, or else the wait that ends first. */
export async function findNextWait(visit: Visit, about: unknown): Promise<Wait | undefined> {
  const waits = [...(await listDeadlines(visit)), ...(visit.viewer.member ? await listMembersWaits(visit) : [])]
    .filter(({ at }) => at > visit.now)
    .toSorted((a, b) => msOf(a.at) - msOf(b.at));
  return waits.find((wait) => wait.about === about) ?? waits[0];
}

/** Whether the proposal's vote has opened, and is not in force or over yet. */
async function awaitsOutcome(visit: Visit, proposal: string): Promise<boolean> {
  const row = (await visit.read(protocolStatusView)).proposal.get(proposal);
  return row !== undefined && row.state !== 'frozen' && UNDER_WAY.includes(row.state);
}

export async function findWaitForOutcome(visit: Visit, proposal: string): Promise<Wait | undefined> {
  const wait = (await awaitsOutcome(visit, proposal)) ? await findNextWait(visit, proposal) : undefined;
  return wait?.about === proposal ? wait : undefined;
}

export interface Skips {
  readonly next: Wait | undefined;
  /** Whether the next wait is one of several until a vote's outcome. */
  readonly leadsToOutcome: boolean;
}

export async function findSkips(visit: Visit): Promise<Skips> {
  const next = await findNextWait(visit, subjectOfPage(visit));
  const isOwn = next !== undefined && (subjectOfPage(visit) ?? next.about) === next.about;
  return { next, leadsToOutcome: isOwn && (await awaitsOutcome(visit, next.about)) };
}

export const subjectOfPage = ({ params }: Visit) => params['proposal'] ?? params['session'] ?? params['import'];
