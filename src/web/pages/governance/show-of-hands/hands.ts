// Loads the state of a show of hands for the reader, and the tasks that it gives them.
import { admissionsOf, hasLeft, listActiveHolders } from '#community';
import { compareNames } from '#engine/kernel/names';
import type { Task } from '#personal/my-page';
import type { Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import { personsConcernedBy } from '#governance/proposal-state/measure.ts';
import { isOnProposalRoll, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import {
  canCallShowOfHands,
  upcomingShowsOfHands,
  tellersOf,
  type Tellers,
} from '#governance/show-of-hands/show-of-hands.queries.ts';
import { attendeesAt } from '#governance/voting/presence.rows.ts';
import { earliestMeetingTime } from '#governance/sessions/notice-period.ts';

export const isOnAgenda = ({ agenda }: SessionRow, proposal: string): boolean =>
  agenda.some((item) => 'proposal' in item && item.proposal === proposal);

/** Whether members would have enough notice of a show of hands at this session. */
export const hasEnoughNoticeForHands = ({ community, now }: Visit, { kind, state, beginsAt }: SessionRow): boolean =>
  community !== undefined &&
  kind === 'ordinary' &&
  state === 'convened' &&
  beginsAt >= earliestMeetingTime(community.rules, now);

/** The people whom this steward cannot name as tellers. */
export const ineligibleTellersFor = (
  { people }: Visit,
  { proposer, measure }: ProposalRow,
  steward: string,
): ReadonlySet<string> =>
  new Set([
    steward,
    proposer,
    ...personsConcernedBy(measure),
    ...[...people.role.scan({ role: 'arbiter' })].map(({ person }) => person),
  ]);

/**
 * The stewards who could find two eligible members to name as tellers. Neither the steward nor the proposer is
 * eligible, so in a community of three only a steward who is also the proposer can.
 */
function stewardsAbleToNameTellers(visit: Visit, row: ProposalRow): string[] {
  const { member } = visit.people;
  const members = member.count({ status: 'member' });
  const countEligibleTellers = (steward: string): number =>
    members -
    [...ineligibleTellersFor(visit, row, steward)].filter((one) => member.get(one)?.status === 'member').length;
  return listActiveHolders(visit.people, 'steward').filter((steward) => countEligibleTellers(steward) >= 2);
}

/** Whether a show of hands could decide a proposal, and two tellers could be found for it. */
export const canDecideByShowOfHands = (visit: Visit, row: ProposalRow): boolean =>
  visit.community !== undefined &&
  canCallShowOfHands(row, visit.community.rules) &&
  stewardsAbleToNameTellers(visit, row).length > 0;

export interface ShowOfHandsOnPage extends Tellers {
  readonly row: ProposalRow;
  readonly session: SessionRow;
  /** The stewards who can name tellers or, if some are proposed, agree to them. */
  readonly namers: readonly string[];
  readonly mayName: boolean;
  readonly mayCount: boolean;
  /** Whether stewards have yet to agree on two tellers, or to replace one who left before counting. */
  readonly needsTellers: boolean;
}

/**
 * Loads the session and tellers of a proposal's show of hands. Call this only for a proposal that is waiting for one.
 */
export async function loadShowOfHands(visit: Visit, row: ProposalRow): Promise<ShowOfHandsOnPage> {
  if (row.meeting === null) throw new Error(`proposal ${row.key} is not decided at a meeting`);
  const session = (await visit.read(sessionsView)).session.require(row.meeting);
  const named = tellersOf(await visit.read(pollingView), row);
  const { tellers, proposed } = named;
  const reader = visit.isPast ? '' : (visit.viewer.person ?? '');
  const all = stewardsAbleToNameTellers(visit, row);
  return {
    ...named,
    row,
    session,
    namers: all.filter((one) => one !== proposed?.steward && !proposed?.officers.includes(one)),
    needsTellers:
      tellers.length === 0 ||
      proposed !== undefined ||
      tellers.some((one) => hasLeft(visit.people, one) && !named.entered.includes(one)),
    mayName: all.includes(reader),
    mayCount: session.state === 'open' && tellers.includes(reader),
  };
}

/** The people on the roll who are recorded as present. */
export async function listVotersPresent(visit: Visit, row: ProposalRow): Promise<Named[]> {
  return [...attendeesAt(await visit.read(protocolStatusView), row.meeting ?? '', visit.position)]
    .filter((person) => isOnProposalRoll(row, person, admissionsOf(visit.people, person)))
    .map((id) => ({ id, name: visit.name(id) }))
    .toSorted((a, b) => compareNames(a.name, b.name));
}

export function tasksForShowOfHands({ viewer: { person = '' }, words }: Visit, seen: ShowOfHandsOnPage): Task[] {
  const { row, session, needsTellers, proposed, entered, namers, mayCount } = seen;
  const { hands } = words.sessions;
  const at = `/proposals/${row.key}`;
  if (mayCount && (!entered.includes(person) || entered.length > 1))
    return [
      {
        kind: 'hands',
        urgency: 'high',
        title: hands.countTask({ title: row.title }),
        action: hands.count.title,
        href: `${at}/hands`,
      },
    ];
  if (!namers.includes(person) || !needsTellers) return [];
  const action = proposed ? hands.agree : hands.name.title;
  return [
    {
      kind: 'tellers',
      urgency: row.room === null ? 'normal' : 'high',
      title: hands.nameTask({ title: row.title }),
      action,
      href: `${at}/tellers`,
      deadline: row.room === null ? session.beginsAt : undefined,
    },
  ];
}

export async function handsTasks(visit: Visit): Promise<Task[]> {
  const rows = upcomingShowsOfHands(await visit.read(protocolStatusView));
  return (await Promise.all(rows.map((row) => loadShowOfHands(visit, row)))).flatMap((seen) =>
    tasksForShowOfHands(visit, seen),
  );
}
