// Loads what the form for a council's vote offers.
import { listCouncillors, councilMajorityOf } from '#community';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { areManyMembers, searchMembers } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { loadProposalChoices } from '../proposals/proposing/fields/choices.ts';
import { findWaitingTableVote } from '#governance/protocol-status/council.queries.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { readRoomTables, type RoomProps } from '../room/room.ts';
import { listAgendaProposals } from '#governance/room/room.queries.ts';
import { findItemTitle, isListedAt, textOf } from '#governance/sessions/minutes/minutes.queries.ts';
import { itemsInMinutes } from '#governance/sessions/minutes/text.ts';
import { requireSession } from '../sessions/subject.ts';
import { listTimesHeld, whyCouncilTakesNoRecord } from '#governance/sessions/records/meeting.ts';
import { tableRejections } from '#governance/sessions/records/rejections.ts';
import { renderRevisedSince } from './revised-since.tsx';
import { findMeetingObstacle, isRecordable, loadCouncilOf, mayRecordAt } from './table-vote.ts';

const MAX_PROPOSALS = 30;

/** The proposals that the council could have voted on. Under an item, those that belong to another are left out. */
function listQuestions(
  { visit, tables: { governance }, meeting }: RoomProps,
  asked: ProposalRow | undefined,
  item: string | undefined,
) {
  const onAgenda = listAgendaProposals(governance, meeting);
  const newest = (['submitted', 'deliberation'] as const).flatMap(
    (state) =>
      governance.proposal.find({ where: { state, decidedBy: 'council' }, order: 'newest', limit: MAX_PROPOSALS }).rows,
  );
  const belongsElsewhere = (row: ProposalRow): boolean => {
    const own = findWaitingTableVote(governance, row)?.item ?? onAgenda.find(({ key }) => key === row.key)?.key;
    return own !== undefined && own !== item;
  };
  const others = [...onAgenda, ...newest].filter((row) => item === undefined || !belongsElsewhere(row));
  const all = new Map([...(asked ? [asked] : []), ...others].map((row) => [row.key, row]));
  return [...all.values()].filter((row) => isRecordable(visit, governance, row));
}

export async function loadRecording(visit: Visit) {
  const { query, viewer } = visit;
  const tables = await readRoomTables(visit);
  const { governance } = tables;
  const meeting = requireSession(visit, tables.sessions);
  const met = await loadCouncilOf(visit, meeting);
  const text = textOf(tables.sessions, meeting.key);
  const items = itemsInMinutes(text).map((one) => {
    const title = findItemTitle(governance, viewer, text, one) ?? visit.words.sessions.unseen;
    return [one.id, shortenToExcerpt(title, 70)] as const;
  });
  // A proposal's item has the proposal's id.
  const [sent] = visit.submittedField('question')?.split('/') ?? [];
  const own = governance.proposal.get(query['item'] ?? '');
  const unrecorded = own && !findWaitingTableVote(governance, own) ? own : undefined;
  const asked = governance.proposal.get(sent ?? query['proposal'] ?? '') ?? unrecorded;
  const waiting = asked && findWaitingTableVote(governance, asked);
  const corrected = waiting?.session === meeting.key ? waiting : undefined;
  const wanted = visit.submittedField('item') ?? query['item'] ?? corrected?.item ?? asked?.key;
  const item = items.find(([id]) => id === wanted)?.[0];
  const proposals = listQuestions({ visit, tables, meeting }, asked, item);
  const [heldAt] = listTimesHeld(meeting);
  const councillors = sortByName(met.councillors.map((id) => ({ id, name: visit.capitalisedName(id) })));
  const present = met.councillors.filter((one) => isListedAt(tables.sessions, meeting.key, one));
  const isMajority = present.length >= councilMajorityOf(councillors.length).floor.n;
  return {
    visit,
    tables,
    meeting,
    met,
    councillors,
    /** Those whom "All present said yes" names. Undefined if that is not offered. */
    present: isMajority && !corrected ? present : undefined,
    items,
    item,
    proposals,
    /** The proposal that the form was opened for. */
    asked: proposals.find(({ key }) => key === asked?.key),
    /** The record that the form was opened to correct. */
    corrected,
    /** For each of `proposals`: what changed in it after the meeting began. */
    revisions: await Promise.all(proposals.map((row) => renderRevisedSince(visit, row, heldAt))),
    materials: (await loadProposalChoices(visit, new Map())).materials,
    doers: areManyMembers(visit) ? councillors : await searchMembers(visit),
    /** Why no vote of this meeting can be recorded. */
    obstacle:
      findMeetingObstacle(visit, tables, meeting.key) ??
      (mayRecordAt(visit, tables, meeting) ? undefined : tableRejections.MayNotRecordVote()) ??
      whyCouncilTakesNoRecord(met, listCouncillors(visit.people, visit.now)),
  };
}

export type Recording = Awaited<ReturnType<typeof loadRecording>>;
