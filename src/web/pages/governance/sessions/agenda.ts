// Loads a session's agenda as the reader may see it.
import { defined } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { listRecordedVotes, type RecordedVote } from '../council-table/records.ts';
import { describeRecordInPlaceOf } from '../council-table/standing.ts';
import { itemOf } from '#governance/proposal-state/table-vote.ts';
import { awaitsBallot } from '#governance/protocol-status/awaiting.queries.ts';
import {
  isVotingOpen,
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import { whyMeetingCannotVote } from '#governance/room/notice.ts';
import { findItemTitle, readItemVotes, writtenOf } from '#governance/sessions/minutes/minutes.queries.ts';
import { hasOutcome, itemsInMinutes } from '#governance/sessions/minutes/text.ts';
import type { Line } from '#governance/sessions/paper/line.ts';
import { describeOutcome } from '#governance/sessions/paper/outcomes.ts';
import { wasDecidedAt } from '#governance/sessions/possible.ts';
import type { SessionRow, SessionTables } from '#governance/sessions/sessions.queries.ts';
import { awaitsShowOfHands } from '#governance/show-of-hands/show-of-hands.queries.ts';
import { describeProposalStatus } from '../proposals/board.page.tsx';
import {
  canDecideByShowOfHands,
  loadShowOfHands,
  hasEnoughNoticeForHands,
  type ShowOfHandsOnPage,
} from '../show-of-hands/hands.ts';
import { voiceOf } from './minutes/lines.tsx';
import { isOvertaken } from '#governance/mandates/mandates.queries.ts';

export interface AgendaItemOnPage {
  readonly id: string;
  readonly isTakenOff: boolean;
  /** Its words, or the title that its proposal had at the session. Undefined if the reader may not see that. */
  readonly title: string | undefined;
  /** The text of an item that is for discussion only. */
  readonly words?: string;
  /** The member who added it. */
  readonly by?: string;
  /** Its note and agreements, with their changes and objections. */
  readonly lines: readonly Line[];
  /** The council's votes that were recorded under it. */
  readonly votes: readonly RecordedVote[];
  readonly hasOutcome: boolean;
  /** The item's proposal. Undefined for a discussion item, or if the reader may not see the proposal yet. */
  readonly proposal?: ProposalRow;
  /** The proposal's status, in one line. */
  readonly line?: string;
  /** The note in the minutes on this item's outcome. */
  readonly note: string | undefined;
  /** True if the vote is open and still waits for the reader's ballot. */
  readonly isAwaited?: boolean;
  /**
   * True if the proposal was revised after the emergency session was called. The session can decide only the text that
   * it was called for.
   */
  readonly hasChanged?: boolean;
  /** True if the emergency session has not voted on the proposal yet. */
  readonly isUnput?: boolean;
  /** True if the emergency session voted on the proposal and it failed. */
  readonly wasRejected?: boolean;
  /** True if the proposal passed at the emergency session and no ordinary vote has ratified it yet. */
  readonly isUnratified?: boolean;
  /** Set while the proposal waits for this session's show of hands. */
  readonly hands?: ShowOfHandsOnPage;
  /**
   * Whether there is still time to schedule a show of hands for this session. Undefined if the proposal cannot be
   * decided that way.
   */
  readonly handsCallable?: boolean;
}

async function proposalStatusAtSession(
  visit: Visit,
  row: SessionRow,
  proposal: ProposalRow,
  called: number,
  governance: GovernanceTables,
): Promise<Partial<AgendaItemOnPage>> {
  if (awaitsShowOfHands(proposal))
    return proposal.meeting === row.key && proposal.room === null
      ? { hands: await loadShowOfHands(visit, proposal) }
      : {};
  if (row.kind === 'emergency' && proposal.state === 'enacted') {
    const mandates = await visit.read(mandatesView);
    const decision = mandates.decision.get(proposal.key);
    return { isUnratified: decision?.ratified === false && !isOvertaken(mandates, governance, decision, visit.now) };
  }
  if (proposal.state !== 'deliberation') return {};
  if (row.kind === 'emergency') {
    const wasRejected = wasDecidedAt(governance, row, proposal.key);
    return {
      wasRejected,
      isUnput: !wasRejected,
      hasChanged: !wasRejected && proposal.textRevision !== called,
    };
  }
  const isAhead = row.state === 'convened' || row.state === 'open';
  // A meeting that can vote in the room can start a show of hands there.
  const votesInRoom = visit.community && !whyMeetingCannotVote(row, visit.community.rules, visit.now);
  return isAhead && !votesInRoom && canDecideByShowOfHands(visit, proposal)
    ? { handsCallable: hasEnoughNoticeForHands(visit, row) }
    : {};
}

export function loadAgendaItems(
  visit: Visit,
  row: SessionRow,
  sessions: SessionTables,
  governance: GovernanceTables,
): Promise<AgendaItemOnPage[]> {
  const { viewer } = visit;
  const { person } = viewer;
  const voice = voiceOf(visit);
  const written = writtenOf(sessions, viewer, row.key);
  const recorded = listRecordedVotes(visit, governance, row.key);
  const votedOn = readItemVotes(governance, row.key);
  const items = itemsInMinutes(written.text).map(async (item): Promise<AgendaItemOnPage> => {
    const common = {
      id: item.id,
      isTakenOff: item.isTakenOff === true,
      title: findItemTitle(governance, viewer, written.text, item),
      note: item.note?.text,
      lines: describeOutcome(voice, written, item),
      votes: recorded.filter(({ table }) => itemOf(table) === item.id),
      hasOutcome: votedOn.get(item.id) ?? hasOutcome(written.text, item),
    };
    if ('words' in item) return { ...common, ...defined({ words: item.words, by: item.by }) };
    const proposal = findVisibleProposal(governance, viewer, item.proposal);
    if (!proposal) return common;
    return {
      ...common,
      proposal,
      line:
        describeRecordInPlaceOf(visit, { governance, sessions, community: visit.people }, proposal) ??
        describeProposalStatus(visit, proposal, governance),
      isAwaited: person !== undefined && isVotingOpen(proposal) && awaitsBallot(governance, proposal, person, visit),
      ...(await proposalStatusAtSession(visit, row, proposal, item.textRevision, governance)),
    };
  });
  return Promise.all(items);
}
