// What the room's pages share: the views, who is present, and the sentences about a meeting's votes.
import {
  ballotsNeededForQuorum,
  FOUNDING_RULES,
  votesNeededAgainstAllOthers,
  type DecisionRule,
  councilMajorityOf,
  isForCouncil,
  listCouncillors,
  MIN_COUNCILLORS,
  rulesFor,
} from '#community';
import { after } from '#kernel';
import { formatDuration } from '#web/kit/clause.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import { decisionRuleFor } from '#governance/proposal-state/measure.ts';
import { listPresentAtTable } from '#governance/protocol-status/council.queries.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { countMembers, isListedAt } from '#governance/sessions/minutes/minutes.queries.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { wasAtSession } from '#governance/voting/presence.rows.ts';
import { whyMeetingCannotVote, whyMeetingCannotVoteNow } from '#governance/room/notice.ts';
import { countRepresented, listProxyHolders } from '#governance/room/proxy.queries.ts';
import { listVotingMeetings, type RoomTables } from '#governance/room/room.queries.ts';
import { noticeOf } from '#governance/sessions/notice-period.ts';

export interface RoomProps {
  readonly visit: Visit;
  readonly tables: RoomTables;
  readonly meeting: SessionRow;
}

export const readRoomTables = async (visit: Visit): Promise<RoomTables> => ({
  sessions: await visit.read(sessionsView),
  governance: await visit.read(protocolStatusView),
  delegations: await visit.read(delegationsView),
  rules: visit.community?.rules ?? FOUNDING_RULES,
});

/** Whether the meeting can start a vote at this moment. */
export const isSitting = ({ visit, tables, meeting }: RoomProps): boolean =>
  !visit.isPast && !whyMeetingCannotVoteNow(meeting, tables.rules, visit.now);

export const isReaderPresent = ({ visit: { viewer, position }, tables, meeting }: RoomProps): boolean =>
  viewer.member && wasAtSession(tables.governance, meeting.key, viewer.person ?? '', position);

/** The meeting at which the reader could move a motion now. */
export const findMeetingToMoveAt = (visit: Visit, tables: RoomTables): SessionRow | undefined =>
  listVotingMeetings(tables, visit.now).find(
    (meeting) => isSitting({ visit, tables, meeting }) && isReaderPresent({ visit, tables, meeting }),
  );

/** A meeting's pages update by themselves while they lead with a vote, and from an hour before one can begin. */
export function isRoomLive({ visit: { now }, tables, meeting }: RoomProps, leading: ProposalRow | undefined): boolean {
  const isAboutToBegin = after(now, { hours: 1 }) >= meeting.beginsAt;
  return leading !== undefined || (isAboutToBegin && !whyMeetingCannotVote(meeting, tables.rules, now));
}

/** Only stewards follow the turnout on their phones. For a whole hall, that would take a page for every ballot. */
export const followsTurnout = ({ viewer }: Visit): boolean => viewer.roles.includes('steward');

export const feedInRoom = (visit: Visit) => (followsTurnout(visit) ? ('closely' as const) : ('quiet' as const));

export const countPresent = ({ sessions }: RoomTables, session: string): number =>
  sessions.attendance.get(session)?.present ?? 0;

export const describeNotice = (visit: Visit, meeting = { council: false }) => ({
  notice: formatDuration(visit, noticeOf(rulesFor(meeting, visit.community?.rules ?? FOUNDING_RULES))),
});

const fewestVoters = ({ quorum, turnout = quorum, floor }: DecisionRule, roll: number): number =>
  Math.max(1, ...[quorum, turnout, floor].map((share) => ballotsNeededForQuorum({ quorum: share }, roll)));

/** At a council's meeting, other members are guests. */
export const countCouncillorsPresent = (
  { position }: Visit,
  { governance }: RoomTables,
  session: string,
  councillors: readonly string[],
): number => {
  const atTable = listPresentAtTable(governance, session);
  return councillors.filter((one) => atTable.includes(one) || wasAtSession(governance, session, one, position)).length;
};

function describeCouncilAttendance({ visit, tables, meeting }: RoomProps): string {
  const councillors = listCouncillors(visit.people, visit.now);
  const size = councillors.length;
  if (size < MIN_COUNCILLORS) return visit.words.refusals('CouncilTooSmall') ?? '';
  const unticked = councillors.filter((one) => !isListedAt(tables.sessions, meeting.key, one));
  const count = size - unticked.length + countCouncillorsPresent(visit, tables, meeting.key, unticked);
  const needed = councilMajorityOf(size).floor.n;
  return visit.words.council.meeting.present({ count, size, needed, isEnough: count >= needed });
}

/** How many are present, and what they can decide if they all vote. */
export function describeAttendance({ visit, tables, meeting }: RoomProps): string {
  if (isForCouncil(meeting)) return describeCouncilAttendance({ visit, tables, meeting });
  const { present, enough, proxy } = visit.words.room;
  const represented = countRepresented(listProxyHolders(tables, meeting.key), tables.rules);
  const count = countPresent(tables, meeting.key);
  const members = Math.max(count, countMembers(visit.people));
  const ordinary = fewestVoters(tables.rules.decision.ordinary, members);
  const charter = Math.max(ordinary, fewestVoters(tables.rules.decision.charter, members));
  const votes = count + represented;
  const lacking = votes >= ordinary ? enough.ordinary({ charter }) : enough.neither({ ordinary, charter });
  const sentences = [
    present({ count, members }),
    represented > 0 && proxy.represented({ count: represented }),
    votes >= charter ? enough.both : lacking,
    // Counting other delegations here would expose the hidden ones.
    votes < ordinary && tables.rules.delegation?.allowed && proxy.othersCount({ represented }),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Says how many yes votes are the majority of all members. Until the vote is called, that is by today's numbers. */
export function describeMajorityOfAll({ community, people, words, now }: Visit, row: ProposalRow): string {
  if (isForCouncil(row)) {
    const size = row.rollSize ?? listCouncillors(people, now).length;
    return words.council.needs({ needed: councilMajorityOf(size).floor.n, size });
  }
  const rule = row.rule ?? decisionRuleFor(row.measure, community?.rules ?? FOUNDING_RULES);
  const roll = row.rollSize ?? countMembers(people);
  return words.room.ofAll({ needed: votesNeededAgainstAllOthers(rule, roll), roll });
}

/** What a voter must know of a vote in the room. Empty for any other vote. */
export function describeRoomTerms(visit: Visit, row: ProposalRow): string {
  const majority = (row.rule?.ofAllMembers || isForCouncil(row)) && describeMajorityOfAll(visit, row);
  const closing = row.room !== null && row.meeting === null && visit.words.room.closesSooner;
  return [majority, closing].filter(Boolean).join(' ');
}

const MAX_TITLE_LENGTH = 190;

export const titleOfMotion = (words: string): string => shortenToExcerpt(words, MAX_TITLE_LENGTH);
