// Serves the council's page, and the form that records a vote at its table.
import { Controller } from '@nestjs/common';
import { assertMembersOnly, listCouncillors } from '#community';
import { Acting, Command, Commands, ForLinkedPersons, type Html, SeeOther, toValidatedCommand } from '#http';
import { derivedId } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadProposalChoices } from '../../proposals/pages/proposing/fields/choices.ts';
import { deriveProtocolCode } from '../../proposals/pages/proposing/protocol-code.ts';
import { DraftProposal, SubmitProposal } from '../../proposals/proposal.commands.ts';
import { listRecordedAt } from '../../protocol-status/council.queries.ts';
import type { GovernanceTables } from '../../protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { readRoomTables } from '../../room/pages/room.ts';
import { listAgendaProposals } from '../../room/room.queries.ts';
import { requireSession } from '../../sessions/pages/subject.ts';
import { RecordCouncilVote } from '../council-table.commands.ts';
import { checkMarks, listTimesHeld } from '../meeting.ts';
import { tableRejections } from '../rejections.ts';
import { CouncilPage } from './council.page.tsx';
import {
  FilledCouncilVote,
  NEW_QUESTION,
  readMarks,
  toQuestionText,
  isSameQuestion,
  questionValueOf,
} from './recording.form.ts';
import { RecordingPage, type Recording } from './recording.page.tsx';
import { renderRevisedSince } from './revised-since.tsx';
import { findMeetingObstacle, isRecordable, mayRecordAt, checkCouncilOf, loadCouncilOf } from './table-vote.ts';

const MAX_PROPOSALS = 30;

async function loadRecording(visit: Visit): Promise<Recording> {
  const tables = await readRoomTables(visit);
  const meeting = requireSession(visit, tables.sessions);
  const { governance } = tables;
  const { councillors } = await loadCouncilOf(visit, meeting);
  const obstacle =
    findMeetingObstacle(visit, tables, meeting.key) ??
    (mayRecordAt(visit, tables, meeting) ? undefined : tableRejections.MayNotRecordVote()) ??
    (await checkCouncilOf(visit, meeting));
  const newest = (['submitted', 'deliberation'] as const).flatMap(
    (state) =>
      governance.proposal.find({ where: { state, decidedBy: 'council' }, order: 'newest', limit: MAX_PROPOSALS }).rows,
  );
  const asked = governance.proposal.get(visit.query['proposal'] ?? '');
  const all = [...listAgendaProposals(governance, meeting), ...(asked ? [asked] : []), ...newest];
  const proposals = [...new Map(all.map((row) => [row.key, row])).values()].filter((row) =>
    isRecordable(visit, governance, row),
  );
  const { materials } = await loadProposalChoices(visit, new Map());
  const [heldAt] = listTimesHeld(meeting);
  const revised = await Promise.all(proposals.map((row) => renderRevisedSince(visit, row, heldAt)));
  return { visit, tables, meeting, councillors, proposals, materials, obstacle, revised };
}

@Controller()
export class CouncilTablePages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('council')
  async council(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    assertMembersOnly(visit.viewer);
    const main = CouncilPage({ visit, tables: await visit.read(protocolStatusView) });
    return this.pages.show(visit, { title: visit.words.councilTable.page.title, main });
  }

  @Page('sessions/:session/council-votes')
  async recording(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    assertMembersOnly(visit.viewer);
    const recording = await loadRecording(visit);
    if (visit.isPast) return new SeeOther(visit.to(`/sessions/${recording.meeting.key}`));
    const { obstacle } = recording;
    const title = visit.words.councilTable.record.title;
    return this.pages.show(visit, {
      title,
      main: RecordingPage(recording),
      ...(obstacle && { status: obstacle.status }),
    });
  }

  /** Each step has its own command id, so a form that is sent again finishes the rest. */
  @Form('sessions/:session/council-votes', 'recording')
  @ForLinkedPersons()
  async record(
    @Command(FilledCouncilVote) filled: FilledCouncilVote,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { session, question } = filled;
    const { tables, meeting, councillors, obstacle } = await loadRecording(visit);
    // Check first, so that a refused record leaves no proposal behind.
    if (obstacle) throw obstacle;
    const votes = readMarks(filled, councillors);
    const fault = checkMarks(votes, councillors, listCouncillors(visit.people, visit.now));
    if (fault) throw fault;
    const chosen = question === NEW_QUESTION ? await this.findOrSubmit(filled, tables.governance, acting) : question;
    const [proposal, revision] = chosen.split('/');
    const command = await toValidatedCommand(RecordCouncilVote, {
      proposal,
      textRevision: Number(revision),
      session,
      votes,
    });
    const page = meeting.enteredAt === null ? `/sessions/${session}` : `/sessions/${session}/minutes`;
    return this.forms.carryOut(
      command,
      { ...acting, commandId: derivedId(acting.commandId, 'records it') },
      `${page}#council-votes`,
    );
  }

  /** The proposal for a typed question, as `questionValueOf` gives it. */
  private async findOrSubmit(filled: FilledCouncilVote, governance: GovernanceTables, acting: Acting): Promise<string> {
    const known = listRecordedAt(governance, filled.session).find((row) => isSameQuestion(filled, row));
    if (known) return questionValueOf(known);
    const text = toQuestionText(filled, (title) => deriveProtocolCode(governance, title, acting.commandId));
    const { id: proposal } = await this.commands.run(await toValidatedCommand(DraftProposal, text), acting);
    const commandId = derivedId(acting.commandId, 'submits it');
    await this.commands.run(Object.assign(new SubmitProposal(), { proposal }), { ...acting, commandId });
    return questionValueOf({ key: proposal as string, textRevision: 1 });
  }
}
